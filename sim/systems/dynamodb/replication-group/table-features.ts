/**
 * What a table has beside its items may have a say in a write: global indexes, local ones, other Regions,
 * transactions. The write path asks here, and a plain table is not asked at all.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { DocumentChange } from "../documents/change.ts";
import { comesTooLate } from "../global-tables/tombstones.ts";
import { forgetsVersion, versioned } from "../global-tables/versioning.ts";
import { fullIndex } from "../index-propagation/back-pressure.ts";
import { isCollectionFull } from "../index-propagation/collection-limit.ts";
import { whyNotIndexed } from "../index-propagation/document-entries.ts";
import type { LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { documentOutcome } from "./document-writes.ts";
import { type AnyWrite, type Found, isSingleWrite, type Outcome } from "./outcome.ts";
import { outcomeOf } from "./outcomes.ts";
import type { WaitingWrite } from "./parts-of-state.ts";
import { buggy, type ReplicaState } from "./state.ts";
import { noteStalled } from "./transactions/stalled.ts";
import { stampingOf } from "./transactions/stamping.ts";
import { letWait, mayWait, noLongerWaiting } from "./transactions/waiting-writes.ts";

/** A write at the leader, with what stands under its key. */
export interface Asked {
  readonly from: Address;
  readonly write: AnyWrite;
  readonly found: Found;
}

export const hasFeatures = ({ setup }: ReplicaState): boolean =>
  setup.derived !== undefined || setup.transactions !== undefined;

/** Whether it is refused before anybody looks at what it does: the queue to an index is full. */
export function turnsAway(
  state: ReplicaState,
  { from, write, found }: Asked,
  at: LocalTime,
  effects: ReplicaEffects,
): boolean {
  noteStalled(state, write, found, at, effects);
  const throttle = begins(write) ? fullIndex(state) : undefined;
  if (throttle === undefined) return false;
  effects.mark("throttled-by-index");
  const answer = { kind: "rejected", request: write.request, reason: "throttled" } as const;
  effects.send(from, { ...answer, throttle });
  return true;
}

/** What the write makes of the item, with the version and the timestamp that the table wants. */
export function outcomeIn(state: ReplicaState, { write, found }: Asked, at: LocalTime): Outcome {
  if (write.kind === "replicate" && comesTooLate(state, write, found, at)) {
    return { kind: "nothing" };
  }
  const stamping = stampingOf(state, write.key);
  const judged = outcomeOf(write, asFound(state, write, found), stamping);
  const outcome = indexable(state, write, found, judged);
  const isFromHere = write.kind !== "replicate" && write.kind !== "index-write";
  return outcome.kind === "write" && isFromHere ? versioned(state, outcome, found, at) : outcome;
}

/** An update may leave an item that an index cannot take. What is put has been looked at before. */
function indexable(
  { setup }: ReplicaState,
  write: AnyWrite,
  found: Found,
  outcome: Outcome,
): Outcome {
  const indexes = setup.derived?.table.indexes;
  const change = indexes === undefined ? undefined : changeBy(write);
  if (change?.write.kind !== "update" || outcome.kind !== "write") return outcome;
  // One in a transaction is prepared: the item is not changed yet.
  const left = write.kind === "prepare-part" ? documentOutcome(change, found) : outcome;
  const message = left.kind === "write" ? whyNotIndexed(indexes!, left.value) : undefined;
  return message === undefined ? outcome : { kind: "refused", reason: "invalid", message };
}

function changeBy(write: AnyWrite): DocumentChange | undefined {
  if (write.kind === "change-document") return write.change;
  if (write.kind !== "prepare-part" || write.part.action.kind !== "change-document")
    return undefined;
  return write.part.action.change;
}

/** The mistakes of an index, or of a Region, that forgets which write an item shows. */
export function asFound(state: ReplicaState, { kind }: AnyWrite, found: Found): Found {
  const forgets =
    kind === "index-write"
      ? buggy(state, "removed-entry-comes-back")
      : kind === "replicate" && forgetsVersion(state, found);
  return forgets ? { value: found.value, bytes: found.bytes, lsn: found.lsn } : found;
}

/** Whether it does not come to that: it waits for a transaction, or its item collection is full. */
export function holdsBack(
  state: ReplicaState,
  { from, write, found }: Asked,
  outcome: Outcome,
  effects: ReplicaEffects,
): boolean {
  if (outcome.kind === "refused" && isSingleWrite(write) && mayWait(state, outcome.reason)) {
    letWait(state, from, write, found, effects);
    return true;
  }
  if (outcome.kind !== "write" || !begins(write)) return false;
  if (!isCollectionFull(state, write.key, found, outcome)) return false;
  effects.mark("collection-full");
  const reason = "item-collection-size-limit";
  effects.send(from, { kind: "rejected", request: write.request, reason });
  return true;
}

/** Writes that waited for the item, which no transaction holds any more. */
export const letGoBy = (
  state: ReplicaState,
  { key, extras }: LogRecord,
): readonly WaitingWrite[] =>
  extras?.transaction === undefined ? noLongerWaiting(state, key) : [];

/** What a transaction has prepared it will write, however full a queue or a collection is by then. */
const begins = (write: AnyWrite): boolean => isSingleWrite(write) || write.kind === "prepare-part";
