import type { DeliveryVerdict, Fault } from "../fault.ts";
import type { AnyMessage, DisconnectReason } from "../role.ts";
import type { Link } from "./link.ts";
import type { PacketFlow } from "./packet-flow.ts";

/** The operations that connections need from the network below them. */
export interface Wire {
  /** Returns the active faults' decision about one packet. It is valid until the next call. */
  applyFaults(link: Link, message?: string, kinds?: readonly string[]): DeliveryVerdict;
  findReverseLink(link: Link): Link;
  /** Schedules a message's arrival and returns the event's slot. */
  queue(link: Link, arrival: number, message: unknown, flags: number): number;
  dropSegment(link: Link, segment: Segment): void;
  recordHold(slot: number, fault: Fault | undefined, length: number): void;
}

/** A message that a socket has accepted but that is not yet on its way to the receiving role. */
export interface Segment {
  readonly message: AnyMessage;
  readonly bytes: number;
  /** Set if the segment stands for a packet, which can hold messages of several kinds. */
  readonly kinds?: readonly string[];
  readonly sentAt: number;
  /** The number of the event that sent the message. */
  readonly cause: number;
  /** The one-way delay without faults. */
  readonly delay: number;
  /** Set once a transmission got through. The segment then only waits for earlier ones. */
  arrival: number | undefined;
}

/** The lost segments of one connection, and its retransmission timer. */
export interface RetransmissionQueue {
  backlog: Segment[];
  timer: number | undefined;
  retransmissions: number;
}

/**
 * One role's end of its connection to another role. The object outlives a broken connection and
 * stands for the next one too.
 *
 * A role learns of a break from a notice (TCP's FIN or RST) on the incoming link. Breaks are
 * numbered from 1, and `lastBreakNoticed <= lastBreakSent <= lastBreak`.
 */
export class Socket {
  /** The outgoing link. */
  readonly link: Link;
  peer!: Socket;
  /** True if a message has been released in either direction since the last break. */
  isEstablished = false;
  /** True if this end only sends direct responses (see `Role.receivesDirectResponses`). */
  isResponsePath = false;
  /** The segments that wait for a retransmission of the first one, in the order sent. */
  backlog: Segment[] = [];
  lastBreak = 0;
  lastBreakSent = 0;
  lastBreakNoticed = 0;
  reason: DisconnectReason = "reset";
  /** True if the operating system has closed the socket and still has to notify the peer. */
  isClosing = false;
  /** The latest delay of a segment. Notices and the retransmission timeout use it. */
  oneWayDelay = 1;
  /** The queue slot of the retransmission timer. */
  timer: number | undefined;
  /** The time at which the connection stopped making progress. */
  stalledSince = 0;
  retransmissions = 0;
  /** The dedicated connection of `Role.getStreamStep`. It breaks together with this one. */
  readonly stream: RetransmissionQueue = { backlog: [], timer: undefined, retransmissions: 0 };
  /** Carries the stream, or the messages that use no pool, while the link loses packets at random. */
  flow: PacketFlow | undefined;

  constructor(link: Link) {
    this.link = link;
  }

  /** True if the connection is broken and the role does not know it yet. */
  get hasUnnoticedBreak(): boolean {
    return this.lastBreakNoticed < this.lastBreak;
  }

  get needsNotice(): boolean {
    return this.lastBreakSent < this.lastBreak;
  }
}

export const poolsConnections = (
  { role: { poolsConnections: pools }, setup, address }: Link["to"],
  { message }: Segment,
) => (typeof pools === "function" ? pools(setup, address, message) : pools);

export function markBroken(
  socket: Socket,
  reason: DisconnectReason,
  fault: Fault | undefined,
): void {
  socket.link.brokenBy = fault;
  socket.lastBreak++;
  socket.reason = reason;
  socket.isEstablished = socket.peer.isEstablished = false;
}
