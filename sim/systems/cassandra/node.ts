/**
 * A node of Cassandra: coordinates requests, keeps rows, watches the others. All nodes play this one role.
 * The tables below say which function answers what; start with `requests.ts`.
 */

import type { Done, Failed } from "../../client/operation.ts";
import type { Address, Role } from "../../kernel/role.ts";
import { type Duration, type LocalTime, seconds } from "../../kernel/time.ts";
import { createDuplicateFilter } from "../../parts/duplicate-filter.ts";
import {
  onBatchLogged,
  onBatchTimeOut,
  onForgetBatch,
  onLogBatch,
  onPartWritten,
  replayBatches,
  watchBatches,
} from "./batches.ts";
import { onCount, onCounted, onCountTimeOut } from "./counters.ts";
import { describe } from "./describe.ts";
import { isDuplicateMessage } from "./duplicates.ts";
import { gossip, noteAlive, onGossip } from "./gossip.ts";
import { deliverHints, onHint, onHinted } from "./hints.ts";
import { onCompare, onSearch } from "./indexed-rows.ts";
import { noteSlowest } from "./latencies.ts";
import { awaitChange, join, leave, onStreamed, onTakeOver } from "./membership.ts";
import type {
  CassandraEffects,
  CassandraMessage,
  CassandraRecord,
  NodeMessage,
  Written,
} from "./messages.ts";
import { accept, acceptOf, prepare, promiseOf } from "./paxos/acceptor.ts";
import {
  onAccept,
  onPaxosFound,
  onPaxosTimer,
  onPaxosWritten,
  onPromise,
} from "./paxos/proposer.ts";
import { onFound, onRead, onReadTimeOut, onSlowReads } from "./reading.ts";
import { awaitRepair, onLeaves, onSynchronise, onTree, onValidate, startRepair } from "./repair.ts";
import { onAsk } from "./requests.ts";
import { noteStatus, statusOf } from "./ring-status.ts";
import { bytesOf } from "./rows.ts";
import { onMatching, onSearchRepaired, onSearchTimeOut } from "./searching.ts";
import type { NodeSetup, NodeState } from "./state.ts";
import { carryOut, compact } from "./storage.ts";
import { onRows } from "./streaming.ts";
import { stampingClock } from "./timestamps.ts";
import { onHintKept, onWrite, onWriteTimeOut, onWritten } from "./writing.ts";

/** Nodes ask one another, and themselves, for writes as clients do, and are answered as such. */
type Handled = NodeMessage | Done | Failed;

type Handler<Message> = (
  state: NodeState,
  from: Address,
  message: Message,
  at: LocalTime,
  effects: CassandraEffects,
) => void;

const messages: {
  readonly [Kind in Handled["kind"]]: Handler<Extract<Handled, { readonly kind: Kind }>>;
} = {
  ask: onAsk,
  write: onWrite,
  written: onWrittenThere,
  count: onCount,
  "log-batch": onLogBatch,
  "batch-logged": onBatchLogged,
  "forget-batch": onForgetBatch,
  done: onOwnAnswer,
  failed: onOwnAnswer,
  read: onRead,
  found: (state, ...of) => (state.paxos.has(of[1].call) ? onPaxosFound : onFound)(state, ...of),
  prepare(state, from, message, _at, effects) {
    const refusal = prepare(state, from, message, effects);
    if (refusal !== undefined) effects.send(from, refusal);
  },
  promise: onPromise,
  propose(state, from, message, _at, effects) {
    const refusal = accept(state, from, message, effects);
    if (refusal !== undefined) effects.send(from, refusal);
  },
  accept: onAccept,
  search: onSearch,
  compare: onCompare,
  matching: onMatching,
  hint: onHint,
  hinted: onHinted,
  gossip: onGossip,
  "gossip-back": onGossip,
  rows: onRows,
  streamed(state, from, { stream }, at, effects) {
    if (state.searches.has(stream)) onSearchRepaired(state, from, stream, at, effects);
    else onStreamed(state, from, stream, effects);
  },
  "take-over": onTakeOver,
  validate: onValidate,
  tree: onTree,
  synchronise: onSynchronise,
  leaves: onLeaves,
  ping: (_state, from, _message, _at, effects) => effects.send(from, { kind: "pong" }),
  pong: (state, from, _message, _at, effects) => noteAlive(state, from, effects),
};

const timers: Readonly<
  Record<string, (state: NodeState, at: LocalTime, effects: CassandraEffects) => void>
> = {
  "write-time-out": onWriteTimeOut,
  "count-time-out": onCountTimeOut,
  "batch-time-out": onBatchTimeOut,
  "replay-batches": replayBatches,
  "read-time-out": onReadTimeOut,
  "slow-reads": onSlowReads,
  "search-time-out": onSearchTimeOut,
  paxos: onPaxosTimer,
  gossip(state, at, effects) {
    noteSlowest(state);
    gossip(state, at, effects);
    repeat("gossip", state.setup.config.gossipEvery, effects);
  },
  hints(state, at, effects) {
    deliverHints(state, at, effects);
    repeat("hints", state.setup.config.hintsEvery, effects);
  },
  repair(state, at, effects) {
    startRepair(state, at, effects);
    awaitRepair(state, effects);
  },
  join,
  leave,
  compact(state, at, effects) {
    compact(state, at, effects);
    repeat("compact", state.setup.config.compactEvery, effects);
  },
};

const repeat = (timer: string, wait: Duration, effects: CassandraEffects): void =>
  effects.setTimer(timer, wait, wait);

export const node: Role<NodeState, CassandraMessage, CassandraRecord, NodeSetup> = {
  name: "node",
  describe,

  start(self, setup, { records, restarted }, at, effects) {
    const { config } = setup;
    const started = startAfter(records, at);
    const state: NodeState = {
      self,
      setup,
      statuses: new Map(),
      ring: "",
      nextRing: "",
      streams: undefined,
      started,
      counterId: restarted ? (`${self}@${at}` as Address) : self,
      heartbeats: 0,
      rows: new Map(),
      hints: new Map(),
      peers: new Map(),
      clock: stampingClock(config, effects),
      calls: config.bugs.includes("calls-counted-anew") ? 0 : started,
      received: createDuplicateFilter(),
      repairs: new Map(),
      writes: new Map(),
      reads: new Map(),
      counts: new Map(),
      isWatchingCounts: false,
      shares: new Map(),
      batches: new Map(),
      isWatchingBatches: false,
      batchLog: new Map(),
      isReplaying: false,
      searches: new Map(),
      isWatchingSearches: false,
      acceptors: new Map(),
      paxos: new Map(),
      paxosAt: Number.POSITIVE_INFINITY,
      isWatchingWrites: false,
      isWatchingReads: false,
      latencies: [],
      slowRead: (config.readTimeout / 2) as Duration,
      looksAgainAt: Number.POSITIVE_INFINITY,
      lookedAt: at,
      pausedAt: undefined,
    };
    noteStatus(state, self, statusOf(state, self));
    for (const record of records) carryOut(state, record);
    effects.persist({ kind: "started", at: started });
    effects.setTimer("gossip", 1 as Duration, config.gossipEvery);
    repeat("hints", config.hintsEvery, effects);
    repeat("compact", config.compactEvery, effects);
    awaitRepair(state, effects);
    awaitChange(state, at, effects);
    watchBatches(state, at, effects);
    return state;
  },

  handle(state, event, effects) {
    const { at } = event;
    if (event.kind === "message") {
      const { from, message } = event;
      if (isDuplicateMessage(state, from, message, at)) return effects.mark("copy-ignored");
      const handler = messages[message.kind as Handled["kind"]] as Handler<unknown> | undefined;
      handler?.(state, from, message, at, effects);
    } else if (event.kind === "timer") {
      timers[event.timer]?.(state, at, effects);
    } else if (event.kind === "persisted") {
      onPersisted(state, event.record, at, effects);
    }
  },
};

/** Later than before, be the clock as it may: calls are numbered from here, a million a second. */
function startAfter(records: readonly CassandraRecord[], at: LocalTime): number {
  let started = Math.max(0, at);
  for (const record of records) {
    if (record.kind === "started") started = Math.max(started, record.at + seconds(1));
  }
  return started;
}

/** What is on disk may be seen, and whoever waits for it is told. */
function onPersisted(
  state: NodeState,
  record: CassandraRecord,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  carryOut(state, record);
  if (record.kind === "kept" && record.call !== undefined) {
    return onHintKept(state, record.call, effects);
  }
  if (record.kind === "rows" && record.stream !== undefined) {
    const { from, stream } = record;
    // Who takes over waits for its own disk, who hands over for the other's.
    if (stream.isTaken) return onStreamed(state, from, stream.number, effects);
    return effects.send(from, { kind: "streamed", stream: stream.number });
  }
  if (record.kind === "logged") {
    watchBatches(state, at, effects);
    return effects.send(record.from, { kind: "batch-logged", call: record.call });
  }
  if (record.kind === "promised") {
    const promise = promiseOf(state, record, at);
    const { to } = record.tell;
    if (to === state.self) return onPromise(state, to, promise, at, effects);
    return effects.send(to, promise, promise.row === undefined ? 32 : bytesOf(promise.row));
  }
  if (record.kind === "accepted") {
    const { to } = record.tell;
    if (to === state.self) return onAccept(state, to, acceptOf(record), at, effects);
    return effects.send(to, acceptOf(record));
  }
  if (record.kind !== "row" || record.tell === undefined) return;
  const { key, row, tell } = record;
  const { to, call } = tell;
  if (call === undefined) return effects.send(to, { kind: "hinted", key, row });
  if (to !== state.self) return effects.send(to, { kind: "written", call });
  onWrittenThere(state, to, { kind: "written", call }, at, effects);
}

function onOwnAnswer(
  state: NodeState,
  _from: Address,
  answer: Done | Failed,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  if (!onPartWritten(state, answer, at, effects)) onCounted(state, answer, effects);
}

function onWrittenThere(
  state: NodeState,
  from: Address,
  written: Written,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  if (state.paxos.has(written.call)) onPaxosWritten(state, from, written.call, at, effects);
  else onWritten(state, from, written, at, effects);
}
