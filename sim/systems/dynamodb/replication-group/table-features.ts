/**
 * Hooks through which optional table features (GSIs, LSIs, global tables and transactions) affect a
 * write. They are skipped for a table that has none of these.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { DocumentChange } from "../documents/change.ts";
import { assignGlobalVersion } from "../global-tables/last-writer-wins.ts";
import { isOlderThanTombstones } from "../global-tables/tombstones.ts";
import { findIndexBackPressure } from "../index-propagation/back-pressure.ts";
import { findExceededLsiLimit } from "../index-propagation/collection-limit.ts";
import { findIndexKeyError } from "../index-propagation/document-entries.ts";
import { mayFollowPurge } from "../index-propagation/tombstone-purge.ts";
import type { LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { evaluateDocumentChange } from "./document-writes.ts";
import { type AnyWrite, type CurrentItem, isSingleWrite, type Outcome } from "./outcome.ts";
import type { ReplicaState } from "./state.ts";
import type { WaitingWrite } from "./state-types.ts";
import { reportIfStalled } from "./transactions/inline-recovery.ts";
import { mayWait, queueBlockedWrite, takeBlockedWrites } from "./transactions/waiting-writes.ts";
import { getTimestampContext } from "./transactions/write-timestamps.ts";
import { applyLostVersionBugs } from "./write-bugs.ts";
import { evaluateWrite } from "./write-evaluation.ts";

/** A write at the leader, with the current state of its item. */
interface IncomingWrite {
  readonly from: Address;
  readonly write: AnyWrite;
  readonly found: CurrentItem;
}

const hasFeatures = ({ setup }: ReplicaState): boolean =>
  setup.derived !== undefined || setup.transactions !== undefined;

/**
 * Returns the write's outcome. Returns undefined if a feature has intercepted the write, by
 * rejecting it or by queuing it behind a transaction.
 */
export function evaluateOrIntercept(
  state: ReplicaState,
  from: Address,
  write: AnyWrite,
  currentItem: CurrentItem,
  at: LocalTime,
  effects: ReplicaEffects,
): Outcome | undefined {
  if (write.kind === "index-write" && mayFollowPurge(state, write, currentItem, at))
    return { kind: "refused", reason: "invalid" };
  if (!hasFeatures(state))
    return evaluateWrite(write, applyLostVersionBugs(state, write, currentItem), undefined);
  const incoming = { from, write, found: currentItem };
  if (rejectIfIndexQueueFull(state, incoming, at, effects)) return undefined;
  const outcome = evaluateWriteWithFeatures(state, incoming, at);
  return deferOrRejectWrite(state, incoming, outcome, effects) ? undefined : outcome;
}

/** Throttles the write if the queue to a GSI is full. Returns true if it did. */
function rejectIfIndexQueueFull(
  state: ReplicaState,
  { from, write, found: currentItem }: IncomingWrite,
  at: LocalTime,
  effects: ReplicaEffects,
): boolean {
  reportIfStalled(state, write, currentItem, at, effects);
  // A write from another Region adds to the queue too. Its replicator retries it.
  const throttle =
    isNewWrite(write) || write.kind === "replicate" ? findIndexBackPressure(state) : undefined;
  if (throttle === undefined) return false;
  effects.mark("throttled-by-index");
  const response = { kind: "rejected", request: write.request, reason: "throttled" } as const;
  effects.send(from, { ...response, throttle });
  return true;
}

/** Evaluates the write, adding the version and the timestamp that the table's features require. */
function evaluateWriteWithFeatures(
  state: ReplicaState,
  { write, found: currentItem }: IncomingWrite,
  at: LocalTime,
): Outcome {
  if (write.kind === "replicate" && isOlderThanTombstones(state, write, currentItem, at)) {
    return { kind: "nothing" };
  }
  const item = applyLostVersionBugs(state, write, currentItem);
  const evaluated = evaluateWrite(write, item, getTimestampContext(state, write.key));
  const outcome = validateIndexKeys(state, write, currentItem, evaluated);
  const isLocalWrite = write.kind !== "replicate" && write.kind !== "index-write";
  return outcome.kind === "write" && isLocalWrite
    ? assignGlobalVersion(state, outcome, currentItem, at)
    : outcome;
}

/** Rejects an update that would produce an invalid index key. Puts have already been validated. */
function validateIndexKeys(
  { setup }: ReplicaState,
  write: AnyWrite,
  currentItem: CurrentItem,
  outcome: Outcome,
): Outcome {
  const indexes = setup.derived?.table.indexes;
  const change = indexes === undefined ? undefined : getDocumentChange(write);
  if (change?.write.kind !== "update" || outcome.kind !== "write") return outcome;
  // A prepare does not change the item yet, so compute the result that the commit would have.
  const result =
    write.kind === "prepare-part" ? evaluateDocumentChange(change, currentItem) : outcome;
  const message = result.kind === "write" ? findIndexKeyError(indexes!, result.value) : undefined;
  return message === undefined ? outcome : { kind: "refused", reason: "invalid", message };
}

function getDocumentChange(write: AnyWrite): DocumentChange | undefined {
  if (write.kind === "change-document") return write.change;
  if (write.kind !== "prepare-part" || write.part.action.kind !== "change-document")
    return undefined;
  return write.part.action.change;
}

/**
 * Queues the write behind a transaction, or rejects it if its item collection is full. Returns true
 * if it did either.
 */
function deferOrRejectWrite(
  state: ReplicaState,
  { from, write, found: currentItem }: IncomingWrite,
  outcome: Outcome,
  effects: ReplicaEffects,
): boolean {
  if (outcome.kind === "refused" && isSingleWrite(write) && mayWait(state, outcome.reason)) {
    queueBlockedWrite(state, from, write, currentItem, effects);
    return true;
  }
  if (outcome.kind !== "write" || !isNewWrite(write)) return false;
  const reason = findExceededLsiLimit(state, write.key, currentItem, outcome);
  if (reason === undefined) return false;
  if (reason === "item-collection-size-limit") effects.mark("collection-full");
  effects.send(from, { kind: "rejected", request: write.request, reason });
  return true;
}

/**
 * Returns the writes that were waiting for the record's item, or none if a transaction still has
 * the item prepared.
 */
export const releaseBlockedWrites = (
  state: ReplicaState,
  { key, extras }: LogRecord,
): readonly WaitingWrite[] =>
  extras?.transaction === undefined ? takeBlockedWrites(state, key) : [];

/**
 * True for a new write. A commit is excluded because a prepared write must succeed even if a queue
 * or collection has filled up.
 */
const isNewWrite = (write: AnyWrite): boolean =>
  isSingleWrite(write) || write.kind === "prepare-part";
