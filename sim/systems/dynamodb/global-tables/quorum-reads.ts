/**
 * Strongly consistent reads of a table with multi-Region strong consistency, served in the reader's
 * own Region (developer guide, global tables: any replica can serve them).
 *
 * The local replica asks the other members for the log position of their last write to the item,
 * and responds once it has applied the log up to that position. An acknowledged write is in two of
 * the three logs, so any two logs include it. One response from the nearest other Region is
 * therefore enough, whichever replica is the leader, and even if there is no leader (Charapko,
 * Ailijiang and Demirbas, Linearizable Quorum Reads in Paxos, HotStorage 2019). Asking about a
 * single item means that the read does not wait for writes to other items.
 *
 * Leases add one restriction. A new leader commits the records it inherited while it waits for the
 * old leader's lease to expire. The old leader may still serve reads without those records, so no
 * replica may return them until then.
 *
 * `state.readsHere` holds the pending reads. A read's `ticket` identifies its disk fetch until the
 * fetch completes. An LSN is a log position, and a ballot numbers a leader's tenure.
 */

import type { Address } from "../../../kernel/role.ts";
import { after, type LocalTime } from "../../../kernel/time.ts";
import { lookUp } from "../../../parts/collections/ordered-map.ts";
import { contains } from "../../../parts/items/key-range.ts";
import { noBallot } from "../../../parts/replication/ballot.ts";
import { majority } from "../../../parts/replication/quorum.ts";
import { type Lsn, recordAt } from "../../../parts/replication/replicated-log.ts";
import type { Get } from "../../../parts/requests/operation.ts";
import type { AskLogPosition, LogPosition } from "../messages/group.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import type { LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { findReasonNotToServe, rejectAsNotLeader } from "../replication-group/lease.ts";
import { createReadResponse } from "../replication-group/reads.ts";
import { buggy, type ReplicaState } from "../replication-group/state.ts";
import type { QuorumRead } from "../replication-group/state-types.ts";

const expiryTimer = "reads-here";

/** True if the request must be served as a quorum read. A serving leader uses its lease instead. */
export const needsQuorumRead = (
  state: ReplicaState,
  request: AnyRequest,
  at: LocalTime,
): request is Get =>
  request.kind === "get" &&
  request.consistency === "strong" &&
  state.setup.kind !== "log" &&
  state.role !== "joining" &&
  state.role !== "recovering" &&
  findReasonNotToServe(state, at) !== undefined;

export function startQuorumRead(
  state: ReplicaState,
  from: Address,
  { request, key }: Get,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  effects.mark("read-by-quorum");
  const ticket = state.nextTicket;
  state.nextTicket += 1;
  effects.fetch(ticket);
  state.readsHere ??= new Map();
  const { self, members } = state;
  const upTo = findLastWriteLsn(state, key);
  const localResponse = { responders: [self], memberships: [members], upTo };
  state.readsHere.set(request, { from, key, since: at, ticket, ...localResponse });
  for (const peer of state.peers) effects.send(peer, { kind: "ask-log-position", request, key });
  if (state.readsHere.size > 1) return;
  const { routerDeadline } = state.setup.config;
  effects.setTimer(expiryTimer, routerDeadline, routerDeadline);
}

export function onAskLogPosition(
  state: ReplicaState,
  from: Address,
  { request, key }: AskLogPosition,
  effects: ReplicaEffects,
): void {
  const { members } = state;
  const upTo = findLastWriteLsn(state, key);
  effects.send(from, { kind: "log-position", request, upTo, members });
}

/**
 * Returns the position that a replica must have applied to reflect this log's last write to the
 * item. A split counts as a write because it moves items.
 */
function findLastWriteLsn(state: ReplicaState, key: string): Lsn {
  const { log, committed, range, items } = state;
  for (let lsn = log.last; lsn > committed; lsn = (lsn - 1) as Lsn) {
    if (affectsKey(recordAt(log, lsn), key)) return lsn;
  }
  // A log replica applies no writes, so any item in its checkpoint may be out of date.
  if (state.setup.kind === "log" && !buggy(state, "witness-reports-stale-position"))
    return committed;
  const item = contains(range, key) ? lookUp(items, key) : undefined;
  return item?.lsn ?? committed;
}

const affectsKey = (record: LogRecord | undefined, key: string): boolean =>
  record?.key === key || record?.order?.kind === "split";

export function onLogPosition(
  { readsHere }: ReplicaState,
  from: Address,
  { request, upTo, members }: LogPosition,
): void {
  const read = readsHere?.get(request);
  if (read === undefined || hasQuorumResponded(read)) return;
  read.responders.push(from);
  read.memberships.push(members);
  if (upTo > read.upTo) read.upTo = upTo;
}

export function onQuorumReadPageFetched({ readsHere }: ReplicaState, ticket: number): void {
  for (const read of readsHere?.values() ?? []) {
    if (read.ticket === ticket) read.ticket = undefined;
  }
}

/** Responds to the quorum reads that are ready. Any event can make a read ready. */
export function completeQuorumReads(state: ReplicaState, effects: ReplicaEffects): void {
  const { readsHere } = state;
  if (readsHere === undefined || readsHere.size === 0) return;
  for (const [request, read] of [...readsHere]) {
    const isFetching = read.ticket !== undefined;
    if (isFetching || !isCaughtUpWithQuorum(state, read) || !isSafeToReturn(state, read.key))
      continue;
    readsHere.delete(request);
    const { from, key } = read;
    const response = contains(state.range, key)
      ? createReadResponse({ request, consistency: "strong" }, lookUp(state.items, key))
      : ({ kind: "out-of-range", request } as const);
    effects.send(from, response);
  }
}

/** True if a quorum has responded and this replica has applied the highest position reported. */
const isCaughtUpWithQuorum = (state: ReplicaState, read: QuorumRead): boolean =>
  (hasQuorumResponded(read) && state.committed >= read.upTo) ||
  buggy(state, "strong-read-of-one-log");

/** True if a majority of every reported membership has responded. */
const hasQuorumResponded = ({ responders, memberships }: QuorumRead): boolean =>
  memberships.every(
    (members) =>
      members.filter((member) => responders.includes(member)).length >= majority(members.length),
  );

/**
 * True if every write to the item that this replica has applied was committed by a leader that has
 * started serving.
 */
function isSafeToReturn(state: ReplicaState, key: string): boolean {
  const { role, promised, delegated, servedIn = noBallot, log, committed } = state;
  // Find the newest ballot whose leader is known to have served. A follower knows this when the
  // ballot's lease is delegated to the storage nodes, now (`delegated`) or earlier (`servedIn`).
  const servingBallot = role === "leader" ? promised : (delegated ?? servedIn);
  if (servingBallot === promised || buggy(state, "read-ahead-of-the-old-lease")) return true;
  for (let lsn = committed; lsn > 0; lsn = (lsn - 1) as Lsn) {
    const record = recordAt(log, lsn);
    if (record === undefined || affectsKey(record, key))
      return (record?.ballot ?? promised) <= servingBallot;
    if (record.ballot <= servingBallot) return true;
  }
  return true;
}

/** Rejects the quorum reads that have waited for `routerDeadline` or longer. */
export function onQuorumReadTimer(
  state: ReplicaState,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { routerDeadline } = state.setup.config;
  for (const [request, { from, since }] of [...(state.readsHere ?? [])]) {
    if (at < after(since, routerDeadline)) continue;
    state.readsHere?.delete(request);
    rejectAsNotLeader(state, from, request, effects);
  }
  if (state.readsHere?.size) effects.setTimer(expiryTimer, routerDeadline, routerDeadline);
}
