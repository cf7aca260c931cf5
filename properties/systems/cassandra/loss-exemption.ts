import { mayWrite } from "../../../sim/client/request-classes.ts";
import { type Exemption, getLossStart } from "../../checks/exemptions/item-exemptions.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import {
  boundTimestampError,
  explainMissingCopies,
  explainRingChange,
  explainTtl,
  explainWeakFinalReads,
  listAcknowledged,
  overlapsAllWrites,
} from "./exemptions.ts";
import { isConditionalWrite } from "./histories/serial-operations.ts";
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

export const listPlainWrites = ({ history }: RunConditions) =>
  history.operations.filter(
    (each) => each.phase === "load" && mayWrite(each) && !isConditionalWrite(each),
  );

/** Explains how a write could be lost, whether or not one was. */
export function explainWeakWrites(run: RunConditions): string | undefined {
  const writes = listPlainWrites(run);
  if (writes.length === 0) return undefined;
  if (listAcknowledged(getTracker(run.world)).some(({ quorum }) => quorum.total <= 1))
    return "a write that only one node acknowledged can be lost with that node";
  return boundTimestampError(run) > 0 && writes.some(({ kind }) => kind !== "update")
    ? "with clock error, an earlier write can win by timestamp"
    : undefined;
}
