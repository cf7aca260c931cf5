/**
 * The network: every pair of roles that talk has a link of its own, as with TCP: ordered, with a
 * delay drawn for each message and a bandwidth that large ones fill. Faults have their say on every
 * message between machines.
 *
 * Messages between two roles arrive in the order sent; the fault `reordering` lifts that. A message sent
 * before its receiver's last restart is dropped, because its connection is gone.
 */

import { InvariantViolation } from "../assert.ts";
import type { DeliveryVerdict, Fault } from "../fault.ts";
import { due, isCopy, isUnordered } from "../pending-events.ts";
import { type Sampler, sampler } from "../random/distribution.ts";
import type { RandomStream } from "../random/random.ts";
import type { Address, AnyMessage } from "../role.ts";
import type { RoleInstance } from "../role-instance.ts";
import type { RoleRegistry } from "../role-registry.ts";
import type { Run } from "../run.ts";
import type { Duration, SimTime } from "../time.ts";
import type { NetworkSpec } from "../topology.ts";
import { traced } from "../trace/trace.ts";
import { Link } from "./link.ts";
import type { Machine } from "./machine.ts";

/** The delays of a network between zones, each compiled when a link first needs it. */
export class LinkDelays {
  private readonly spec: NetworkSpec;
  /** By zone, and by the other's zone. */
  private readonly samplers = new Map<string, Map<string, Sampler>>();

  constructor(spec: NetworkSpec) {
    this.spec = spec;
  }

  between(from: string, to: string): Sampler {
    let compiled = this.samplers.get(from)?.get(to);
    if (compiled === undefined) {
      const otherwise = from === to ? this.spec.withinZone : this.spec.acrossZones;
      compiled = sampler(this.spec.pairs?.[`${from}>${to}`] ?? otherwise);
      const others = this.samplers.get(from) ?? new Map<string, Sampler>();
      this.samplers.set(from, others.set(to, compiled));
    }
    return compiled;
  }
}

/** A fault that filters messages, with the stream it draws from. */
export interface FilteringFault {
  readonly fault: Fault;
  readonly random: RandomStream;
}

export class Network {
  sent = 0;
  copied = 0;
  delivered = 0;
  dropped = 0;
  /** 1 while a lazy role starts for the message that has just reached it; else 0. */
  atTheDoor = 0;
  readonly links: Link[] = [];
  /** Faults in force that filter messages, in the order in which they began. */
  filters: FilteringFault[] = [];

  private readonly run: Run;
  private readonly registry: RoleRegistry;
  /** Roles come and go, so that a message to nobody is no mistake. */
  private readonly mayMiss: boolean;
  private readonly delays: LinkDelays;
  private readonly bandwidth: number;
  private readonly verdict: DeliveryVerdict = {
    drop: false,
    delay: 0 as Duration,
    copies: 0,
    unordered: false,
  };

  constructor(run: Run, spec: NetworkSpec, registry: RoleRegistry, mayMiss: boolean) {
    this.run = run;
    this.registry = registry;
    this.mayMiss = mayMiss;
    this.delays = new LinkDelays(spec);
    this.bandwidth = spec.bandwidth ?? 0;
  }

  send(from: RoleInstance, to: Address, message: AnyMessage, bytes: number): void {
    const link = from.links.get(to) ?? this.connect(from, to);
    this.sent++;
    const { now, draws } = this.run;
    if (link === undefined || !link.to.present) {
      this.miss(from, to, message);
      return;
    }
    if (link.loopback) {
      this.queue(link, now, message, 0);
      return;
    }
    // Drawn even if a fault drops the message, so that it shifts no later draw.
    let arrival = now + (draws?.messageDelay(link, message) ?? link.delay(link.random));
    if (this.bandwidth > 0 && bytes > 0) arrival += this.transfer(link, bytes);
    if (this.filters.length > 0) {
      this.filtered(link, arrival, message);
      return;
    }
    if (arrival < link.lastArrival) arrival = link.lastArrival;
    link.lastArrival = arrival;
    this.queue(link, arrival, message, 0);
  }

  /** Takes down that a message sent at `sent` will never be handled. */
  drop(from: RoleInstance, to: Address, message: AnyMessage, sent: number, cause: number): void {
    this.dropped++;
    const { recorder, observers, now } = this.run;
    const label = recorder.labels.of(message.kind);
    recorder.record(now, traced.dropped, this.registry.indexOf(to), from.index, label, cause);
    if (observers.messages.length === 0) return;
    const sentAt = sent as SimTime;
    const { address } = from;
    observers.message({
      sentAt,
      now,
      from: address,
      to,
      message,
      fate: "dropped",
      event: undefined,
    });
  }

  /** The machine crashed: nobody waits for what it was working on. */
  forgetWork(machine: Machine): void {
    for (const link of this.links) if (link.to.machine === machine) link.lastServed = 0;
  }

  /** The links of the role that had this address before are those of this one. */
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

  /** Messages that are still on their way, or wait for a processor: counted in the queue itself. */
  inFlight(): number {
    const { kind, queue } = this.run.pending;
    let count = this.atTheDoor;
    const look = (slot: number): void => {
      if (kind[slot] === due.message || kind[slot] === due.served) count++;
    };
    queue.forEach(look);
    for (const { held } of this.registry.machines.values()) for (const { slot } of held) look(slot);
    return count;
  }

  /** How long the link keeps the message waiting for its turn, and for its own bytes. */
  private transfer(link: Link, bytes: number): number {
    const { now } = this.run;
    link.freeAt = Math.max(now, link.freeAt) + Math.ceil((bytes / this.bandwidth) * 1_000_000);
    return link.freeAt - now;
  }

  /** Sends a message on as the faults in force will have it. */
  private filtered(link: Link, unhurt: number, message: AnyMessage): void {
    const { verdict } = this;
    this.ask(link);
    if (verdict.drop) {
      this.drop(link.from, link.to.address, message, this.run.now, this.run.current);
      return;
    }
    let arrival = unhurt + verdict.delay;
    if (!verdict.unordered) {
      arrival = Math.max(arrival, link.lastArrival);
      link.lastArrival = arrival;
    }
    this.queue(link, arrival, message, verdict.unordered ? isUnordered : 0);
    for (let copy = 0; copy < verdict.copies; copy++) this.copy(link, arrival, message);
  }

  private ask({ from, to }: Link): void {
    const { verdict } = this;
    verdict.drop = false;
    verdict.delay = 0 as Duration;
    verdict.copies = 0;
    verdict.unordered = false;
    const [sender, receiver] = [from.machine.endpoint, to.machine.endpoint];
    for (const { fault, random } of this.filters) {
      if (fault.filter) fault.filter(sender, receiver, verdict, random, this.run.now);
      else fault.judge?.(sender, receiver, verdict, random, this.run.now);
    }
  }

  /** A copy comes after its original, unless order is off; but later messages may overtake it. */
  private copy(link: Link, original: number, message: AnyMessage): void {
    const delay = this.run.draws?.duplicateDelay(link) ?? link.delay(link.copies);
    const drawn = this.run.now + delay + this.verdict.delay;
    const arrival = this.verdict.unordered ? drawn : Math.max(drawn, original);
    this.copied++;
    this.queue(link, arrival, message, isCopy | isUnordered);
  }

  private queue(link: Link, arrival: number, message: AnyMessage, flags: number): void {
    const { pending, now, current } = this.run;
    const slot = pending.add(arrival, due.message, link.index, current);
    pending.flags[slot] = flags;
    pending.epoch[slot] = link.to.epoch;
    pending.value[slot] = now;
    pending.what[slot] = message;
  }

  /** A message to where nobody is. */
  private miss(from: RoleInstance, to: Address, message: AnyMessage): void {
    if (!this.mayMiss) {
      throw new InvariantViolation(`${from.address} sends to "${to}", where no role is`);
    }
    this.drop(from, to, message, this.run.now, this.run.current);
  }

  /** Undefined if no role is there. */
  private connect(from: RoleInstance, to: Address): Link | undefined {
    const receiver = this.registry.find(to);
    if (receiver === undefined) return undefined;
    const delay = this.delays.between(from.machine.zone, receiver.machine.zone);
    const link = new Link(this.links.length, from, receiver, delay, this.run.streams);
    this.links.push(link);
    from.links.set(to, link);
    return link;
  }

  /** Fits a link to where its ends are now. */
  private route(link: Link): void {
    link.delay = this.delays.between(link.from.machine.zone, link.to.machine.zone);
    link.loopback = link.from.machine === link.to.machine;
  }
}
