import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import { storageNode } from "../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { Step } from "../../property.ts";

/**
 * Creates a predicate that selects the storage nodes using one of these admission modes, to limit
 * the scope of an invariant.
 */
export const usesAdmissionMode =
  (...kinds: readonly Config["admission"][]) =>
  (first: Step): boolean => {
    const node = first.by(storageNode)?.who;
    return node !== undefined && kinds.includes(node.state.setup.config.admission);
  };
