/** Adapters for the released consensus handlers, which took the state first and the time and effects last. */

import type { Address } from "../../sim/kernel/role.ts";
import type { LocalTime } from "../../sim/kernel/time.ts";
import * as committing from "../../sim/parts/consensus/commit.ts";
import type { Context } from "../../sim/parts/consensus/context.ts";
import * as detection from "../../sim/parts/consensus/detection.ts";
import * as election from "../../sim/parts/consensus/election.ts";
import * as follower from "../../sim/parts/consensus/follower.ts";
import * as handOver from "../../sim/parts/consensus/hand-over.ts";
import * as lease from "../../sim/parts/consensus/lease.ts";
import * as sending from "../../sim/parts/consensus/log-sender.ts";
import type {
  Append as AnyAppend,
  Promised as AnyPromised,
  AskCopy,
  CommitNotice,
} from "../../sim/parts/consensus/messages.ts";
import * as recovery from "../../sim/parts/consensus/recovery.ts";
import * as replies from "../../sim/parts/consensus/replies.ts";
import type { Candidacy as AnyCandidacy } from "../../sim/parts/consensus/state.ts";
import * as stepping from "../../sim/parts/consensus/step-down.ts";
import { takeOver as takeOverGroup } from "../../sim/parts/consensus/takeover.ts";
import { type Ballot, noBallot } from "../../sim/parts/replication/ballot.ts";
import type { Lsn } from "../../sim/parts/replication/replicated-log.ts";
import type { LogRecord } from "../../sim/systems/dynamodb/messages/records.ts";
import type { ReplicaEffects } from "../../sim/systems/dynamodb/messages.ts";
import { createGroupContext } from "../../sim/systems/dynamodb/replication-group/group.ts";
import {
  isLeading,
  type ReplicaState,
} from "../../sim/systems/dynamodb/replication-group/state.ts";

export type Append = AnyAppend<LogRecord>;
export type Promised = AnyPromised<LogRecord>;
export type Candidacy = AnyCandidacy<LogRecord>;

type ReleasedHandler<Rest extends unknown[]> = (
  state: ReplicaState,
  ...rest: [...Rest, at: LocalTime, effects: ReplicaEffects]
) => void;

/**
 * Wraps a handler in the released signature, with the state first and the time and effects last.
 */
const toReleasedHandler =
  <Rest extends unknown[]>(
    handler: (context: Context<LogRecord>, ...rest: Rest) => void,
  ): ReleasedHandler<Rest> =>
  (state, ...rest) => {
    const [at, effects] = rest.slice(-2) as [LocalTime, ReplicaEffects];
    handler(createGroupContext(state, at, effects), ...(rest.slice(0, -2) as Rest));
  };

export const onAppend = toReleasedHandler(follower.onAppend<LogRecord>);
export const onHeartbeat = toReleasedHandler(follower.onHeartbeat<LogRecord>);
export const promise = toReleasedHandler(follower.promiseBallot<LogRecord>);
export const commit = toReleasedHandler(committing.commit<LogRecord>);
export const sendCommitNotice = toReleasedHandler(committing.sendCommitNotice<LogRecord>);
export const onAskLeaderHealth = toReleasedHandler(detection.onAskLeaderHealth<LogRecord>);
export const onAskTimeout = toReleasedHandler(detection.onAskTimeout<LogRecord>);
export const onDetect = toReleasedHandler(detection.onDetect<LogRecord>);
export const onElectionTimeout = toReleasedHandler(detection.onElectionTimeout<LogRecord>);
export const onLeaderHealth = toReleasedHandler(detection.onLeaderHealth<LogRecord>);
export const canvass = toReleasedHandler(election.requestPromises<LogRecord>);
export const onHandOver = toReleasedHandler(election.onHandOver<LogRecord>);
export const onOutdated = toReleasedHandler(election.onOutdated<LogRecord>);
export const onPrepare = toReleasedHandler(election.onPrepare<LogRecord>);
export const onPromised = toReleasedHandler(election.onPromised<LogRecord>);
export const sendPromise = toReleasedHandler(election.sendPromise<LogRecord>);
export const beginHandOver = toReleasedHandler(handOver.beginHandOver<LogRecord>);
export const handOverIfReady = toReleasedHandler(handOver.handOverIfReady<LogRecord>);
export const sendHeartbeats = toReleasedHandler(lease.sendHeartbeats<LogRecord>);
export const tryToServe = toReleasedHandler(lease.tryToServe<LogRecord>);
export const onAppendAck = toReleasedHandler(replies.onAppendAck<LogRecord>);
export const onAppendRefused = toReleasedHandler(replies.onAppendRefused<LogRecord>);
export const onHeartbeatAck = toReleasedHandler(replies.onHeartbeatAck<LogRecord>);
export const rewind = toReleasedHandler(sending.resendFrom<LogRecord>);
export const stepDown = toReleasedHandler(stepping.stepDown<LogRecord>);
export const takeOver = toReleasedHandler(takeOverGroup<LogRecord>);

export const onHeartbeatTimer: ReleasedHandler<[]> = (state, at, effects) => {
  if (isLeading(state)) sendHeartbeats(state, at, effects);
};

export const stand = (
  state: ReplicaState,
  at: LocalTime,
  effects: ReplicaEffects,
  released: Ballot = noBallot,
): void => election.startElection(createGroupContext(state, at, effects), released);

// These released functions had no time parameter, so they pass `state.lastHeardAt`, the time of the last
// message from the leader. The code they call needs the time only on a serving leader.
export const onCommitNotice = (
  state: ReplicaState,
  message: CommitNotice,
  effects: ReplicaEffects,
): void => follower.onCommitNotice(createGroupContext(state, state.lastHeardAt, effects), message);

export const onAskCopy = (
  state: ReplicaState,
  from: Address,
  message: AskCopy,
  effects: ReplicaEffects,
): void => recovery.onAskCopy(createGroupContext(state, state.lastHeardAt, effects), from, message);

export const sendBatch = (state: ReplicaState, peer: Address, effects: ReplicaEffects): void =>
  sending.sendBatch(createGroupContext(state, state.lastHeardAt, effects), peer);

export const applyUpTo = (state: ReplicaState, target: Lsn, effects: ReplicaEffects): void =>
  committing.applyUpTo(createGroupContext(state, state.lastHeardAt, effects), target);

export const indexOf = ({ roster, self }: ReplicaState): number => roster.indexOf(self);
