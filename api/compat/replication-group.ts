/** Adapters for the released consensus handlers, which took the state first and the time and effects last. */

import type { Address } from "../../sim/kernel/role.ts";
import type { LocalTime } from "../../sim/kernel/time.ts";
import { type Ballot, noBallot } from "../../sim/parts/ballot.ts";
import * as committing from "../../sim/parts/consensus/commit.ts";
import type { Context } from "../../sim/parts/consensus/context.ts";
import * as detection from "../../sim/parts/consensus/detection.ts";
import * as election from "../../sim/parts/consensus/election.ts";
import * as follower from "../../sim/parts/consensus/follower.ts";
import * as handOver from "../../sim/parts/consensus/hand-over.ts";
import * as lease from "../../sim/parts/consensus/lease.ts";
import type {
  Append as AnyAppend,
  Promised as AnyPromised,
  AskCopy,
  CommitNotice,
} from "../../sim/parts/consensus/messages.ts";
import * as recovery from "../../sim/parts/consensus/recovery.ts";
import * as replies from "../../sim/parts/consensus/replies.ts";
import * as sending from "../../sim/parts/consensus/sending.ts";
import type { Candidacy as AnyCandidacy } from "../../sim/parts/consensus/state.ts";
import * as stepping from "../../sim/parts/consensus/step-down.ts";
import { takeOver as takesOver } from "../../sim/parts/consensus/taking-over.ts";
import type { Lsn } from "../../sim/parts/replicated-log.ts";
import type { LogRecord } from "../../sim/systems/dynamodb/messages/records.ts";
import type { ReplicaEffects } from "../../sim/systems/dynamodb/messages.ts";
import { inGroup } from "../../sim/systems/dynamodb/replication-group/group.ts";
import {
  isLeading,
  type ReplicaState,
} from "../../sim/systems/dynamodb/replication-group/state.ts";

export type Append = AnyAppend<LogRecord>;
export type Promised = AnyPromised<LogRecord>;
export type Candidacy = AnyCandidacy<LogRecord>;

type Before<Rest extends unknown[]> = (
  state: ReplicaState,
  ...rest: [...Rest, at: LocalTime, effects: ReplicaEffects]
) => void;

/** With the state first, and the time and the effects last. */
const asBefore =
  <Rest extends unknown[]>(
    handler: (context: Context<LogRecord>, ...rest: Rest) => void,
  ): Before<Rest> =>
  (state, ...rest) => {
    const [at, effects] = rest.slice(-2) as [LocalTime, ReplicaEffects];
    handler(inGroup(state, at, effects), ...(rest.slice(0, -2) as Rest));
  };

export const onAppend = asBefore(follower.onAppend<LogRecord>);
export const onHeartbeat = asBefore(follower.onHeartbeat<LogRecord>);
export const promise = asBefore(follower.promise<LogRecord>);
export const commit = asBefore(committing.commit<LogRecord>);
export const sendCommitNotice = asBefore(committing.sendCommitNotice<LogRecord>);
export const onAskLeaderHealth = asBefore(detection.onAskLeaderHealth<LogRecord>);
export const onAskTimeout = asBefore(detection.onAskTimeout<LogRecord>);
export const onDetect = asBefore(detection.onDetect<LogRecord>);
export const onElectionTimeout = asBefore(detection.onElectionTimeout<LogRecord>);
export const onLeaderHealth = asBefore(detection.onLeaderHealth<LogRecord>);
export const canvass = asBefore(election.canvass<LogRecord>);
export const onHandOver = asBefore(election.onHandOver<LogRecord>);
export const onOutdated = asBefore(election.onOutdated<LogRecord>);
export const onPrepare = asBefore(election.onPrepare<LogRecord>);
export const onPromised = asBefore(election.onPromised<LogRecord>);
export const sendPromise = asBefore(election.sendPromise<LogRecord>);
export const beginHandOver = asBefore(handOver.beginHandOver<LogRecord>);
export const handOverIfReady = asBefore(handOver.handOverIfReady<LogRecord>);
export const sendHeartbeats = asBefore(lease.sendHeartbeats<LogRecord>);
export const tryToServe = asBefore(lease.tryToServe<LogRecord>);
export const onAppendAck = asBefore(replies.onAppendAck<LogRecord>);
export const onAppendRefused = asBefore(replies.onAppendRefused<LogRecord>);
export const onHeartbeatAck = asBefore(replies.onHeartbeatAck<LogRecord>);
export const rewind = asBefore(sending.rewind<LogRecord>);
export const stepDown = asBefore(stepping.stepDown<LogRecord>);
export const takeOver = asBefore(takesOver<LogRecord>);

export const onHeartbeatTimer: Before<[]> = (state, at, effects) => {
  if (isLeading(state)) sendHeartbeats(state, at, effects);
};

export const stand = (
  state: ReplicaState,
  at: LocalTime,
  effects: ReplicaEffects,
  released: Ballot = noBallot,
): void => election.stand(inGroup(state, at, effects), released);

// These did without the time: what they reach asks for it only at a leader that serves.
export const onCommitNotice = (
  state: ReplicaState,
  message: CommitNotice,
  effects: ReplicaEffects,
): void => follower.onCommitNotice(inGroup(state, state.heard, effects), message);

export const onAskCopy = (
  state: ReplicaState,
  from: Address,
  message: AskCopy,
  effects: ReplicaEffects,
): void => recovery.onAskCopy(inGroup(state, state.heard, effects), from, message);

export const sendBatch = (state: ReplicaState, peer: Address, effects: ReplicaEffects): void =>
  sending.sendBatch(inGroup(state, state.heard, effects), peer);

export const applyUpTo = (state: ReplicaState, target: Lsn, effects: ReplicaEffects): void =>
  committing.applyUpTo(inGroup(state, state.heard, effects), target);

export const indexOf = ({ roster, self }: ReplicaState): number => roster.indexOf(self);
