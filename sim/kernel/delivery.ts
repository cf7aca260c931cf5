/** What becomes of events that are due: held, void, queued for a processor, or handed to a role. */

import { InvariantViolation } from "./assert.ts";
import type { EventDispatcher } from "./event-dispatcher.ts";
import type { Link } from "./hardware/link.ts";
import type { Machine } from "./hardware/machine.ts";
import type { Network } from "./hardware/network.ts";
import { due, isCopy, isUnordered } from "./pending-events.ts";
import type { Address, AnyMessage } from "./role.ts";
import type { RoleInstance } from "./role-instance.ts";
import type { Run } from "./run.ts";
import type { Starter } from "./starter.ts";
import type { Duration, LocalTime, SimTime } from "./time.ts";
import { noIndex, traced } from "./trace/trace.ts";

export class Delivery {
  private readonly run: Run;
  private readonly network: Network;
  private readonly dispatcher: EventDispatcher;
  private readonly starter: Starter;

  // One event object of each kind for the whole run: handlers may not keep them.
  private readonly arrival = {
    kind: "message" as const,
    at: 0 as LocalTime,
    from: "" as Address,
    message: { kind: "" } as AnyMessage,
  };
  private readonly alarm = { kind: "timer" as const, at: 0 as LocalTime, timer: "" };
  private readonly flushed = {
    kind: "persisted" as const,
    at: 0 as LocalTime,
    record: undefined as unknown,
  };
  private readonly page = { kind: "fetched" as const, at: 0 as LocalTime, ticket: 0 };

  constructor(run: Run, network: Network, dispatcher: EventDispatcher, starter: Starter) {
    this.run = run;
    this.network = network;
    this.dispatcher = dispatcher;
    this.starter = starter;
  }

  onMessage(slot: number, link: Link): void {
    const { pending, now } = this.run;
    const { machine } = link.to;
    if (this.isLost(slot, link.to)) {
      this.lose(slot, link);
      return;
    }
    if (machine.pauses > 0) {
      this.hold(slot, machine);
      return;
    }
    const service = serviceOf(link.to, pending.what[slot] as AnyMessage);
    const unordered = (pending.flags[slot]! & isUnordered) !== 0;
    // What needs no service still waits for its turn behind what was sent before it.
    const turn = unordered ? now : link.lastServed + machine.stalled;
    if (service === 0 && turn <= now) {
      this.deliver(slot, link);
      return;
    }

    let done: number = service === 0 ? now : machine.processor.admit(now, service);
    if (!unordered) {
      done = Math.max(done, turn);
      link.lastServed = done - machine.stalled;
    }
    pending.kind[slot] = due.served;
    pending.stalled[slot] = machine.stalled;
    pending.queue.requeue(done, slot);
  }

  onServed(slot: number, link: Link): void {
    const { pending, now } = this.run;
    const { machine } = link.to;
    if (this.isLost(slot, link.to)) {
      this.lose(slot, link);
      return;
    }
    const lag = machine.stalled - pending.stalled[slot]!;
    if (lag > 0) {
      // A pause interrupted the work: it is done later by as much.
      pending.stalled[slot] = machine.stalled;
      pending.queue.requeue(now + lag, slot);
      return;
    }
    if (machine.pauses > 0) {
      this.hold(slot, machine);
      return;
    }
    this.deliver(slot, link);
  }

  onTimer(slot: number, instance: RoleInstance): void {
    const { pending, now, recorder } = this.run;
    if (instance.machine.pauses > 0) {
      this.hold(slot, instance.machine);
      return;
    }
    const timer = pending.what[slot] as string;
    instance.timers.delete(timer);
    const label = recorder.labels.of(timer);
    this.run.begin(traced.timer, instance.index, noIndex, label, pending.cause[slot]!);
    pending.release(slot);
    this.alarm.at = instance.machine.clock.read(now);
    this.alarm.timer = timer;
    this.dispatcher.handle(instance, this.alarm);
  }

  onFlushed(slot: number, instance: RoleInstance): void {
    const { pending, now, recorder } = this.run;
    if (this.isVoidOrHeld(slot, instance)) return;
    const record = instance.log.flush(instance.machine.disk.lying);
    const label = recorder.labels.of(recordKind(record));
    this.run.begin(traced.persisted, instance.index, noIndex, label, pending.cause[slot]!);
    pending.release(slot);
    this.flushed.at = instance.machine.clock.read(now);
    this.flushed.record = record;
    this.dispatcher.handle(instance, this.flushed);
  }

  onFetched(slot: number, instance: RoleInstance): void {
    const { pending, now, recorder } = this.run;
    if (this.isVoidOrHeld(slot, instance)) return;
    const label = recorder.labels.of("page");
    this.run.begin(traced.fetched, instance.index, noIndex, label, pending.cause[slot]!);
    this.page.at = instance.machine.clock.read(now);
    this.page.ticket = pending.value[slot]!;
    pending.release(slot);
    this.dispatcher.handle(instance, this.page);
  }

  /** The first start of a role that another one has created. */
  onHosted(slot: number, instance: RoleInstance): void {
    const { pending } = this.run;
    if (this.isVoidOrHeld(slot, instance)) return;
    const cause = pending.cause[slot]!;
    pending.release(slot);
    this.starter.instance(instance, cause);
  }

  private deliver(slot: number, link: Link): void {
    const { run } = this;
    const { pending, now } = run;
    if (!link.to.started) {
      // Observers of the start find the message that brings it about on its way.
      this.network.atTheDoor = 1;
      this.starter.instance(link.to, pending.cause[slot]!);
      this.network.atTheDoor = 0;
      // It may have ended itself at once.
      if (!link.to.started) return this.lose(slot, link);
    }
    const message = pending.what[slot] as AnyMessage;
    const isCopied = (pending.flags[slot]! & isCopy) !== 0;
    const label = run.recorder.labels.of(message.kind);
    const kind = isCopied ? traced.copy : traced.message;
    run.begin(kind, link.to.index, link.from.index, label, pending.cause[slot]!);
    this.network.delivered++;
    if (run.observers.messages.length > 0) {
      this.tell(link, message, pending.value[slot]!, isCopied ? "copy" : "delivered");
    }
    pending.release(slot);
    this.arrival.at = link.to.machine.clock.read(now);
    this.arrival.from = link.from.address;
    this.arrival.message = message;
    this.dispatcher.handle(link.to, this.arrival);
  }

  private tell(link: Link, message: AnyMessage, sentAt: number, fate: "copy" | "delivered"): void {
    const { observers, now, current } = this.run;
    const [from, to] = [link.from.address, link.to.address];
    observers.message({ sentAt: sentAt as SimTime, now, from, to, message, fate, event: current });
  }

  /** The receiver is down, or has been since: the connection that carried it is gone. */
  private isLost(slot: number, instance: RoleInstance): boolean {
    return this.run.pending.epoch[slot] !== instance.epoch || !instance.machine.running;
  }

  /** Whether nothing is to be done now: nobody is left who asked for it, or the machine is paused. */
  private isVoidOrHeld(slot: number, instance: RoleInstance): boolean {
    const { pending } = this.run;
    if (pending.epoch[slot] !== instance.epoch) {
      pending.release(slot);
      return true;
    }
    if (instance.machine.pauses === 0) return false;
    this.hold(slot, instance.machine);
    return true;
  }

  private lose(slot: number, link: Link): void {
    const { pending } = this.run;
    const message = pending.what[slot] as AnyMessage;
    const [sent, cause] = [pending.value[slot]!, pending.cause[slot]!];
    this.network.drop(link.from, link.to.address, message, sent, cause);
    pending.release(slot);
  }

  private hold(slot: number, machine: Machine): void {
    machine.held.push({ slot, since: this.run.now });
  }
}

/** How long a core is busy with the message, as its role states it; 0 if it states nothing. */
export function serviceOf(instance: RoleInstance, message: AnyMessage): Duration {
  const { role } = instance;
  if (role.serviceTime === undefined) return 0 as Duration;
  const service = role.serviceTime(message, instance.setup);
  if (!(Number.isInteger(service) && service >= 0)) {
    throw new InvariantViolation(
      `${instance.address} states ${service} µs of service for ${message.kind}, expected a whole length`,
    );
  }
  return service;
}

/** A record's kind, where records have kinds: the label of its completion in the trace. */
export function recordKind(record: unknown): string {
  if (typeof record !== "object" || record === null) return "record";
  const { kind } = record as { readonly kind?: unknown };
  return typeof kind === "string" ? kind : "record";
}
