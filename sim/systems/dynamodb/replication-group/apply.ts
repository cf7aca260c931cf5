/** Committed records go into the B-tree, in order, at the leader and at followers alike. */

import { assertNever } from "../../../kernel/assert.ts";
import { committedMembership } from "../../../parts/consensus/membership.ts";
import { entriesOf, insert, lookUp, remove } from "../../../parts/ordered-map.ts";
import { type Lsn, recordsBetween, trimBefore } from "../../../parts/replicated-log.ts";
import { applyPurge, isGone } from "../index-propagation/gone-entries.ts";
import { keepLocals } from "../index-propagation/local-indexes.ts";
import type { Item, LogRecord, Order } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { applyTable } from "../table-life/at-replicas.ts";
import { announceRoute } from "./announce.ts";
import { applyFollowed, followedByAll } from "./followed.ts";
import { sumOf } from "./healing/checksum.ts";
import { groupOf, noteDelete } from "./membership.ts";
import { applySplit } from "./split-off.ts";
import { buggy, isLeading, type ReplicaState } from "./state.ts";

/** Takes a committed record: into the B-tree, or into what the group is. */
export function applyRecord(state: ReplicaState, record: LogRecord, effects: ReplicaEffects): void {
  if (record.order === undefined) applyWrite(state, record);
  else applyOrder(state, record, record.order, effects);
}

function applyWrite(state: ReplicaState, record: LogRecord): void {
  const { key, bytes, lsn } = record;
  if (state.upkeep !== undefined) state.upkeep.unarchived += bytes;
  if (record.deleteStamp !== undefined) noteDelete(state, record.deleteStamp);
  if (key === "" || state.setup.kind === "log") return;
  const item = itemOf(state, record);
  if (state.purging !== undefined && isGone(record)) state.purging.gone += 1;
  if (state.locals !== undefined) keepLocals(state, key, lookUp(state.items, key), item);
  if (item === undefined) remove(state.items, key);
  else insert(state.items, key, item);
  if (state.tentative?.get(key)?.lsn === lsn) state.tentative.delete(key);
}

/** What the record leaves under its key; undefined: nothing. */
function itemOf(state: ReplicaState, { value, bytes, lsn, extras }: LogRecord): Item | undefined {
  if (value === undefined && extras === undefined) return undefined;
  const left = value !== undefined && isMistaken(state, lsn) ? "wrong" : value;
  return extras === undefined ? { value: left, bytes, lsn } : { value: left, bytes, lsn, extras };
}

/** The mistake of a follower: one write in a hundred goes wrong, at one member. */
const isMistaken = (state: ReplicaState, lsn: Lsn): boolean =>
  lsn % 100 === 99 &&
  state.members.indexOf(state.self) === Math.floor(lsn / 100) % state.members.length &&
  !isLeading(state) &&
  buggy(state, "follower-applies-wrong-value");

/** An order takes effect on what the replica holds. */
function applyOrder(
  state: ReplicaState,
  { lsn, ballot }: LogRecord,
  order: Order,
  effects: ReplicaEffects,
): void {
  switch (order.kind) {
    case "membership":
      return applyMembership(state, lsn, order, effects);
    case "followed":
      return applyFollowed(state, order.upTo);
    case "purge":
      return applyPurge(state, order);
    case "table":
      return applyTable(state, lsn, order, effects);
    case "scrub":
      return takeSum(state, lsn, effects);
    case "split":
      applySplit(state, lsn, order, ballot, effects);
      // A log that is replayed from here on does not make the child again.
      return writeCheckpoint(state, effects);
    default:
      return assertNever(order);
  }
}

/** The group is another one for good: who has gone is told, and routers will be. */
function applyMembership(
  state: ReplicaState,
  lsn: Lsn,
  { members }: Extract<Order, { kind: "membership" }>,
  effects: ReplicaEffects,
): void {
  const before = committedMembership(state, lsn - 1).members;
  state.routeVersion = lsn;
  announceRoute(state, effects);
  if (state.role !== "leader") return;
  for (const gone of before) {
    if (!members.includes(gone)) effects.send(gone, { kind: "removed", lsn, members });
  }
}

/**
 * Writes the B-tree down from time to time and cuts the log below, so that memory and disk stay
 * bounded. Copying costs as much as the table holds, so it waits for at least as many records. What
 * was committed after `before`, just now, stays: whoever reads the log has not seen it there yet.
 */
export function checkpointIfDue(state: ReplicaState, before: Lsn, effects: ReplicaEffects): void {
  const { checkpointEvery, retainedRecords } = state.setup.config;
  const due = Math.max(checkpointEvery, state.items.size);
  if (state.committed - state.checkpointed < due) return;
  const kept = Math.max(retainedRecords, state.committed - before, 1);
  const recent = Math.max(state.log.first, state.committed + 1 - kept);
  // What is not archived stays.
  const archived = state.setup.archive === undefined ? undefined : state.upkeep?.archived;
  const followed = followedByAll(state);
  const needed = Math.min(archived ?? recent, followed ?? recent);
  const keepFrom = Math.min(recent, needed + 1);
  trimBefore(state.log, keepFrom as Lsn);
  writeCheckpoint(state, effects);
}

export function writeCheckpoint(state: ReplicaState, effects: ReplicaEffects): void {
  state.checkpointed = state.committed;
  effects.checkpoint({
    kind: "checkpoint",
    promised: state.promised,
    items: entriesOf(state.items),
    upTo: state.committed,
    records: recordsBetween(state.log, state.log.first, state.log.last),
    group: groupOf(state),
  });
}

/** A scrub's record is applied: all members take their checksums as of the same position (§5.3). */

export function takeSum(state: ReplicaState, lsn: Lsn, effects: ReplicaEffects): void {
  const { upkeep, leader, self } = state;
  if (upkeep === undefined || state.setup.kind === "log") return;
  const sum = sumOf(state.items);
  if (state.role === "leader") {
    upkeep.scrub = { lsn, sums: new Map([[self, sum]]) };
  } else if (leader !== undefined && leader !== self) {
    effects.send(leader, { kind: "scrubbed", lsn, sum });
  }
}
