/**
 * The network model. Each pair of communicating roles has its own link in each direction, with a
 * random delay per message and limited bandwidth. Active faults can filter any message between
 * machines.
 *
 * By default, messages are datagrams. They arrive in the order sent, unless a fault drops,
 * duplicates or reorders them, or the receiver restarts first. `connections.ts` adds TCP on top.
 */

import { InvariantViolation } from "../assert.ts";
import type { DeliveryVerdict, Fault } from "../fault.ts";
import { acrossRestartsFlag, duplicateFlag, eventKinds, unorderedFlag } from "../pending-events.ts";
import type { RandomStream } from "../random/random.ts";
import type { Address, AnyMessage } from "../role.ts";
import type { RoleInstance } from "../role-instance.ts";
import type { RoleRegistry } from "../role-registry.ts";
import type { Run } from "../run.ts";
import type { Duration, SimTime } from "../time.ts";
import type { NetworkSpec } from "../topology.ts";
import { traceCodes } from "../trace/trace.ts";
import type { Connections } from "./connections.ts";
import { isLoopback, Link, LinkDelays } from "./link.ts";
import { LossyConnections } from "./lossy-connections.ts";
import type { Machine } from "./machine.ts";
import type { Segment, Wire } from "./socket.ts";

/** A fault that filters messages, and its random stream. */
export interface FilteringFault {
  readonly fault: Fault;
  readonly random: RandomStream;
  /** The number of messages that the fault has dropped, delayed or duplicated. */
  affected: number;
}

export class Network implements Wire {
  sent = 0;
  bytes = 0;
  /** The number of duplicates that faults have created. */
  copied = 0;
  delivered = 0;
  dropped = 0;
  /**
   * 1 while a lazy role is starting to handle a message that has just arrived, otherwise 0. That
   * message counts as in flight.
   */
  heldCount = 0;
  readonly links: Link[] = [];
  /** The active faults that filter messages, in the order in which they started. */
  filters: FilteringFault[] = [];

  /** Undefined if messages are datagrams. */
  readonly connections: Connections | undefined;

  private readonly run: Run;
  private readonly registry: RoleRegistry;
  /**
   * True if roles can be created and removed, in which case a message to an unused address is not
   * an error.
   */
  private readonly mayMiss: boolean;
  private readonly delays: LinkDelays;
  private readonly bandwidth: number;
  /** By slot, the fault that has held each message in flight the longest. Only observers need it. */
  readonly holds = new Map<number, { fault: Fault; length: number }>();
  /** The faults' decision about the message being sent. The object is reused for every message. */
  private readonly verdict: DeliveryVerdict = {
    drop: false,
    delay: 0 as Duration,
    copies: 0,
    copyDelay: 0 as Duration,
    unordered: false,
    reset: false,
    acrossRestarts: false,
    isLossy: false,
  };

  constructor(run: Run, spec: NetworkSpec, registry: RoleRegistry, mayMiss: boolean) {
    this.run = run;
    this.registry = registry;
    this.mayMiss = mayMiss;
    this.delays = new LinkDelays(spec);
    this.bandwidth = spec.bandwidth ?? 0;
    this.connections = spec.connections && new LossyConnections(run, this, spec.connections);
  }

  send(from: RoleInstance, to: Address, message: AnyMessage, bytes: number): void {
    const link = from.links.get(to) ?? this.connect(from, to);
    this.sent++;
    const size = bytes || (message.payloadBytes ?? 0);
    this.bytes += size;
    const { now, draws } = this.run;
    if (link === undefined || !link.to.present) return this.onUnknownAddress(from, to, message);
    if (link.loopback) {
      this.queue(link, now, message, 0);
      return;
    }
    // The delay is drawn even if a fault drops the message, so that later random values are
    // unaffected.
    let arrival = now + (draws?.messageDelay(link, message) ?? link.delay(link.random));
    if (this.bandwidth > 0 && bytes > 0) arrival += this.transfer(link, bytes);
    if (now === 0 && from.machine.bootsInstantly) arrival = now;
    const hasFilters = this.filters.length > 0;
    if (this.connections !== undefined && (hasFilters || !link.isHealthy))
      return this.connections.send(link, message, arrival - now, size);
    if (hasFilters) return this.sendFiltered(link, arrival, message);
    if (arrival < link.lastArrival) arrival = link.lastArrival;
    link.lastArrival = arrival;
    this.queue(link, arrival, message, 0);
  }

  disconnect(from: RoleInstance, peer: Address): void {
    const socket = from.links.get(peer)?.socket;
    if (socket !== undefined) this.connections!.close(socket, false);
  }

  findReverseLink({ from, to }: Link): Link {
    return to.links.get(from.address) ?? this.connect(to, from.address)!;
  }

  dropSegment({ from, to, blockedBy }: Link, { message, sentAt, cause }: Segment): void {
    this.drop(from, to.address, message, blockedBy, sentAt, cause);
  }

  /** Drops a queued message whose receiver has stopped or whose connection has broken. */
  dropQueued(slot: number): void {
    const { target, what, value, cause } = this.run.pending;
    const { from, to, socket, brokenBy } = this.links[target[slot]!]!;
    const { running, stoppedBy } = to.machine;
    const fault = running && !to.present ? undefined : running && socket ? brokenBy : stoppedBy[0];
    this.holds.delete(slot);
    this.drop(from, to.address, what[slot] as AnyMessage, fault, value[slot], cause[slot]);
  }

  recordHold(slot: number, fault: Fault | undefined, length: number): void {
    if (fault === undefined || this.run.observers.messages.length === 0) return;
    if (length > (this.holds.get(slot)?.length ?? 0)) this.holds.set(slot, { fault, length });
  }

  /** Returns the fault that held an arriving message for most of its time in transit. */
  takeHold(slot: number, transit: number): Fault | undefined {
    const hold = this.holds.get(slot);
    return hold && this.holds.delete(slot) && 2 * hold.length > transit ? hold.fault : undefined;
  }

  private drop(
    from: RoleInstance,
    to: Address,
    message: AnyMessage,
    fault?: Fault,
    sentAt: number = this.run.now,
    cause = this.run.current,
  ): void {
    this.dropped++;
    const { recorder, observers, now } = this.run;
    const label = recorder.labels.of(message.kind);
    recorder.record(now, traceCodes.dropped, this.registry.indexOf(to), from.index, label, cause);
    if (observers.messages.length === 0) return;
    observers.message({
      sentAt: sentAt as SimTime,
      now,
      from: from.address,
      to,
      message,
      fate: "dropped",
      event: undefined,
      cause,
      fault,
    });
  }

  /** Resets processor ordering on the links to a crashed machine, whose queued work is lost. */
  forgetWork(machine: Machine): void {
    for (const link of this.links) if (link.to.machine === machine) link.lastServed = 0;
  }

  /** Transfers the links of the previous role at this address to the new instance. */
  reconnect(instance: RoleInstance): void {
    for (const link of this.links) {
      if (link.to.index !== instance.index) continue;
      link.to = instance;
      link.lastServed = 0;
      this.route(link);
    }
    for (const link of instance.links.values()) {
      link.from = instance;
      this.route(link);
    }
  }

  /** Keeps only the links between these roles, and renumbers them. */
  retain(isKept: (instance: RoleInstance) => boolean): void {
    for (const link of this.links.splice(0)) {
      if (isKept(link.from) && isKept(link.to)) link.index = this.links.push(link) - 1;
      else link.from.links.delete(link.to.address);
    }
  }

  /** Counts the messages that are in transit or waiting for a retransmission or a processor. */
  inFlight(): number {
    const { pending } = this.run;
    let count = this.heldCount;
    const countIfMessage = (slot: number): void => {
      if (pending.isMessage(slot)) count++;
    };
    for (const { socket } of this.links)
      for (const queue of [socket, socket?.stream, socket?.flow])
        count += queue?.backlog.length ?? 0;
    pending.queue.forEach(countIfMessage);
    for (const { held } of this.registry.machines.values())
      for (const { slot } of held) countIfMessage(slot);
    return count;
  }

  /** Returns the time that the message spends queued on the link plus its own transmission time. */
  private transfer(link: Link, bytes: number): number {
    const { now } = this.run;
    link.freeAt = Math.max(now, link.freeAt) + Math.ceil((bytes / this.bandwidth) * 1_000_000);
    return link.freeAt - now;
  }

  /** Sends a datagram after applying the active faults to it. */
  private sendFiltered(link: Link, baseArrival: number, message: AnyMessage): void {
    const verdict = this.applyFaults(link, message.kind);
    if (verdict.drop || verdict.reset)
      return this.drop(link.from, link.to.address, message, link.blockedBy);
    let arrival = baseArrival + verdict.delay;
    if (!verdict.unordered) {
      arrival = Math.max(arrival, link.lastArrival);
      link.lastArrival = arrival;
    }
    const flags = (verdict.unordered ? unorderedFlag : 0) | this.getRestartFlag();
    const heldFor = Math.min(arrival - baseArrival, link.delayedUntil - this.run.now);
    this.recordHold(this.queue(link, arrival, message, flags), link.delayedBy, heldFor);
    for (let copy = 0; copy < verdict.copies; copy++) this.copy(link, arrival, message);
  }

  applyFaults(link: Link, message?: string, kinds?: readonly string[]): DeliveryVerdict {
    const { from, to } = link;
    const { verdict } = this;
    verdict.drop = false;
    verdict.delay = 0 as Duration;
    verdict.copies = 0;
    verdict.copyDelay = 0 as Duration;
    verdict.unordered = false;
    verdict.reset = false;
    verdict.acrossRestarts = false;
    verdict.isLossy = false;
    const sender = from.machine.endpoint;
    const receiver = to.machine.endpoint;
    for (const scheduled of this.filters) {
      const { fault, random } = scheduled;
      const { delay, copies } = verdict;
      const wasDropped: boolean = verdict.drop;
      const wasReset: boolean = verdict.reset === true;
      // A fault is credited with a message even if an earlier one has dropped it too.
      verdict.drop = verdict.reset = false;
      const kind = kinds?.find((each) => each === fault.message) ?? message;
      fault.filter!(sender, receiver, verdict, random, this.run.now, kind);
      // A connection discards duplicates.
      const isCopied = verdict.copies > copies && this.connections === undefined;
      const isChanged = verdict.drop || verdict.reset || verdict.delay > delay || isCopied;
      if (isChanged && to.machine.hasPower) scheduled.affected++;
      if (!wasDropped && (verdict.drop || verdict.reset)) link.blockedBy = fault;
      const delayedUntil = this.run.now + verdict.delay - delay;
      if (verdict.delay > delay && delayedUntil > link.delayedUntil) {
        link.delayedBy = fault;
        link.delayedUntil = delayedUntil;
      }
      verdict.drop ||= wasDropped;
      verdict.reset ||= wasReset;
    }
    link.isLossy = verdict.isLossy;
    return verdict;
  }

  /**
   * Queues a duplicate. It arrives after the original unless reordering is active, and later
   * messages may overtake it.
   */
  private copy(link: Link, originalArrival: number, message: AnyMessage): void {
    const delay = this.run.draws?.duplicateDelay(link) ?? link.delay(link.copies);
    const unorderedArrival = this.run.now + delay + this.verdict.delay + this.verdict.copyDelay!;
    const arrival = this.verdict.unordered
      ? unorderedArrival
      : Math.max(unorderedArrival, originalArrival);
    this.copied++;
    const restartFlag = this.verdict.copyDelay! > 0 ? acrossRestartsFlag : this.getRestartFlag();
    this.queue(link, arrival, message, duplicateFlag | unorderedFlag | restartFlag);
  }

  private getRestartFlag(): number {
    return this.verdict.acrossRestarts ? acrossRestartsFlag : 0;
  }

  /**
   * Schedules a message's arrival. The event stores the send time in `value` and the message in
   * `what`.
   */
  queue(link: Link, arrival: number, message: unknown, flags: number): number {
    const { pending, now, current } = this.run;
    const slot = pending.add(arrival, eventKinds.message, link.index, current);
    pending.flags[slot] = flags;
    pending.epoch[slot] = link.epoch;
    pending.value[slot] = now;
    pending.what[slot] = message;
    return slot;
  }

  private onUnknownAddress(from: RoleInstance, to: Address, message: AnyMessage): void {
    if (!this.mayMiss) {
      throw new InvariantViolation(
        `${from.address} sent a message to "${to}", but no role has that address`,
      );
    }
    this.drop(from, to, message);
  }

  /** Creates a link, or returns undefined if no role has the destination address. */
  private connect(from: RoleInstance, to: Address): Link | undefined {
    const receiver = this.registry.find(to);
    if (receiver === undefined) return undefined;
    const delay = this.delays.between(from.machine.zone, receiver.machine.zone);
    const link = new Link(this.links.length, from, receiver, delay, this.run.streams);
    this.links.push(link);
    from.links.set(to, link);
    return link;
  }

  /** Updates a link's delay and loopback flag for the current machines of its endpoints. */
  private route(link: Link): void {
    link.delay = this.delays.between(link.from.machine.zone, link.to.machine.zone);
    link.loopback = isLoopback(link.from, link.to);
  }
}
