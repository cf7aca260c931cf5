/**
 * A storage replica: a write-ahead log, a B-tree, and a member of a replication group. This file
 * dispatches events to their handlers and is the best place to start reading.
 *
 * Source: Elhemali et al., USENIX ATC '22, §3 (Multi-Paxos, leader lease, write path), §6.2
 * (failure detection), §6.4 (leadership transfer). `../README.md` lists the choices made where the
 * paper gives no detail.
 */

import { assertNever } from "../../../kernel/assert.ts";
import type { Address, Event, Role } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { admitOnce } from "../../../parts/collections/replay-window.ts";
import { onGroupPersisted } from "../../../parts/consensus/member.ts";
import { finishRecovery } from "../../../parts/consensus/recovery.ts";
import { describe } from "../describe.ts";
import { interceptMultiRegionRequest, recordWriteOrigin } from "../global-tables/conflicts.ts";
import { completeQuorumReads, onQuorumReadPageFetched } from "../global-tables/quorum-reads.ts";
import { mayHaveExpiredTombstones } from "../global-tables/tombstones.ts";
import { onIndexResponse } from "../index-propagation/log-propagator.ts";
import { schedulePurge } from "../index-propagation/tombstone-purge.ts";
import { countTombstones } from "../index-propagation/tombstone-tracking.ts";
import type { DiskRecord } from "../messages/records.ts";
import type { Forward } from "../messages/routing.ts";
import type { DynamoMessage, ReplicaEffects, ReplicaMessage } from "../messages.ts";
import { isResponse } from "../request-path/requests.ts";
import { computeServiceTime } from "../service-time.ts";
import { onCloseShard, onStreamAcknowledged } from "../streams/stream-publisher.ts";
import { scheduleTtlScan } from "../time-to-live/ttl-scan.ts";
import { noteNodeLease } from "./delegation.ts";
import { createGroupContext } from "./group.ts";
import { computeShutdownTime } from "./hand-over.ts";
import { archiveIfLarge, scheduleArchiving } from "./healing/archiving-agent.ts";
import { endJoining, markReadyToJoin } from "./healing/join.ts";
import { scheduleHealing } from "./healing/log-replica.ts";
import { rejectIfNonMember } from "./healing/non-members.ts";
import { scheduleScrub } from "./healing/scrub.ts";
import { onWrite } from "./leader.ts";
import { rejectAsNotLeader } from "./lease.ts";
import { runLogConsumers } from "./log-consumers.ts";
import { onPage } from "./pages.ts";
import { onPeerMessage } from "./peer-messages.ts";
import { sendIndexedResponses } from "./pending-responses.ts";
import { onFetched, onRead, onReadPart } from "./reads.ts";
import { startReplica } from "./restart.ts";
import type { ReplicaSetup } from "./setup.ts";
import type { ReplicaState } from "./state.ts";
import { onTimer } from "./timers.ts";
import { onSinglePartitionWrite } from "./transactions/single-partition-transaction.ts";
import { filtersDuplicates } from "./write-bugs.ts";

export const replica: Role<ReplicaState, DynamoMessage, DiskRecord, ReplicaSetup> = {
  name: "replica",
  periodicTimers: ["heartbeat", "expiry", "scrub", "archive", "followed"],
  describe,
  // Service time is modeled only on a storage node. A standalone replica has the machine to itself,
  // and its speed is unknown.
  serviceTime: (message, { node, config }) =>
    message.kind !== "forward"
      ? (0 as Duration)
      : node === undefined
        ? config.nodeCpuTimePerRequest
        : computeServiceTime(message.request, config),
  shutdownTime: computeShutdownTime,
  acceptsStepDown: ({ node }) => node === undefined,

  start(self, setup, disk, at, effects) {
    const state = startReplica(self, setup, disk, at, effects);
    if (disk.uptime !== undefined) state.uptime = disk.uptime;
    if (hasWorkAtStart(state, setup)) runHousekeeping(state, at, effects);
    return state;
  },

  handle(state, event, effects) {
    dispatch(state, event, effects);
    runHousekeeping(state, event.at, effects);
    completeQuorumReads(state, effects);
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
      onQuorumReadPageFetched(state, event.ticket);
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
  if (message.kind === "forward") return onForward(state, from, message, at, effects);
  const { kind } = message;
  if (state.role === "joining" && kind !== "join-part" && kind !== "called-off") return;
  // A replica that lost its disk has forgotten its promises, so it may only handle recovery
  // messages.
  if (state.role === "recovering" && kind !== "copy" && kind !== "recover-answer") return;
  if (isResponse(message)) {
    onIndexResponse(state, message, at, effects);
    return sendIndexedResponses(state, effects);
  }
  if (message.kind === "stream-kept")
    return onStreamAcknowledged(state, message, at, effects, from);
  if (message.kind === "close-shard") return onCloseShard(state, message, at, effects);
  if (rejectIfNonMember(state, from, message as ReplicaMessage, effects)) return;
  onPeerMessage(state, from, message as ReplicaMessage, at, effects);
}

/** Handles a request that a router or the storage node has forwarded. */
function onForward(
  state: ReplicaState,
  from: Address,
  message: Forward,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const isDuplicate = !admitOnce(state.seen, from, message.turn);
  if (isDuplicate && filtersDuplicates(state)) return effects.mark("copy-ignored");
  if (message.lease !== undefined) noteNodeLease(state, message.lease);
  if (interceptMultiRegionRequest(state, from, message, at, effects)) return;
  onRequest(state, from, message, at, effects);
  if (message.region !== undefined) recordWriteOrigin(state, message.request, message.region.name);
}

function onRequest(
  state: ReplicaState,
  from: Address,
  { request, turn: sequenceNumber }: Forward,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (state.setup.kind === "log" || state.role === "joining") {
    return rejectAsNotLeader(state, from, request.request, effects, sequenceNumber);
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
      return onWrite(state, from, request, at, effects, sequenceNumber);
    case "write-together":
      return onSinglePartitionWrite(state, from, request, at, effects);
    case "read-part":
      return onReadPart(state, from, request, at, effects);
    case "query":
    case "scan":
      return onPage(state, from, request, at, effects);
    default:
      return assertNever(request);
  }
}

/** Handles a completed disk write and resumes the work that was waiting for it. */
function onPersisted(
  state: ReplicaState,
  record: DiskRecord,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (record.kind === "formatted") return;
  if (record.kind !== "checkpoint")
    return onGroupPersisted(createGroupContext(state, at, effects), record);
  const { promised, upTo, records } = record;
  if (promised > state.promiseDurable) state.promiseDurable = promised;
  if (upTo > state.durable) state.durable = upTo;
  if (state.role === "recovering") finishRecovery(state, effects);
  if (state.role === "joining") markReadyToJoin(state, at, effects);
  onGroupPersisted(createGroupContext(state, at, effects), {
    kind: "records",
    records,
    committed: upTo,
  });
}

// Checks for background work after every event. The checks are cheap when there is nothing to do.

function runHousekeeping(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  if (state.role === "leader" && state.followedIn !== state.promised) {
    // A new leader must propagate the records that the previous leader had not.
    state.followedIn = state.promised;
    runLogConsumers(state, at, effects);
  }
  if (state.purging === undefined && mayHaveExpiredTombstones(state, at))
    state.purging = countTombstones(state);
  if (state.purging !== undefined) schedulePurge(state, effects);
  const { maintenance } = state;
  if (maintenance === undefined) return;
  if (state.joining?.ready === true && state.members.includes(state.self)) {
    endJoining(state, effects);
  }
  scheduleHealing(state, effects);
  archiveIfLarge(state, effects);
  // Skip replicas with no data, so that an idle replica costs nothing.
  if (state.committed === 0 || state.role === "joining") return;
  scheduleArchiving(state, effects);
  if (maintenance.keepsHouse || state.role !== "leader") return;
  maintenance.keepsHouse = true;
  scheduleScrub(state, effects);
  scheduleTtlScan(state, effects);
}

/**
 * Preloaded items expire, a labeled stream gets its shards and a new GSI is backfilled, even if no
 * request arrives.
 */
function hasWorkAtStart({ role, committed }: ReplicaState, setup: ReplicaSetup): boolean {
  const { expiry, stream, indexes = [] } = setup.derived?.table ?? {};
  const hasNewIndex = indexes.some(({ from }) => from !== undefined);
  return (
    role === "leader" &&
    ((committed > 0 && expiry !== undefined) || stream?.label !== undefined || hasNewIndex)
  );
}
