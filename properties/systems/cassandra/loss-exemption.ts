import { type Exemption, getLossStart } from "../../checks/exemptions/item-exemptions.ts";
import {
  explainMissingCopies,
  explainRingChange,
  explainTtl,
  explainWeakFinalReads,
  overlapsAllWrites,
} from "./exemptions.ts";
import { getTracker } from "./tracking/cluster-tracker.ts";

/** Explains why one item lacks a write. Failed final reads do not, because replicas are inspected. */
export const explainItemLoss: Exemption = (run, lost) => {
  const { operations, finalState } = run.history;
  if (lost === undefined || finalState === undefined) return explainWeakFinalReads(run);
  const { at, timeToLive = Number.POSITIVE_INFINITY } = finalState;
  if (operations.some(({ kind, invoked }) => kind !== "get" && invoked + timeToLive <= at))
    return explainTtl(run);
  const { key } = lost[0]!;
  const { ring, staleRingKeys, losses } = getTracker(run.world);
  if (getLossStart(lost) <= ring.changedAt || staleRingKeys.has(key))
    return explainRingChange(run) ?? explainMissingCopies(run, key);
  // The write went to the item's final replicas, so no ring change affects it.
  const isReadable = losses.count === 0 && overlapsAllWrites(run, "strong", false);
  return isReadable ? undefined : explainMissingCopies(run, key);
};
