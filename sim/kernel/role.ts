/**
 * The interface between protocol code and the simulator.
 *
 * A protocol is a set of roles. A role is an actor: a pair of functions over private state that
 * receive events and request effects. A role accesses the clock, network, disk and randomness only
 * through these types, so the same code can run in fast mode, run in check mode
 * (`check-mode/checked.ts`), be replayed and be searched.
 *
 * `fetch` exists because a lease could never expire during a read if reads took no time. `note`
 * exists so that clients can report their requests and responses, and observers need not
 * reconstruct histories from messages.
 */

import type { Duration, LocalTime } from "./time.ts";

/** The destination of a message: one role on a machine. A machine can run several roles. */
export type Address = string & { readonly brand: "Address" };

/** Every message has a `kind`, which traces and switch statements use to distinguish messages. */
export interface AnyMessage {
  readonly kind: string;
  /**
   * The size of the items in the message. It counts as traffic on every hop for which `send` gets
   * no size, but takes no transfer time.
   */
  readonly payloadBytes?: number | undefined;
}

/**
 * An input to a role. `at` is the time on the machine's clock, not simulation time. The event
 * object is valid only during the call, so copy the fields you need instead of keeping it.
 */
export type Event<Message, DiskRecord> = { readonly at: LocalTime } & (
  | { readonly kind: "message"; readonly from: Address; readonly message: Message }
  | { readonly kind: "timer"; readonly timer: string }
  | { readonly kind: "persisted"; readonly record: DiskRecord }
  | { readonly kind: "fetched"; readonly ticket: number }
);

/**
 * Why a connection ended. After "reset" and "timeout", some of the latest messages to the peer may
 * be lost. After "refused", none has arrived since the previous connection ended.
 */
export type DisconnectReason = "reset" | "refused" | "timeout";

/** The end of a connection. The next message to the peer opens a new one. */
export interface Disconnect {
  readonly kind: "disconnect";
  readonly at: LocalTime;
  readonly peer: Address;
  readonly reason: DisconnectReason;
  /** Set if only the connection for this message has failed to open (`Role.connectTimeout`). */
  readonly unsent?: AnyMessage;
}

/** The name of the timer event that asks a role to shut down, like SIGTERM. */
export const shutdownSignal = "shutdown";

/** The name of the timer event with which an operator asks a leader to hand over. */
export const stepDownSignal = "step-down-request";

/**
 * An action that a role requests. Effects are plain data, which tests can compare and the kernel
 * interprets.
 */
export type Effect<Message, DiskRecord> =
  | {
      readonly kind: "send";
      readonly to: Address;
      readonly message: Message;
      readonly bytes: number;
    }
  | { readonly kind: "persist"; readonly record: DiskRecord; readonly bytes: number }
  | { readonly kind: "checkpoint"; readonly record: DiskRecord; readonly bytes: number }
  | { readonly kind: "fetch"; readonly ticket: number }
  | {
      readonly kind: "set-timer";
      readonly timer: string;
      readonly min: Duration;
      readonly max: Duration;
    }
  | { readonly kind: "cancel-timer"; readonly timer: string }
  | { readonly kind: "disconnect"; readonly peer: Address }
  | { readonly kind: "mark"; readonly name: string }
  | { readonly kind: "note"; readonly fact: AnyMessage }
  | ({ readonly kind: "host" } & Required<HostedRole>)
  | { readonly kind: "unhost"; readonly address: Address };

/** Describes a role that another role creates on its own machine. */
export interface HostedRole {
  readonly address: Address;
  /** The name of a role listed in `SimulationOptions.hostable`. */
  readonly role: string;
  /**
   * The role's configuration, as in a placement. It must be plain data and must not be modified
   * afterward.
   */
  readonly setup: object;
  /** Durable records that are on the role's disk before its first start. Defaults to none. */
  readonly disk?: readonly unknown[];
}

/** The actions that a handler can request. The kernel applies them after the handler returns. */
export interface Effects<Message, DiskRecord> {
  /**
   * Sends a message. `bytes` is its size on the wire, which determines the transfer time at the
   * link's bandwidth.
   */
  send(to: Address, message: Message, bytes?: number): void;
  /**
   * Closes the connection to a peer, which is notified. Messages that wait for a retransmission and
   * messages from the peer that have not arrived are lost. It has no effect on datagrams.
   */
  disconnect(peer: Address): void;
  /**
   * Appends a record to this role's on-disk log and flushes it. A `persisted` event reports
   * completion, unless the machine crashes first. A role's writes complete in the order requested.
   */
  persist(record: DiskRecord, bytes?: number): void;
  /**
   * Like `persist`, but once the record is durable it replaces all earlier records. Use it to
   * truncate the log after a snapshot.
   */
  checkpoint(record: DiskRecord, bytes?: number): void;
  /** Reads a page from disk. A `fetched` event with the same ticket reports completion. */
  fetch(ticket: number): void;
  /**
   * Sets a timer with a delay that the kernel draws at random from [min, max]. An existing timer
   * with the same name is replaced and does not fire.
   */
  setTimer(timer: string, min: Duration, max: Duration): void;
  cancelTimer(timer: string): void;
  /** Returns a random integer in [0, count) from this role's random stream. */
  pick(count: number): number;
  /** Returns the machine's monotonic clock in µs, which drifts but never jumps. */
  monotonicTime?(): number;
  /**
   * Records a coverage mark in the trace, so that a test can require that this line was reached.
   */
  mark(name: string): void;
  /** Reports a plain-data fact to observers, such as a history entry. */
  note(fact: AnyMessage): void;
  /**
   * Creates a role on the caller's machine. The new role starts at the same instant, in its own
   * event, after this handler's effects, and receives messages sent after this call. It then
   * behaves like any other role: its setup and disk survive crashes, and a wipe erases its disk.
   * Hosting the same role type at the same address on the same machine again is a no-op, so a log
   * can be replayed safely. Throws InvariantViolation if the role type is not hostable or another
   * role has the address.
   */
  host(hosting: HostedRole): void;
  /**
   * Permanently removes a role from the caller's machine. Its state, timers, disk and pending I/O
   * are discarded, undelivered messages to it are dropped, and its address becomes free. A role
   * that unhosts itself is removed after the handler's other effects. Throws InvariantViolation if
   * this machine has no role at the address.
   */
  unhost(address: Address): void;
}

/** The disk contents that a role recovers when it starts. */
export interface RecoveredDisk<DiskRecord> {
  /** The intact records, oldest first. A checkpoint, if any, is the first record. */
  readonly records: readonly DiskRecord[];
  /**
   * A record that a power failure left partially written, with a bad checksum. Correct code ignores
   * it.
   */
  readonly torn: DiskRecord | undefined;
  /**
   * False only on the role's first start, and only if the machine has not crashed since the run
   * began or the role was hosted. This distinguishes a disk that was always empty from one that may
   * have lost data.
   */
  readonly restarted: boolean;
  /**
   * True if only the process has stopped since the role's previous start, so that writes to the
   * page cache have survived. A protocol needs this only if it models a page cache of its own.
   */
  readonly keptPageCache?: true;
  /** With `keptPageCache`, the time on the machine's clock at which the process stopped. */
  readonly killedAt?: LocalTime;
  /**
   * With random timer phases, on the first start: how long the process has already been running.
   * A periodic task is `uptime % period` into its first period.
   */
  readonly uptime?: Duration;
}

/**
 * An actor that implements part of a protocol. `handle` may modify `state` and call `effects`, and
 * must have no other side effects: the same state and event must always produce the same new state
 * and effects. State is plain data (objects, arrays, Map, Set). Messages and records are plain data
 * and are immutable once sent or persisted.
 */
export interface Role<State, Message extends AnyMessage, DiskRecord, Setup> {
  readonly name: string;
  /** The timers whose first period the kernel shortens according to `Survived.uptime`. */
  readonly periodicTimers?: readonly string[];
  /**
   * Marks a role whose state is not plain data and cannot be copied, such as a `program()`. Returns
   * the state for checks that read it after every step, or undefined while the role is starting.
   */
  readOpaqueState?(state: State): State | undefined;
  /**
   * Called on both the first start and restarts; `disk.restarted` distinguishes them. `setup` is
   * the equivalent of a configuration file and survives crashes and wipes.
   */
  start(
    self: Address,
    setup: Setup,
    disk: RecoveredDisk<DiskRecord>,
    at: LocalTime,
    effects: Effects<Message, DiskRecord>,
  ): State;
  handle(
    state: State,
    event: Event<Message, DiskRecord>,
    effects: Effects<Message, DiskRecord>,
  ): void;
  /** Called when a connection ends, unless this role closed it. Never called for datagrams. */
  onDisconnect?(state: State, event: Disconnect, effects: Effects<Message, DiskRecord>): void;
  /** Returns how long this role's connections retransmit without progress before they fail. */
  connectionTimeout?(setup: Setup): Duration;
  /**
   * Returns a time limit if a role with a pool has to open a connection for this message. Unless the
   * peer's operating system is reached by then, the message is discarded and the role is notified.
   */
  connectTimeout?(state: State, sent: AnyMessage): Duration | undefined;
  /**
   * Marks a role that has a pool of connections to each peer. Its new messages, and the responses
   * to it, do not wait for the backoff of a stalled connection. A function selects messages.
   */
  readonly poolsConnections?: true | ((setup: Setup, self: Address, sent: AnyMessage) => boolean);
  /**
   * Selects the messages that a role with a pool streams to a peer on a dedicated connection, which
   * has its own backoff. A message that opens a stream closes the previous one to that peer.
   */
  getStreamStep?(message: Message): "open" | "continue" | undefined;
  /**
   * Marks roles that each open their own connection to the other, and only send on it. Their responses
   * carry no TCP acknowledgments, so packet loss slows them more.
   */
  readonly hasOneWayConnections?: true;
  /**
   * Marks a role that only opens connections. A server that responds to it directly is a shortcut
   * for the path of the request, so that connection is not half-open after the role restarts.
   */
  readonly receivesDirectResponses?: true;
  /**
   * Messages between two instances of this role bypass the network, so they take no time and no
   * fault affects them. They coordinate a workload, and are not part of a protocol.
   */
  readonly hasSideChannel?: true;
  /**
   * Returns the time after which a supervisor restarts the process if it is killed at `at`. By
   * default, the process stays down until the fault ends.
   */
  respawnTime?(setup: Setup, state: State, at: LocalTime): Duration | undefined;
  /** Returns the processor time needed to handle this message. Defaults to zero. */
  serviceTime?(message: Message, setup: Setup): Duration;
  /**
   * Returns the time that an orderly shutdown takes. When its machine is restarted, the role gets
   * the timer event `shutdownSignal` and runs for this long. By default, it stops without notice.
   */
  shutdownTime?(setup: Setup, state: State): Duration;
  /** Returns true if the role handles the timer event `stepDownSignal`. Defaults to false. */
  acceptsStepDown?(setup: Setup): boolean;
  /**
   * Formats a message or record for traces, using the paper's terms. By default, its fields are
   * listed in order.
   */
  describe?(message: Message | DiskRecord): string;
}

/** Any input that the kernel dispatches to a running role. */
export type AnyEvent = Event<AnyMessage, unknown> | Disconnect;

/** A role of any type, for lists that mix role types. */
// biome-ignore lint/suspicious/noExplicitAny: a list of roles forgets their types; `instancesOf(role)` gives them back.
export type AnyRole = Role<any, any, any, any>;
