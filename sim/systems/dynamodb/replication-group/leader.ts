/**
 * The leader's side of the write path.
 *
 * A write is logged, persisted on the leader and the followers in parallel, and acknowledged once a
 * quorum of write-ahead logs holds it (ATC '22, §3; two of three replicas, §6.1). The leader
 * applies the write before it responds, so a strongly consistent read never misses an acknowledged
 * write.
 *
 * The paper does not say whether the leader's own disk must be in the quorum. This model accepts
 * any two of the three, so the followers can make up for a leader with a slow disk.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { contains } from "../../../parts/items/key-range.ts";
import type { ReplicaEffects } from "../messages.ts";
import { findReasonNotToServe, isKeySplittingOff, rejectAsNotLeader } from "./lease.ts";
import { getLatestItem, logWrite } from "./log-write.ts";
import type { AnyWrite } from "./outcome.ts";
import type { ReplicaState } from "./state.ts";
import { evaluateOrIntercept, releaseBlockedWrites } from "./table-features.ts";
import { applyEarlyActionBugs } from "./write-bugs.ts";
import {
  createNoWriteResponse,
  createSuccessResponse,
  respondOnceCommitted,
} from "./write-responses.ts";

/**
 * Logs a write and starts replicating it, or rejects it. A rejection that depends on an uncommitted
 * write waits for that write to commit.
 */
export function onWrite(
  state: ReplicaState,
  from: Address,
  write: AnyWrite,
  at: LocalTime,
  effects: ReplicaEffects,
  sequenceNumber?: number,
): void {
  if (findReasonNotToServe(state, at) !== undefined || isKeySplittingOff(state, write.key)) {
    return rejectAsNotLeader(state, from, write.request, effects, sequenceNumber);
  }
  if (!contains(state.range, write.key)) {
    return effects.send(from, { kind: "out-of-range", request: write.request });
  }
  const currentItem = getLatestItem(state, write.key);
  const outcome = evaluateOrIntercept(state, from, write, currentItem, at, effects);
  if (outcome === undefined) return;
  if (outcome.kind !== "write") {
    const response = createNoWriteResponse(write, currentItem, outcome);
    return respondOnceCommitted(state, from, currentItem.lsn, response, effects);
  }
  const record = logWrite(state, write, outcome, currentItem, effects);
  const response = createSuccessResponse(state, write, record, currentItem, outcome);
  state.pending.push({ lsn: record.lsn, to: from, response });
  applyEarlyActionBugs(state, record.lsn, at, effects);
  for (const next of releaseBlockedWrites(state, record))
    onWrite(state, next.from, next.write, at, effects);
}
