import { itemName } from "../../sim/client/item-key.ts";
import { itemKey } from "../../sim/parts/primary-key.ts";
import {
  type ClusterMap,
  mapDocumentName,
} from "../../sim/systems/mongodb/sharding/cluster-map.ts";
import type { MemberState } from "../../sim/systems/mongodb/state.ts";
import type { SystemChecks } from "../system-checks.ts";
import { groupReplicaSets } from "./copies.ts";

/**
 * Reads each document from the primary of the replica set that owns it. Orphaned copies on other
 * shards do not count.
 */
export const readFinalState: NonNullable<SystemChecks["readFinalState"]> = ({ world }) => {
  const primaries = new Map<string, MemberState["documents"]>();
  const sets = groupReplicaSets(world);
  for (const [name, members] of sets) {
    const [primary] = members
      .filter(({ state }) => state.leading !== undefined)
      .sort((one, other) => other.state.term - one.state.term);
    if (primary !== undefined) primaries.set(name, primary.state.documents);
  }
  const isSharded = sets.has("config");
  const map = primaries.get("config")?.get(mapDocumentName)?.at(-1)?.value;
  const chunks = map === undefined ? [] : (JSON.parse(String(map)) as ClusterMap).chunks;
  return {
    read(item) {
      const token = isSharded ? itemKey(item.key, item.sort) : "";
      const owner = isSharded ? chunks.findLast(({ from }) => from <= token)?.shard : "";
      const documents = owner === undefined ? undefined : primaries.get(owner);
      return documents === undefined ? [] : [documents.get(itemName(item))?.at(-1)?.value];
    },
  };
};
