/** The loop: take the next event, and hand it on by its kind. */

import { InvariantViolation } from "./assert.ts";
import type { Delivery } from "./delivery.ts";
import type { EventDispatcher } from "./event-dispatcher.ts";
import type { Fault } from "./fault.ts";
import type { FaultDriver } from "./fault-driver.ts";
import type { Machine } from "./hardware/machine.ts";
import type { Network } from "./hardware/network.ts";
import { due } from "./pending-events.ts";
import type { RoleRegistry } from "./role-registry.ts";
import type { Run } from "./run.ts";
import type { Starter } from "./starter.ts";
import type { SimTime } from "./time.ts";

/** What the loop needs; built by `simulation.ts`. */
export interface Parts {
  readonly run: Run;
  readonly network: Network;
  readonly registry: RoleRegistry;
  readonly starter: Starter;
  readonly machines: readonly Machine[];
  readonly dispatcher: EventDispatcher;
  readonly delivery: Delivery;
  readonly faults: FaultDriver;
  readonly maxEvents: number;
}

/** So many events at one instant come from a timer of no length that sets itself again. */
const patience = 1 << 18;

export class Engine {
  private readonly parts: Parts;
  /** Behind so many events it is looked whether there are too many. */
  private nextLook: number;
  private lookedAt = -1;

  constructor(parts: Parts) {
    this.parts = parts;
    this.nextLook = Math.min(parts.maxEvents, patience);
  }

  /** Handles all events up to and including `until`, which is the time then. */
  runUntil(until: SimTime): void {
    const { run } = this.parts;
    const { queue } = run.pending;
    try {
      for (let time = queue.nextTime(); time <= until; time = queue.nextTime()) this.next(time);
    } catch (error) {
      throw this.located(error);
    }
    run.now = Math.max(run.now, until) as SimTime;
  }

  /** Handles one event; false if there is none. */
  step(): boolean {
    const { run } = this.parts;
    const { queue } = run.pending;
    const before = run.events;
    try {
      // What is void or held is no event.
      while (run.events === before) {
        const time = queue.nextTime();
        if (time === Number.POSITIVE_INFINITY) return false;
        this.next(time);
      }
    } catch (error) {
      throw this.located(error);
    }
    return true;
  }

  addFault(fault: Fault): void {
    this.parts.faults.add(fault);
  }

  endFaults(): void {
    try {
      this.parts.dispatcher.rest("the end of all faults");
      this.parts.faults.endAll();
    } catch (error) {
      throw this.located(error);
    }
  }

  private next(time: number): void {
    const { run } = this.parts;
    run.now = time as SimTime;
    this.handle(run.pending.queue.pop());
    if (run.events > this.nextLook) this.look();
  }

  private look(): void {
    const { run, maxEvents } = this.parts;
    if (run.events > maxEvents) {
      throw new InvariantViolation(
        `more than ${maxEvents} events by ${run.now} µs: the run does not come to an end`,
      );
    }
    if (run.now === this.lookedAt) {
      throw new InvariantViolation(
        `virtual time stands still at ${run.now} µs, for more than ${patience} events`,
      );
    }
    this.lookedAt = run.now;
    this.nextLook = Math.min(maxEvents, run.events + patience);
  }

  private handle(slot: number): void {
    const { run, network, delivery } = this.parts;
    const { instances } = this.parts.registry;
    const who = run.pending.who[slot]!;
    switch (run.pending.kind[slot]) {
      case due.message:
        delivery.onMessage(slot, network.links[who]!);
        break;
      case due.served:
        delivery.onServed(slot, network.links[who]!);
        break;
      case due.timer:
        delivery.onTimer(slot, instances[who]!);
        break;
      case due.flushed:
        delivery.onFlushed(slot, instances[who]!);
        break;
      case due.fetched:
        delivery.onFetched(slot, instances[who]!);
        break;
      case due.hosted:
        delivery.onHosted(slot, instances[who]!);
        break;
      default:
        this.handleRare(slot, who);
    }
  }

  private handleRare(slot: number, who: number): void {
    const { run, machines, faults, dispatcher, starter } = this.parts;
    const kind = run.pending.kind[slot]!;
    const cause = run.pending.cause[slot]!;
    run.pending.release(slot);
    if (kind === due.start) {
      const machine = machines[who]!;
      const isFree = machine.downs === 0 && machine.pauses === 0;
      if (isFree && !machine.running) starter.machine(machine, cause);
      return;
    }
    dispatcher.rest(faults.describe(who));
    if (kind === due.faultBegins) faults.begin(who);
    else faults.end(who);
  }

  private located(error: unknown): unknown {
    this.parts.dispatcher.locate(error);
    return error;
  }
}
