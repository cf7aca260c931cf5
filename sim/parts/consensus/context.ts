/**
 * The interface between consensus and the protocol that uses it to replicate a store. Functions
 * that need only the log or the votes take a member's state. Functions that can reach the store
 * take the whole context.
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Ballot } from "../replication/ballot.ts";
import type { Lsn } from "../replication/replicated-log.ts";
import type { Entry } from "./entry.ts";
import type { GroupEffects } from "./messages.ts";
import type { MemberState } from "./state.ts";

/** The context of one event at one member: its state, its local time and its effects. */
export interface Context<Record extends Entry> {
  readonly state: MemberState<Record>;
  readonly at: LocalTime;
  readonly effects: GroupEffects<Record>;
  readonly protocol: Protocol<Record>;
}

export interface Protocol<Record extends Entry> {
  readonly store: Store<Record>;
  /** Omitted if only the store consumes the log. */
  readonly readers?: LogReaders<Record>;
  /** If omitted, every group sends its own heartbeats and renews its own leases. */
  readonly delegation?: LeaseDelegation<Record>;
}

/**
 * The replicated state machine. Its members are declared as methods so that a protocol can narrow
 * the state and effect types. They are always called with the values from that protocol's context.
 */
export interface Store<Record extends Entry> {
  /** Creates the no-op record that a new leader logs first. Its key is empty. */
  firstRecord(lsn: Lsn, ballot: Ballot): Record;
  /**
   * Returns the records that must follow the last record that a new leader inherited. Omitted if
   * every record is self-contained.
   */
  unfinished?(state: MemberState<Record>, last: Record | undefined): readonly Record[];
  /** Applies a committed record. `state.committed` is its position. */
  apply(state: MemberState<Record>, record: Record, effects: GroupEffects<Record>): void;
  /** Returns true for a record that followers must apply without `applyDelay`. */
  isUrgent?(record: Record): boolean;
  /** On the leader, responds to the requests whose records have been committed and applied. */
  answer(state: MemberState<Record>, effects: GroupEffects<Record>): void;
  /** If omitted, the log is never truncated, so followers can always catch up from it. */
  readonly snapshots?: Snapshots<Record>;
  onServing?(state: MemberState<Record>, at: LocalTime, effects: GroupEffects<Record>): void;
  /** Called when this member stops leading. Its uncommitted records may or may not survive. */
  onSteppedDown?(state: MemberState<Record>, effects: GroupEffects<Record>): void;
}

/** Snapshots of the store, which replace the log records that produced it. */
interface Snapshots<Record extends Entry> {
  /**
   * Called after the commit position advances from `before`. It may write a checkpoint and truncate
   * the log.
   */
  checkpointIfDue(
    state: MemberState<Record>,
    before: Lsn,
    at: LocalTime,
    effects: GroupEffects<Record>,
  ): void;
  /**
   * Sends a snapshot to a follower that needs records that have been trimmed from the log, or to a
   * recovering member. The snapshot must carry that member's `nonce`.
   */
  sendCopy(
    state: MemberState<Record>,
    to: Address,
    effects: GroupEffects<Record>,
    nonce?: number,
  ): void;
}

/** Consumers of the log other than the store: indexes, streams and replicas in other Regions. */
export interface LogReaders<Record extends Entry> {
  /** Called on the leader after more records have been committed and applied. */
  onCommitted(state: MemberState<Record>, at: LocalTime, effects: GroupEffects<Record>): void;
}

/** Lets a machine renew leases and send heartbeats for all of its groups at once. */
export interface LeaseDelegation<Record extends Entry> {
  /** Returns true if this leader may delegate lease renewal to the machines. */
  mayDelegate(state: MemberState<Record>): boolean;
  /**
   * On the leader, records that a follower delegated to its machine in response to the heartbeat
   * sent at time `sent`.
   */
  noteCovered(
    state: MemberState<Record>,
    by: Address,
    effects: GroupEffects<Record>,
    sent?: LocalTime,
  ): void;
  /** On the leader, returns true if the follower needs no heartbeat. */
  isQuiet(state: MemberState<Record>, peer: Address): boolean;
  /**
   * On a follower, delegates lease renewal and failure detection for this leader to the follower's
   * machine.
   */
  leave(
    state: MemberState<Record>,
    leader: Address,
    ballot: Ballot,
    effects: GroupEffects<Record>,
  ): void;
  /** On a follower, ends the delegation and resumes lease renewal and failure detection. */
  takeBack(state: MemberState<Record>, at: LocalTime, effects: GroupEffects<Record>): void;
}
