/**
 * A database server. Which function answers what: read this first, then `sessions.ts` for transactions,
 * `commits.ts` and `replication.ts` for how they spread, `failover.ts` for who is the primary.
 */

import type { Response } from "../../client/operation.ts";
import type { Address, Role } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime, us } from "../../kernel/time.ts";
import { admitOnce, emptyWindow } from "../../parts/replay-window.ts";
import { emptyLog, type Lsn } from "../../parts/replicated-log.ts";
import { emptyDatabase } from "./database.ts";
import { describe } from "./describe.ts";
import { apply, flush, noteFlushed, readBack } from "./disk.ts";
import {
  demote,
  hearOf,
  onLoop,
  onRenew,
  onRenewed,
  onRequestVote,
  onVote,
  onVoted,
  openIfReady,
} from "./failover.ts";
import { isJobTimer, onJobAnswer, onJobTimer, planJobs } from "./jobs.ts";
import { endOf } from "./log.ts";
import type {
  Ask,
  DiskRecord,
  RelationalMessage,
  ServerEffects,
  ServerMessage,
} from "./messages.ts";
import { answerRead } from "./reads.ts";
import { onReplayTimer, replay } from "./replay.ts";
import { onMisfit, onReceived, onResend, onStream, report, streamNew } from "./replication.ts";
import { beginScan, onScanTimer } from "./scans.ts";
import { awaitStandbys, noteOnStandbys, onSemiSyncTimer } from "./semi-sync.ts";
import { answerConfirmed, onCancel, onIdleTimer, onStatement, onWaitsTimer } from "./sessions.ts";
import { isFenced, isServing, type ServerSetup, type ServerState } from "./state.ts";
import { onVacuumTimer } from "./vacuum.ts";

type Handler<Message> = (
  state: ServerState,
  from: Address,
  message: Message,
  at: LocalTime,
  effects: ServerEffects,
) => void;

const messages: {
  readonly [Kind in ServerMessage["kind"]]: Handler<
    Extract<ServerMessage, { readonly kind: Kind }>
  >;
} = {
  ask: onAsk,
  cancel: (state, _from, message, at, effects) => onCancel(state, message, at, effects),
  check(state, from, _message, at, effects) {
    const { timeline } = state;
    effects.send(from, { kind: "checked", timeline, isPrimary: isServing(state, at) });
  },
  stream(state, from, message, _at, effects) {
    hearOf(state, message.timeline, effects);
    if (message.timeline === state.timeline) onStream(state, from, message, effects);
  },
  received(state, from, message, at, effects) {
    onReceived(state, from, message, effects);
    noteOnStandbys(state, effects);
    answerConfirmed(state, at, effects);
    openIfReady(state, at, effects);
  },
  misfit: (state, from, message, _at, effects) => onMisfit(state, from, message, effects),
  renew: onRenew,
  renewed(state, from, message, at, effects) {
    onRenewed(state, from, message, effects);
    openIfReady(state, at, effects);
  },
  "request-vote": onRequestVote,
  vote: onVote,
};

const timers: Readonly<
  Record<string, (state: ServerState, at: LocalTime, effects: ServerEffects) => void>
> = {
  loop: onLoop,
  resend: onResend,
  waits: onWaitsTimer,
  idle: onIdleTimer,
  replay: onReplayTimer,
  vacuum: (state, _at, effects) => onVacuumTimer(state, effects),
  scan(state, at, effects) {
    onScanTimer(state, at, effects);
    if (state.replays.length > 0) onReplayTimer(state, at, effects);
  },
  "semi-sync"(state, at, effects) {
    onSemiSyncTimer(state, at, effects);
    answerConfirmed(state, at, effects);
    openIfReady(state, at, effects);
  },
  "write-log"(state, _at, effects) {
    state.isWritingSoon = false;
    flush(state, effects);
  },
};

export const server: Role<ServerState, RelationalMessage, DiskRecord, ServerSetup> = {
  name: "server",
  describe,

  start(self, setup, { records, restarted }, at, effects) {
    const state = newServer(self, setup, at);
    for (const record of records) readBack(state, record);
    const { wal, disk, isWitness } = state;
    state.timeline = Math.max(state.timeline, endOf(wal).timeline);
    disk.asked = wal.log.last;
    disk.flushed = wal.log.last;
    apply(state, wal.log.last);
    if (restarted && records.length === 0) {
      // Nobody knows for whom it kept the lock, or what it had.
      state.lock = { ...state.lock, holder: undefined };
      state.isWhole = isWitness;
      effects.persist({ kind: "data", isWhole: isWitness });
    }
    const { renewEvery } = setup.config;
    const latest = state.lock.holder === self ? us(1) : renewEvery;
    effects.setTimer("loop", us(1), latest);
    planJobs(setup.jobs, effects);
    return state;
  },

  handle(state, event, effects) {
    const { at } = event;
    const { leading, setup } = state;
    if (leading?.isOpen === true && isFenced(setup) && at >= leading.lockedUntil) {
      demote(state, effects);
    }
    if (event.kind === "message") {
      const { from, message } = event;
      if (from === state.self) return onJobAnswer(state, message as Response, at, effects);
      const handler = messages[message.kind as ServerMessage["kind"]] as Handler<unknown>;
      handler?.(state, from, message, at, effects);
    } else if (event.kind === "timer" && isJobTimer(event.timer)) {
      onJobTimer(state, event.timer, at, effects);
    } else if (event.kind === "timer") {
      timers[event.timer]!(state, at, effects);
    } else if (event.kind === "persisted") {
      onPersisted(state, event.record, at, effects);
    }
  },
};

function newServer(self: Address, setup: ServerSetup, at: LocalTime): ServerState {
  const { servers, first, config, indexes } = setup;
  return {
    self,
    setup,
    isWitness: servers.find(({ address }) => address === self)!.isWitness,
    isWhole: true,
    timeline: 0,
    wal: { log: emptyLog(1 as Lsn), bytes: 0, starts: [] },
    disk: { asked: 0, flushed: 0, isBusy: false },
    database: emptyDatabase(indexes),
    applied: 0,
    replays: [],
    source: undefined,
    lock: { holder: first, until: after(at, config.lockLasts as Duration), bytes: 0 },
    leading: undefined,
    trial: undefined,
    standing: undefined,
    turns: emptyWindow(),
    waitsDue: undefined,
    isResending: false,
    isWatchingIdle: false,
    isWritingSoon: false,
  };
}

function onAsk(
  state: ServerState,
  from: Address,
  { turn, client, request }: Ask,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (!admitOnce(state.turns, from, turn)) return effects.mark("copy-ignored");
  const isPlainRead =
    request.kind === "query" ||
    request.kind === "transact-get" ||
    ((request.kind === "get" || request.kind === "scan") && request.transaction === undefined);
  const { config } = state.setup;
  const mayBeOld =
    isPlainRead &&
    "consistency" in request &&
    request.consistency === "eventual" &&
    config.standbyReads &&
    state.isWhole;
  if (!isServing(state, at) && !mayBeOld) {
    return effects.send(client, {
      kind: "rejected",
      request: request.request,
      reason: "no-primary",
    });
  }
  if (isPlainRead && request.kind === "scan" && config.scanTakes > 0) {
    beginScan(state, client, request, at, effects);
  } else if (isPlainRead) effects.send(client, answerRead(state.database, request, effects));
  else onStatement(state, client, request, at, effects);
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
      flush(state, effects);
      if (state.leading === undefined) {
        replay(state, at, effects);
        return report(state, effects);
      }
      awaitStandbys(state, record.records.at(-1)!.lsn, at, effects);
      streamNew(state, record.records, effects);
      answerConfirmed(state, at, effects);
      return openIfReady(state, at, effects);
    case "voted":
      return onVoted(state, record, at, effects);
    case "locked": {
      const { timeline, sentAt } = record.renew;
      state.unstoredLocks! -= 1;
      if (state.lock.holder === record.for) {
        effects.send(record.for, { kind: "renewed", timeline, sentAt });
      }
      return;
    }
    case "rewound":
    case "data":
  }
}
