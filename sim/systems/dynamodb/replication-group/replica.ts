/**
 * A storage replica: write-ahead log, B-tree, and its part in the replication group.
 * Which code answers which event. Read this first.
 *
 * Source: Elhemali et al., USENIX ATC '22, §3 (Multi-Paxos, leader lease, write path), §6.2
 * (failure detection), §6.4 (hand-over). Where the paper is silent, `../README.md` says what we chose.
 */

import { assertNever } from "../../../kernel/assert.ts";
import type { Address, Event, Role } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { onGroupPersisted } from "../../../parts/consensus/member.ts";
import { finishRecovery } from "../../../parts/consensus/recovery.ts";
import { admitOnce } from "../../../parts/replay-window.ts";
import { describe } from "../describe.ts";
import { meetsAnotherRegion, noteOrigin } from "../global-tables/conflicts.ts";
import { answerHere, onPageHere, readHere, takesTheirWord } from "../global-tables/reading-here.ts";
import { onIndexAnswer } from "../index-propagation/follow-indexes.ts";
import { isFedFirst } from "../index-propagation/propagation.ts";
import type { AnyRequest } from "../messages/own.ts";
import type { DiskRecord } from "../messages/records.ts";
import type { DynamoMessage, ReplicaEffects, ReplicaMessage } from "../messages.ts";
import { isResponse } from "../request-path/requests.ts";
import { serviceOf } from "../service-time.ts";
import { onStreamKept } from "../streams/follow-stream.ts";
import { answerPending } from "./answers.ts";
import { noteNodeLease } from "./delegation.ts";
import { onPeer } from "./from-peers.ts";
import { inGroup } from "./group.ts";
import { beReady } from "./healing/join.ts";
import { turnedAway } from "./healing/non-members.ts";
import { keepHouse } from "./housekeeping.ts";
import { onWrite } from "./leader.ts";
import { refuse } from "./lease.ts";
import { onPage } from "./pages.ts";
import { onFetched, onRead, onReadPart } from "./reads.ts";
import { startReplica } from "./restart.ts";
import type { ReplicaSetup } from "./setup.ts";
import { buggy, type ReplicaState } from "./state.ts";
import { onTimer } from "./timers.ts";
import { onWriteTogether } from "./transactions/single-partition-transaction.ts";

export const replica: Role<ReplicaState, DynamoMessage, DiskRecord, ReplicaSetup> = {
  name: "replica",
  describe,
  // On a node of its own a replica has the machine to itself, and nothing is known of its speed.
  serviceTime: (message, { node, config }) =>
    message.kind === "forward" && node !== undefined
      ? serviceOf(message.request, config)
      : (0 as Duration),
  start: startReplica,

  handle(state, event, effects) {
    dispatch(state, event, effects);
    keepHouse(state, event.at, effects);
    if (state.readsHere !== undefined) answerHere(state, effects);
  },
};

function dispatch(
  state: ReplicaState,
  event: Event<DynamoMessage, DiskRecord>,
  effects: ReplicaEffects,
): void {
  switch (event.kind) {
    case "message":
      return onMessage(state, event.from, event.message, event.at, effects);
    case "timer":
      return onTimer(state, event, effects);
    case "persisted":
      return onPersisted(state, event.record, event.at, effects);
    case "fetched":
      onPageHere(state, event.ticket);
      return onFetched(state, event.ticket, event.at, effects);
    default:
      return assertNever(event);
  }
}

function onMessage(
  state: ReplicaState,
  from: Address,
  message: DynamoMessage,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (message.kind === "forward") {
    const fresh = admitOnce(state.seen, from, message.turn);
    if (!fresh && !buggy(state, "no-duplicate-filter")) return effects.mark("copy-ignored");
    if (message.lease !== undefined) noteNodeLease(state, message.lease);
    const { request, region } = message;
    if (region === undefined) return onRequest(state, from, request, at, effects);
    if (region.readsHere && takesTheirWord(state, request, at)) {
      return readHere(state, from, request, at, effects);
    }
    if (meetsAnotherRegion(state, from, request, region.name, effects)) return;
    onRequest(state, from, request, at, effects);
    return noteOrigin(state, request, region.name);
  }
  const { kind } = message;
  if (state.role === "joining" && kind !== "join-part" && kind !== "called-off") return;
  // A replica that lost its disk does not know what it promised: it may answer nobody but these.
  if (state.role === "recovering" && message.kind !== "copy" && message.kind !== "recover-answer") {
    return;
  }
  if (isResponse(message)) {
    onIndexAnswer(state, message, at, effects);
    if (isFedFirst(state)) answerPending(state, effects);
    return;
  }
  if (message.kind === "stream-kept") return onStreamKept(state, message, at, effects);
  if (turnedAway(state, from, message as ReplicaMessage, effects)) return;
  onPeer(state, from, message as ReplicaMessage, at, effects);
}

function onRequest(
  state: ReplicaState,
  from: Address,
  request: AnyRequest,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (state.setup.kind === "log" || state.role === "joining") {
    return refuse(state, from, request.request, effects);
  }
  switch (request.kind) {
    case "get":
      return onRead(state, from, request, at, effects);
    case "put":
    case "update":
    case "delete":
    case "change-document":
    case "index-write":
    case "replicate":
    case "prepare-part":
    case "commit-part":
    case "cancel-part":
      return onWrite(state, from, request, at, effects);
    case "write-together":
      return onWriteTogether(state, from, request, at, effects);
    case "read-part":
      return onReadPart(state, from, request, at, effects);
    case "query":
    case "scan":
      return onPage(state, from, request, at, effects);
    default:
      return assertNever(request);
  }
}

/** The disk has done what was asked: whoever waits for that can be told now. */

export function onPersisted(
  state: ReplicaState,
  record: DiskRecord,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (record.kind === "formatted") return;
  if (record.kind !== "checkpoint") return onGroupPersisted(inGroup(state, at, effects), record);
  const { promised, upTo, records } = record;
  if (promised > state.promiseDurable) state.promiseDurable = promised;
  if (upTo > state.durable) state.durable = upTo;
  if (state.role === "recovering") finishRecovery(state, effects);
  if (state.role === "joining") beReady(state, at, effects);
  onGroupPersisted(inGroup(state, at, effects), { kind: "records", records, committed: upTo });
}
