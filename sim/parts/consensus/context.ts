/**
 * What consensus asks of the protocol that replicates a store by it. Functions that only look at the
 * log or the votes take a member's state; those that may reach the store take the whole context.
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Ballot } from "../ballot.ts";
import type { Lsn } from "../replicated-log.ts";
import type { Entry } from "./entry.ts";
import type { GroupEffects } from "./messages.ts";
import type { MemberState } from "./state.ts";

/** One event at one member: its state, the time on its clock, and where its effects go. */
export interface Context<Record extends Entry> {
  readonly state: MemberState<Record>;
  readonly at: LocalTime;
  readonly effects: GroupEffects<Record>;
  readonly protocol: Protocol<Record>;
}

export interface Protocol<Record extends Entry> {
  readonly store: Store<Record>;
  /** Absent: nobody reads the log but the store. */
  readonly readers?: LogReaders<Record>;
  /** Absent: every group sends its own heartbeats, and asks for its own leases. */
  readonly delegation?: LeaseDelegation<Record>;
}

/**
 * What is replicated. Methods, so that a protocol can name its own state and effects in them: they are
 * always called with those that its context holds.
 */
export interface Store<Record extends Entry> {
  /** What a new leader logs first. Its key is empty, and it changes nothing. */
  firstRecord(lsn: Lsn, ballot: Ballot): Record;
  /** What must follow the last record that a new leader inherited. Absent: every record is whole. */
  unfinished?(state: MemberState<Record>, last: Record | undefined): readonly Record[];
  /** The record is committed: `state.committed` is its position. */
  apply(state: MemberState<Record>, record: Record, effects: GroupEffects<Record>): void;
  /** As leader: answers those whose records are committed and applied. */
  answer(state: MemberState<Record>, effects: GroupEffects<Record>): void;
  /** Absent: the log is never cut, so whoever lacks something finds it there. */
  readonly snapshots?: Snapshots<Record>;
  /** This member begins to serve. */
  onServing?(state: MemberState<Record>, at: LocalTime, effects: GroupEffects<Record>): void;
  /** It leads no more: nobody knows what becomes of records that are not yet committed. */
  onSteppedDown?(state: MemberState<Record>, effects: GroupEffects<Record>): void;
}

/** The store as a whole, in place of the log that made it. */
export interface Snapshots<Record extends Entry> {
  /** More than `before` is committed: may write a checkpoint, and cut the log below it. */
  checkpointIfDue(
    state: MemberState<Record>,
    before: Lsn,
    at: LocalTime,
    effects: GroupEffects<Record>,
  ): void;
  /** Sends a follower all of it: the log does not reach back to what that one lacks. */
  sendCopy(state: MemberState<Record>, to: Address, effects: GroupEffects<Record>): void;
}

/** Whatever follows the log behind the store: indexes, streams, replicas in other Regions. */
export interface LogReaders<Record extends Entry> {
  /** As leader: more of the log is committed and applied. */
  onCommitted(state: MemberState<Record>, at: LocalTime, effects: GroupEffects<Record>): void;
}

/** Machines that carry many groups renew leases, and show signs of life, for all of them at once. */
export interface LeaseDelegation<Record extends Entry> {
  /** Whether this leader may leave its lease to the machines. */
  mayDelegate(state: MemberState<Record>): boolean;
  /** As leader: the follower delegated to its machine, in response to the heartbeat from time `sent`. */
  noteCovered(
    state: MemberState<Record>,
    by: Address,
    effects: GroupEffects<Record>,
    sent?: LocalTime,
  ): void;
  /** As leader: whether the follower needs no heartbeat. */
  isQuiet(state: MemberState<Record>, peer: Address): boolean;
  /** As follower: leaves the lease and the liveness of this leader to its machine. */
  leave(
    state: MemberState<Record>,
    leader: Address,
    ballot: Ballot,
    effects: GroupEffects<Record>,
  ): void;
  /** As follower: sees to both itself again. */
  takeBack(state: MemberState<Record>, at: LocalTime, effects: GroupEffects<Record>): void;
}
