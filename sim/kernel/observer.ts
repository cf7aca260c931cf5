/**
 * The observer interface. Observers can read all simulation state but cannot change it, so a run is
 * identical with or without them.
 */

import type { Fault } from "./fault.ts";
import type { Address, AnyMessage, AnyRole, Disconnect, Effect, Event, Role } from "./role.ts";
import type { Subscription } from "./subscription.ts";
import type { LocalTime, SimTime } from "./time.ts";

/**
 * A read-only view of one running role. After the role is unhosted, a retained view stays down
 * permanently, even if another role is hosted at the same address.
 */
export interface RoleView<State, DiskRecord> {
  readonly address: Address;
  readonly machine: string;
  readonly zone: string;
  readonly state: Readonly<State>;
  /** The records that are guaranteed to survive a crash at this moment, oldest first. */
  readonly disk: readonly DiskRecord[];
  /** The current reading of the machine's clock. */
  readonly clock: LocalTime;
  /**
   * Returns the earliest time from now on at which `clock` reaches `reading`, unless a fault changes
   * the clock first.
   */
  whenClockReads?(reading: LocalTime): SimTime;
  /** A role on a paused machine counts as up, because its clock is running and it will resume. */
  readonly up: boolean;
  /** The number of times this role has started; 1 after the first start. */
  readonly starts: number;
  /** When the process last stopped, on its own clock, if the machine has kept its page cache since. */
  readonly killedAt?: LocalTime | undefined;
}

/**
 * Message counts since the start of the run. Every sent or duplicated message is delivered, dropped
 * or in flight.
 */
export interface Traffic {
  readonly sent: number;
  /** The total size of the sent messages, as their senders declared it. */
  readonly bytes?: number;
  /** The number of duplicates that the network created. */
  readonly copied: number;
  readonly delivered: number;
  readonly dropped: number;
  /** Counted directly from the event queue, not derived from the other four counts. */
  readonly inFlight: number;
}

/** The use of a machine's CPU or disk bandwidth since the start of the run. Times are in µs. */
export interface QueueLoad {
  readonly machine: string;
  readonly resource: "CPU" | "disk";
  /** The work that has arrived, per core. */
  readonly work: number;
  /** The longest time from the arrival of work to its completion. */
  readonly maxBacklog: number;
  readonly saturatedFrom: number | undefined;
  /** When the last work that found the queue saturated completes, or -Infinity. */
  readonly saturatedUntil: number;
}

/** A period in which a role had records that its disk had reported as flushed, but not stored. */
export interface FalseFlush {
  readonly address: Address;
  readonly machine: string;
  readonly from: SimTime;
  /** Absent while the records are still at risk. */
  readonly until?: SimTime | undefined;
  /** True if a crash ended the period, and so lost the records. */
  readonly isLost: boolean;
}

export interface World {
  readonly now: SimTime;
  /**
   * Returns all running instances of `role` in placement order, followed by lazy and hosted
   * instances in the order in which their addresses were first used. The result is valid until the
   * next event.
   */
  instancesOf<S, M extends AnyMessage, R, Setup>(
    role: Role<S, M, R, Setup>,
  ): readonly RoleView<S, R>[];
  /**
   * Returns the role at this address if it is running, that is, it has started and its machine has
   * not crashed since.
   */
  at(address: Address): RoleView<unknown, unknown> | undefined;
  /** Like `at(address)`, but only if the instance is of type `role`. */
  at<S, M extends AnyMessage, R, Setup>(
    address: Address,
    role: Role<S, M, R, Setup>,
  ): RoleView<S, R> | undefined;
  traffic(): Traffic;
  /** Lists the queues of all machines, always in the same order. */
  queues?(): readonly QueueLoad[];
  /** Lists the periods that have begun so far, oldest first. */
  falseFlushes?(): readonly FalseFlush[];
}

/**
 * The role that handled an event, the event, and the resulting effects. Valid only during the
 * observer call.
 */
export interface RoleStep<State, Message, DiskRecord> {
  /** The role that handled the event. */
  readonly actor: RoleView<State, DiskRecord>;
  /** Undefined for a start or restart. */
  readonly event: Event<Message, DiskRecord> | Disconnect | undefined;
  readonly effects: readonly Effect<Message, DiskRecord>[];
}

/** One handled event. */
export interface Step {
  /** The role that handled the event. The view is the same object for the lifetime of the role. */
  readonly actor: RoleView<unknown, unknown>;
  /** The event number, as in the trace. */
  readonly number: number;
  /** Returns the typed details of this step if it was taken by an instance of `role`. */
  by<S, M extends AnyMessage, R, Setup>(role: Role<S, M, R, Setup>): RoleStep<S, M, R> | undefined;
}

/** The outcome of one message. A duplicated message produces several records. */
export interface MessageRecord {
  readonly sentAt: SimTime;
  /** The time at which the message was handled or dropped. */
  readonly now: SimTime;
  readonly from: Address;
  readonly to: Address;
  readonly message: AnyMessage;
  readonly fate: "delivered" | "dropped" | "copy";
  /** The number of the event that handled the message, or undefined if it was dropped. */
  readonly event: number | undefined;
  /** For a dropped message, the number of the event that sent it. */
  readonly cause?: number;
  /** The fault that dropped the message, or that held it for most of its time in transit. */
  readonly fault?: Fault | undefined;
}

export type MachineChange = "crash" | "restart" | "pause" | "resume" | "wipe";

/** Optional properties of a status or commit reader that limit the steps after which it is called. */
export type StepSelection = Pick<Observer, "watches" | "subscriptions">;

/** Callbacks that are invoked during a run. Their arguments are valid only during the call. */
export interface Observer {
  /** The roles whose steps `onStep` needs. The kernel skips all others. Defaults to all. */
  readonly watches?: readonly AnyRole[];
  /** The steps that `onStep` needs, at most one entry per role. Other roles deliver all steps. */
  readonly subscriptions?: readonly Subscription[];
  /** Called after a role starts or handles an event. */
  onStep?(step: Step, world: World): void;
  /** Called when a role reports a fact with `effects.note`. */
  onNote?(from: Address, fact: AnyMessage, now: SimTime): void;
  onMark?(from: Address, name: string, now: SimTime): void;
  onMessage?(record: MessageRecord): void;
  onFault?(fault: Fault, phase: "begin" | "end", now: SimTime): void;
  onMachine?(machine: string, change: MachineChange, now: SimTime): void;
}
