/**
 * Reads. A strongly consistent read is answered by the leader inside its lease, an eventually
 * consistent one by any storage replica from what it has applied (ATC '22, §3).
 *
 * The page comes from disk, which takes time in which the lease can run out. That does no harm: the
 * lease was good at one instant between call and answer, and at that instant this replica had all
 * that was committed (a second look at the lease, when the page is there, can be left out without
 * any property noticing: we tried).
 */

import type { Done, Get, Rejected } from "../../../client/operation.ts";
import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { readUnits } from "../../../parts/capacity-units.ts";
import { contains } from "../../../parts/key-range.ts";
import { lookUp } from "../../../parts/ordered-map.ts";
import type { Lsn } from "../../../parts/replicated-log.ts";
import type { Item } from "../messages/records.ts";
import type { ReadPart, Timestamp } from "../messages/transactions.ts";
import type { ReplicaEffects } from "../messages.ts";
import { isLeaving, refuse, whyRefuse } from "./lease.ts";
import { answerPage } from "./pages.ts";
import type { PendingRead } from "./parts-of-state.ts";
import { buggy, type ReplicaState } from "./state.ts";
import { isFromTheFuture, noteReading } from "./transactions/read-timestamps.ts";
import { noteStalled } from "./transactions/stalled.ts";
import { lastTimestamp, madeOf, stampingOf } from "./transactions/stamping.ts";
import { waitingParts } from "./transactions/waiting-parts.ts";

export function onRead(
  state: ReplicaState,
  from: Address,
  { request, key, consistency, batch }: Get,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  // The router has to know how much it puts together.
  const sized = batch === undefined ? {} : { tellsSize: true as const };
  read(state, from, { request, key, consistency, ...sized }, at, effects);
}

/**
 * For a read transaction: as a strong read, but of no item that waits for a transaction. Where readers
 * take a place among the others, of none that waits for an earlier one.
 */
export function onReadPart(
  state: ReplicaState,
  from: Address,
  { request, key, stamp }: ReadPart,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const asked = { request, key, consistency: "strong", isPart: true } as const;
  if (stamp === undefined) return read(state, from, asked, at, effects);
  if (isFromTheFuture(state, stamp, at)) return effects.send(from, inConflict(asked));
  read(state, from, { stamp, ...asked }, at, effects);
}

function read(
  state: ReplicaState,
  from: Address,
  asked: Omit<PendingRead, "from">,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { request, key, consistency } = asked;
  const refused =
    consistency === "strong"
      ? mayNotRead(state, at) || isLeaving(state, key)
      : state.role === "recovering";
  if (refused) return refuse(state, from, request, effects);
  if (!contains(state.range, key)) return effects.send(from, { kind: "out-of-range", request });
  const ticket = state.nextTicket;
  state.nextTicket += 1;
  state.reads ??= new Map();
  state.reads.set(ticket, { from, ...asked });
  effects.fetch(ticket);
}

export function onFetched(
  state: ReplicaState,
  ticket: number,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const page = state.pages?.get(ticket);
  if (page !== undefined) {
    state.pages?.delete(ticket);
    return answerPage(state, page, effects);
  }
  const read = state.reads?.get(ticket);
  if (read === undefined) return;
  state.reads?.delete(ticket);
  // The partition may have been split since.
  if (!contains(state.range, read.key)) {
    return effects.send(read.from, { kind: "out-of-range", request: read.request });
  }
  // Who has stepped down has forgotten what is on its way to the disks, and may come before the reader.
  // Elected again, it knows only once all that is committed: then it serves.
  if (read.stamp !== undefined && state.role !== "leader") {
    return refuse(state, read.from, read.request, effects);
  }
  const item = itemSeen(state, read.key);
  if (item?.extras?.transaction !== undefined) noteStalled(state, read, item, at, effects);
  if (mayNotPass(state, read, item)) {
    const units = readUnits(item?.bytes ?? 0, read.consistency);
    return effects.send(read.from, { ...inConflict(read), units });
  }
  if (read.stamp !== undefined && !buggy(state, "readers-leave-no-stamp")) {
    noteReading(state, read.key, read.stamp);
  }
  const answer = answerRead(read, item);
  if (read.isPart !== true && read.tellsSize !== true) return effects.send(read.from, answer);
  effects.send(read.from, { itemBytes: item?.bytes ?? 0, ...answer });
}

function mayNotRead(state: ReplicaState, at: LocalTime): boolean {
  const reason = whyRefuse(state, at);
  if (reason === "no-lease" && buggy(state, "read-without-lease")) return false;
  return reason !== undefined;
}

/**
 * An eventual read, and as it stands a strong one, passes an item that waits for a transaction. A
 * read transaction does not, nor a single write that is logged and not yet committed (developer
 * guide, transactions: it conflicts with ongoing puts, updates and deletes as well).
 */
function mayNotPass(state: ReplicaState, read: PendingRead, item: Item | undefined): boolean {
  const { setup, tentative } = state;
  const { key, consistency, isPart, stamp } = read;
  if (isPart === true && isBeingWritten(tentative?.get(key))) return true;
  if (stamp !== undefined) return isOutOfPlace(state, key, stamp, item);
  if (item?.extras?.transaction === undefined || consistency === "eventual") return false;
  return isPart === true || !setup.config.singleReadsPassPrepared;
}

/** A prepare on its way to the disks is none yet: the read comes before it. */
const isBeingWritten = (uncommitted: Item | undefined): boolean =>
  uncommitted !== undefined && uncommitted.extras?.transaction === undefined;

/** It would see what came after it, or not see what is about to come before it. */
function isOutOfPlace(
  state: ReplicaState,
  key: string,
  stamp: Timestamp,
  item: Item = nobody,
): boolean {
  const stamping = stampingOf(state, key);
  if (stamping === undefined) return false;
  const isToChange = waitingParts(item.extras).some((part) => part.stamp < stamp);
  return state.tentative?.has(key) === true || isToChange || lastTimestamp(item, stamping) > stamp;
}

const nobody: Item = { value: undefined, bytes: 0, lsn: 0 as Lsn };

const inConflict = ({ request }: Pick<PendingRead, "request">): Rejected => ({
  kind: "rejected",
  request,
  reason: "transaction-conflict",
});

export function answerRead(
  { request, consistency }: Pick<PendingRead, "request" | "consistency">,
  item: Item | undefined,
): Done {
  return {
    kind: "done",
    request,
    value: item?.value,
    version: item?.value === undefined ? 0 : madeOf(item),
    units: readUnits(item?.bytes ?? 0, consistency),
  };
}

/** The item as committed and applied. */
function itemSeen(state: ReplicaState, key: string): Item | undefined {
  const uncommitted = state.tentative?.get(key);
  if (uncommitted !== undefined && buggy(state, "read-uncommitted")) {
    const { value, bytes, lsn } = uncommitted;
    return value === undefined ? undefined : { value, bytes, lsn };
  }
  return lookUp(state.items, key);
}
