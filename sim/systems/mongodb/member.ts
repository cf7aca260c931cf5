/**
 * A member of a replica set. Which function answers what: read this first, then `requests.ts` for what clients
 * ask, `writing.ts` and `following.ts` for how the oplog spreads, `elections.ts` for who writes it.
 */

import type { Address, Role } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import { emptyWindow } from "../../parts/replay-window.ts";
import { emptyLog, type Lsn } from "../../parts/replicated-log.ts";
import { askForCopy, onAskCopy, onCheckpointed, onCopy } from "./copying.ts";
import { describe } from "./describe.ts";
import { onElectionTimer, onRequestVote, onVote, onVoted, stand } from "./elections.ts";
import { follow, followLater, onBatch, report } from "./following.ts";
import { handOver, onStepDownAsked } from "./hand-over.ts";
import { onHeartbeat, sendHeartbeats } from "./heartbeats.ts";
import { flush, noteCheckpointed, noteJournaled, readBack } from "./journal.ts";
import { beginToWrite, catchUp, onMajorityTimer } from "./leading.ts";
import type { MemberMessage, MongoEffects, MongoMessage, MongoRecord } from "./messages.ts";
import { applyUpTo } from "./oplog.ts";
import { beginning, termOf } from "./optime.ts";
import { answerParked, onAsk, onFlowTimer } from "./requests.ts";
import { onCannotTail, onUndone } from "./rollback.ts";
import { balance, onSizeTold } from "./sharding/balancing.ts";
import { onAskMap, onMoveOver } from "./sharding/config-servers.ts";
import { onMoveTimer, onPartKept } from "./sharding/donating.ts";
import { askForMap, onMapTold, onMovePart, onNewerMap, tellSize } from "./sharding/ownership.ts";
import { deleteLeftovers } from "./sharding/receiving.ts";
import type { MemberSetup, MemberState } from "./state.ts";
import { keepAlive, onResend, onTail } from "./tailing.ts";
import { onTakeoverTimer, planTakeover } from "./takeovers.ts";
import { expectPrimary, helloReply } from "./terms.ts";
import { endOldTransactions } from "./transactions.ts";
import { advance, keepOplogMoving, onPosition } from "./writing.ts";

type Handler<Message> = (
  state: MemberState,
  from: Address,
  message: Message,
  effects: MongoEffects,
) => void;

const messages: {
  readonly [Kind in MemberMessage["kind"]]: Handler<
    Extract<MemberMessage, { readonly kind: Kind }>
  >;
} = {
  ask: onAsk,
  hello: (state, from, _message, effects) => effects.send(from, helloReply(state)),
  tail: (state, from, message, effects) => onTail(state, from, message, effects),
  "stop-tailing": (state, from) => void state.tailers.delete(from),
  batch(state, from, message, effects) {
    onBatch(state, from, message, effects);
    catchUp(state, effects);
  },
  "cannot-tail"(state, from, message, effects) {
    if (from === state.source) beginToWrite(state, effects);
    onCannotTail(state, from, message, effects);
    if (message.why === "behind") followLater(effects);
    else follow(state, effects);
  },
  position(state, from, message, effects) {
    onPosition(state, from, message, effects);
    handOver(state, effects);
  },
  heartbeat: onHeartbeat,
  "heartbeat-reply"(state, from, message, effects) {
    onHeartbeat(state, from, message, effects);
    follow(state, effects);
    catchUp(state, effects);
  },
  "request-vote": onRequestVote,
  vote: onVote,
  "stand-now"(state, _from, _message, effects) {
    // The operator asks once. On a slow clock this member's own timer would repeat the request.
    effects.cancelTimer("step-down");
    stand(state, effects);
  },
  "ask-copy": (state, from, _message, effects) => onAskCopy(state, from, effects),
  copy: (state, _from, message, effects) => onCopy(state, message, effects),
  "ask-map": onAskMap,
  "cluster-map": (state, _from, message, effects) => onMapTold(state, message, effects),
  // Of a config server: it has just become the primary.
  "hello-reply": (state, _from, _message, effects) => askForMap(state, effects),
  "ask-size": (state, from, _message, effects) => tellSize(state, from, effects),
  size: onSizeTold,
  "move-part": onMovePart,
  "part-kept": onPartKept,
  "part-refused": onPartKept,
  "move-over": onMoveOver,
  "newer-map": (state, _from, message, effects) => onNewerMap(state, message, effects),
};

const timers: Readonly<Record<string, (state: MemberState, effects: MongoEffects) => void>> = {
  heartbeats(state, effects) {
    heartbeat(state, effects);
    follow(state, effects);
    catchUp(state, effects);
    askForCopy(state, effects);
    keepAlive(state, effects);
    planTakeover(state, effects);
    keepOplogMoving(state, effects);
    handOver(state, effects);
    endOldTransactions(state, effects);
    deleteLeftovers(state, effects);
  },
  election: onElectionTimer,
  "majority-lost": onMajorityTimer,
  follow,
  takeover: onTakeoverTimer,
  found: stand,
  "step-down": onStepDownAsked,
  resend: (state, effects) => onResend(state, effects),
  flow: onFlowTimer,
  "ask-map": askForMap,
  balance,
  move: onMoveTimer,
  journal(state, effects) {
    state.journal.isTimed = false;
    flush(state, effects);
  },
  apply(state) {
    state.isApplying = false;
    applyUpTo(state, state.last);
  },
};

export const member: Role<MemberState, MongoMessage, MongoRecord, MemberSetup> = {
  name: "member",
  describe,

  start(self, setup, { records, restarted }, at, effects) {
    const state = newMember(self, setup, at);
    for (const record of records) readBack(state, record);
    state.term = Math.max(state.vote.term, termOf(state.last));
    if (restarted && records.length === 0) state.role = "initial-sync";
    // A new replica set: whoever it was founded on stands at once.
    if (!restarted && self === setup.first) effects.setTimer("found", soon, soon);
    const { stepDownAt } = setup.config;
    if (!restarted && stepDownAt > 0) effects.setTimer("step-down", stepDownAt, stepDownAt);
    heartbeat(state, effects);
    balance(state, effects);
    expectPrimary(state, effects);
    return state;
  },

  handle(state, event, effects) {
    const { at } = event;
    // A clock that is set back must not make silence look short.
    state.at = (state.at + Math.max(0, at - state.clock)) as LocalTime;
    state.clock = at;
    if (event.kind === "message") {
      const { from, message } = event;
      const handler = messages[message.kind as MemberMessage["kind"]] as Handler<unknown>;
      handler?.(state, from, message, effects);
    } else if (event.kind === "timer") {
      timers[event.timer]!(state, effects);
    } else if (event.kind === "persisted") {
      onPersisted(state, event.record, effects);
    }
    answerParked(state, effects);
  },
};

const soon = 1 as Duration;

function newMember(self: Address, setup: MemberSetup, at: LocalTime): MemberState {
  const spec = setup.members.find(({ address }) => address === self)!;
  return {
    self,
    setup,
    spec,
    at,
    clock: at,
    role: spec.isArbiter ? "arbiter" : "secondary",
    term: 0,
    vote: { term: 0, for: self },
    log: emptyLog(1 as Lsn),
    terms: [],
    last: beginning,
    applied: beginning,
    committed: beginning,
    documents: new Map(),
    journal: {
      asked: 0,
      has: beginning,
      isBusy: false,
      isWanted: false,
      isTimed: false,
      sinceCheckpoint: 0,
    },
    peers: new Map(),
    primary: undefined,
    primaryAt: at,
    source: undefined,
    heardSourceAt: at,
    askedAgainAt: 0 as LocalTime,
    tailers: new Map(),
    leading: undefined,
    standing: undefined,
    isApplying: false,
    isWatching: false,
    takeover: undefined,
    quietUntil: 0 as LocalTime,
    rollbacks: [],
    parked: [],
    turns: emptyWindow(),
    ...(setup.cluster === undefined
      ? {}
      : { cluster: { map: undefined, readAt: beginning, kept: [] } }),
  };
}

function heartbeat(state: MemberState, effects: MongoEffects): void {
  const { heartbeatEvery } = state.setup.config;
  sendHeartbeats(state, effects);
  effects.setTimer("heartbeats", heartbeatEvery, heartbeatEvery);
}

function onPersisted(state: MemberState, record: MongoRecord, effects: MongoEffects): void {
  switch (record.kind) {
    case "voted":
      return onVoted(state, record, effects);
    case "entries":
      noteJournaled(state, record.entries, effects);
      if (state.leading === undefined) report(state, effects);
      else advance(state, effects);
      return;
    case "undone":
      onUndone(state, record);
      return follow(state, effects);
    case "checkpoint":
      noteCheckpointed(state, record.entries);
      onCheckpointed(state);
      if (state.leading === undefined) report(state, effects);
      else advance(state, effects);
      return follow(state, effects);
  }
}
