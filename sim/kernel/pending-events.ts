import { EventQueue } from "./event-queue.ts";

/** The kinds of pending events. They are numbers because they are stored in a typed array. */
export const eventKinds = {
  message: 1,
  /** A message whose processor service time has elapsed. */
  served: 2,
  timer: 3,
  flushed: 4,
  fetched: 5,
  start: 6,
  faultBegins: 7,
  faultEnds: 8,
  /** The first start of a hosted role. */
  hosted: 9,
  /** The end of a machine's orderly shutdown. */
  stop: 10,
  /** A connection's retransmission timer. */
  retransmit: 11,
  /** A supervisor starts a killed process again. */
  respawn: 12,
} as const;

/** Message flags. */
export const duplicateFlag = 1;
export const unorderedFlag = 2;
/** The message is the notice of a broken connection. `what` is the reason, and `value` its number. */
export const noticeFlag = 4;
/** The datagram is still in the network, so a restart of its receiver does not lose it. */
export const acrossRestartsFlag = 8;

/**
 * The event queue and the details of each event, stored in arrays indexed by slot. Pending events
 * are not objects, so millions of them add no garbage collection load.
 */
export class PendingEvents {
  readonly queue = new EventQueue();
  /** A value of `eventKinds`. */
  kind = new Uint8Array(64);
  flags = new Uint8Array(64);
  /** The index of the link (for messages), role instance, machine (for starts and stops) or fault. */
  target = new Int32Array(64);
  /**
   * The instance's epoch when the event was scheduled. A crash, restart or unhost changes the epoch
   * and invalidates the event.
   */
  epoch = new Int32Array(64);
  /** The number of the event that caused this one. */
  cause = new Uint32Array(64);
  /**
   * For a message, the send time. For a timer, the deadline on the machine's monotonic clock. For a
   * fetch, the ticket.
   */
  value = new Float64Array(64);
  /**
   * For a served message, the machine's total paused time when the processor admitted the message.
   */
  stalled = new Float64Array(64);
  /** The message, or the timer's name. */
  what: unknown[] = new Array<unknown>(64).fill(undefined);

  /**
   * Queues an event and returns its slot. The caller fills in the arrays that this kind of event
   * needs.
   */
  add(time: number, kind: number, targetIndex: number, cause: number): number {
    const slot = this.queue.push(time);
    if (slot >= this.kind.length) this.grow();
    this.kind[slot] = kind;
    this.flags[slot] = 0;
    this.target[slot] = targetIndex;
    this.cause[slot] = cause;
    return slot;
  }

  /** A notice does not count as a message. */
  isMessage(slot: number): boolean {
    const kind = this.kind[slot];
    const isSent = kind === eventKinds.message || kind === eventKinds.served;
    return isSent && this.flags[slot] !== noticeFlag;
  }

  release(slot: number): void {
    this.what[slot] = undefined;
    this.queue.release(slot);
  }

  private grow(): void {
    const length = this.kind.length * 2;
    const { kind, flags, target: targetIndices, epoch, cause, value, stalled } = this;
    (this.kind = new Uint8Array(length)).set(kind);
    (this.flags = new Uint8Array(length)).set(flags);
    (this.target = new Int32Array(length)).set(targetIndices);
    (this.epoch = new Int32Array(length)).set(epoch);
    (this.cause = new Uint32Array(length)).set(cause);
    (this.value = new Float64Array(length)).set(value);
    (this.stalled = new Float64Array(length)).set(stalled);
    while (this.what.length < length) this.what.push(undefined);
  }
}
