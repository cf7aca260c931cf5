/**
 * A database server. This file dispatches events to their handlers. Read it first, then
 * `sessions.ts` for transactions, `commits.ts` and `replication.ts` for replication, and
 * `supervisor.ts` and `failover.ts` for choosing the primary. `messages.ts` documents the messages
 * and disk records, and `state.ts` documents the state's fields.
 */

import { type Address, type Role, shutdownSignal, stepDownSignal } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { admitOnce } from "../../parts/collections/replay-window.ts";
import type { Response } from "../../parts/requests/operation.ts";
import { chargeRequests } from "../../parts/settings/machine-settings.ts";
import { describe } from "./describe.ts";
import { flushWal, noteFlushed, rebuildRows, replayDiskRecord } from "./disk.ts";
import { createServerState } from "./initial-state.ts";
import { abortSessions, onCancel, onLockWaitTimer } from "./interrupted-waits.ts";
import { isJobTimer, onJobResponse, onJobTimer, scheduleJobs } from "./jobs.ts";
import { getWalEnd } from "./log.ts";
import type {
  DiskRecord,
  ProxiedRequest,
  RelationalMessage,
  ServerEffects,
  ServerMessage,
} from "./messages.ts";
import {
  onPeerTimeout,
  onRequestVote,
  onRivalDisconnect,
  onVote,
  onVotePersisted,
} from "./patroni/election.ts";
import {
  adoptTimeline,
  confirmRenewal,
  demote,
  onRenew,
  onRenewed,
  startServingIfReady,
} from "./patroni/failover.ts";
import { onReadLock, recordMissedLoop } from "./patroni/lock-reads.ts";
import { onMemberUpdate } from "./patroni/member-keys.ts";
import {
  beginShutdown,
  beginShutdownWait,
  beginSwitchover,
  computeShutdownTime,
  isShutdownWaiting,
  onRelease,
  recordCleanShutdown,
  rejoinAsStandby,
  releaseLock,
} from "./patroni/shutdown.ts";
import {
  computeRespawnTime,
  finishCrashRecovery,
  finishStandbyStart,
  onFailoverLoop,
  onLockState,
  onLockWatch,
  onStartTimeout,
  retryRenewal,
  startSupervisor,
} from "./patroni/supervisor.ts";
import { advanceSelection } from "./patroni/synchronous-standbys.ts";
import { executeRead } from "./reads.ts";
import { onReplayTimer, replayFlushedWal } from "./replay.ts";
import {
  closeStream,
  closeStreamsWhenFlushed,
  onLogMismatch,
  onStandbyStatus,
  onStream,
  reconnect,
  reportStandbyStatus,
  streamFlushedRecords,
} from "./replication.ts";
import { beginScan, onScanTimer } from "./scans.ts";
import { awaitStandbys, onSemiSyncTimer, updateSemiSync } from "./semi-sync.ts";
import { acknowledgeConfirmedCommits, onIdleTimer, onStatement } from "./sessions.ts";
import {
  hasDedicatedLock,
  isFenced,
  isServing,
  listLockMembers,
  listRunningRequests,
  readsLock,
  type ServerSetup,
  type ServerState,
} from "./state.ts";
import { onVacuumTimer } from "./vacuum.ts";

type Handler<Message> = (
  state: ServerState,
  from: Address,
  message: Message,
  at: LocalTime,
  effects: ServerEffects,
) => void;

const messageHandlers: {
  readonly [Kind in ServerMessage["kind"]]: Handler<
    Extract<ServerMessage, { readonly kind: Kind }>
  >;
} = {
  ask: onClientRequest,
  cancel: (state, _from, message, at, effects) => onCancel(state, message, at, effects),
  check(state, from, { turn: sequenceNumber }, at, effects) {
    const { timeline } = state;
    const [isPrimary, running] = [isServing(state, at), listRunningRequests(state)];
    effects.send(from, { kind: "checked", timeline, isPrimary, turn: sequenceNumber, running });
  },
  stream(state, from, message, _at, effects) {
    adoptTimeline(state, message.timeline, effects);
    if (message.timeline === state.timeline) onStream(state, from, message, effects);
  },
  received(state, from, message, at, effects) {
    onStandbyStatus(state, from, message, effects);
    updateSemiSync(state, effects);
    advancePrimary(state, at, effects);
  },
  misfit: (state, from, message, _at, effects) => onLogMismatch(state, from, message, effects),
  renew: onRenew,
  renewed(state, from, message, at, effects) {
    onRenewed(state, from, message, effects);
    advancePrimary(state, at, effects);
  },
  "read-lock": onReadLock,
  "lock-state": onLockState,
  member: onMemberUpdate,
  release: onRelease,
  "request-vote": onRequestVote,
  vote: onVote,
};

const timerHandlers: Readonly<
  Record<string, (state: ServerState, at: LocalTime, effects: ServerEffects) => void>
> = {
  loop: runLoop,
  peers: onPeerTimeout,
  "renew-again": retryRenewal,
  [shutdownSignal]: beginShutdown,
  [stepDownSignal]: beginSwitchover,
  rejoin: rejoinAsStandby,
  release: releaseLock,
  stop: recordCleanShutdown,
  watch: (state, at, effects) => (readsLock(state) ? onLockWatch : runLoop)(state, at, effects),
  reconnect,
  "start-timeout": onStartTimeout,
  recovered(state, at, effects) {
    finishCrashRecovery(state, at, effects);
    advancePrimary(state, at, effects);
  },
  started: finishStandbyStart,
  waits: onLockWaitTimer,
  idle: onIdleTimer,
  replay: onReplayTimer,
  vacuum: (state, _at, effects) => onVacuumTimer(state, effects),
  scan(state, at, effects) {
    onScanTimer(state, at, effects);
    if (state.replays.length > 0) onReplayTimer(state, at, effects);
  },
  "semi-sync"(state, at, effects) {
    onSemiSyncTimer(state, at, effects);
    advancePrimary(state, at, effects);
  },
  "write-log"(state, _at, effects) {
    state.isWritingSoon = false;
    flushWal(state, effects);
  },
};

export const server: Role<ServerState, RelationalMessage, DiskRecord, ServerSetup> = {
  name: "server",
  periodicTimers: ["write-log"],
  describe,
  serviceTime: chargeRequests("ask"),
  shutdownTime: computeShutdownTime,
  respawnTime: computeRespawnTime,
  // Patroni retries a request to the lock service on a new connection. It also opens one to consult
  // a rival, so the backoff of a stalled replication stream does not hide that rival.
  poolsConnections: (setup, self, { kind }) =>
    listLockMembers(setup).some(({ address }) => address === self) ||
    (hasDedicatedLock(setup) && (kind === "request-vote" || kind === "vote")),
  acceptsStepDown: () => true,

  start(self, setup, survived, at, effects) {
    const { records, restarted } = survived;
    const state = createServerState(self, setup, at, survived);
    const hasLostDisk = restarted && records.length === 0;
    // The first record on a replacement disk is "data". That disk has no initial lock or /sync key.
    if (hasLostDisk || records[0]?.kind === "data") {
      state.lock = { ...state.lock, holder: undefined };
      state.syncKey = state.storedSyncKey = undefined;
    }
    for (const record of records) replayDiskRecord(state, record);
    const { wal, disk, isWitness } = state;
    state.timeline = Math.max(state.timeline, getWalEnd(wal).timeline);
    disk.submitted = wal.log.last;
    disk.flushed = wal.log.last;
    rebuildRows(state, wal.log.last);
    if (hasLostDisk) {
      state.hasAllData = isWitness;
      effects.persist({ kind: "data", isWhole: isWitness });
    }
    if (!isWitness) startSupervisor(state, survived, at, effects);
    scheduleJobs(setup.jobs, effects);
    return state;
  },

  handle(state, event, effects) {
    const { at } = event;
    demoteIfLockLost(state, at, effects);
    if (event.kind === "message") {
      const { from, message } = event;
      // A message from this server to itself is the response to a scheduled job.
      if (from === state.self) return onJobResponse(state, message as Response, at, effects);
      state.shutdownWait?.standbys.delete(from);
      const handler = messageHandlers[message.kind as ServerMessage["kind"]] as Handler<unknown>;
      handler?.(state, from, message, at, effects);
    } else if (event.kind === "timer" && isJobTimer(event.timer)) {
      onJobTimer(state, event.timer, at, effects);
    } else if (event.kind === "timer") {
      timerHandlers[event.timer]!(state, at, effects);
    } else if (event.kind === "persisted") {
      onPersisted(state, event.record, at, effects);
    }
  },

  onDisconnect(state, { peer, reason, at }, effects) {
    demoteIfLockLost(state, at, effects);
    closeStream(state, peer, at, effects);
    onRivalDisconnect(state, peer, reason, effects);
    abortSessions(state, peer, at, effects);
  },
};

function demoteIfLockLost(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { primaryState, setup } = state;
  if (primaryState === undefined || !isFenced(setup) || at < primaryState.lockedUntil) return;
  // A new primary has one TTL to get its lock confirmed. Its renewals block all other candidates.
  const { leaderLockTtl } = setup.config;
  if (!primaryState.isOpen && at < primaryState.lockedUntil + leaderLockTtl) return;
  // Patroni restarts the server as a standby, which ends its replication connections.
  state.closingStreams = { timeline: state.timeline, standbys: primaryState.standbys };
  closeStreamsWhenFlushed(state, effects);
  beginShutdownWait(state);
  recordMissedLoop(state, at);
  demote(state, effects);
}

/** If the primary is the only member of the lock service, its renewal needs no response. */
function runLoop(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  onFailoverLoop(state, at, effects);
  if (listLockMembers(state.setup).length === 1) advancePrimary(state, at, effects);
}

/** Completes whatever was waiting for standbys or for the lock service. */
function advancePrimary(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  advanceSelection(state, at, effects);
  acknowledgeConfirmedCommits(state, at, effects);
  startServingIfReady(state, at, effects);
}

function onClientRequest(
  state: ServerState,
  from: Address,
  { turn: sequenceNumber, client, request }: ProxiedRequest,
  at: LocalTime,
  effects: ServerEffects,
): void {
  // A repeated sequence number is a network duplicate.
  if (
    !admitOnce(state.replayWindow, from, sequenceNumber) ||
    state.recoveredRequests.has(request.request)
  )
    return effects.mark("copy-ignored");
  const isPlainRead =
    request.kind === "query" ||
    request.kind === "transact-get" ||
    ((request.kind === "get" || request.kind === "scan") && request.transaction === undefined);
  const { config } = state.setup;
  const allowsStale =
    isPlainRead &&
    "consistency" in request &&
    request.consistency === "eventual" &&
    config.standbyReads &&
    !state.isRecovering &&
    !isShutdownWaiting(state, at) &&
    state.hasAllData;
  if (!isServing(state, at) && !allowsStale) {
    return effects.send(client, {
      kind: "rejected",
      request: request.request,
      reason: "no-primary",
    });
  }
  if (isPlainRead && request.kind === "scan" && config.scanDuration > 0) {
    beginScan(state, client, request, at, effects);
  } else if (isPlainRead) effects.send(client, executeRead(state.database, request, effects));
  else onStatement(state, client, request, at, effects);
  if (request.kind === "begin")
    state.database.transactions.get(request.request)!.peers = [client, from];
}

function onPersisted(
  state: ServerState,
  record: DiskRecord,
  at: LocalTime,
  effects: ServerEffects,
): void {
  switch (record.kind) {
    case "records":
      noteFlushed(state, record.records);
      flushWal(state, effects);
      closeStreamsWhenFlushed(state, effects);
      if (state.primaryState === undefined) {
        replayFlushedWal(state, at, effects);
        return reportStandbyStatus(state, effects);
      }
      awaitStandbys(state, record.records.at(-1)!.lsn, at, effects);
      streamFlushedRecords(state, record.records, effects);
      return advancePrimary(state, at, effects);
    case "voted":
      return onVotePersisted(state, record, at, effects);
    case "locked":
      state.unflushedRenewals! -= 1;
      if (state.lock.holder === record.for)
        confirmRenewal(state, record.for, record.renew, at, effects);
      return advancePrimary(state, at, effects);
    case "control":
    case "rewound":
    case "data":
  }
}
