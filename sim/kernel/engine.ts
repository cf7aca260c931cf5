/** The event loop, which takes the next event and dispatches it by kind. */

import { reportPosition } from "./activity.ts";
import { InvariantViolation } from "./assert.ts";
import type { Delivery } from "./delivery.ts";
import type { EventDispatcher } from "./event-dispatcher.ts";
import type { Fault } from "./fault.ts";
import type { FaultDriver } from "./fault-driver.ts";
import type { Machine } from "./hardware/machine.ts";
import type { MachineFaults } from "./hardware/machine-faults.ts";
import type { Network } from "./hardware/network.ts";
import { eventKinds } from "./pending-events.ts";
import type { RoleRegistry } from "./role-registry.ts";
import type { Run } from "./run.ts";
import type { Starter } from "./starter.ts";
import type { SimTime } from "./time.ts";

/** The components that the loop needs, built by `simulation.ts`. */
export interface EngineParts {
  readonly run: Run;
  readonly network: Network;
  readonly registry: RoleRegistry;
  readonly starter: Starter;
  readonly machines: readonly Machine[];
  readonly dispatcher: EventDispatcher;
  readonly delivery: Delivery;
  readonly faults: FaultDriver;
  readonly machineFaults: MachineFaults;
  readonly maxEvents: number;
  readonly eventBudget: number;
}

/** This many events at one instant indicate a zero-length timer that keeps resetting itself. */
const maxEventsPerInstant = 1 << 18;

export class BudgetExceeded extends InvariantViolation {}

export class Engine {
  private readonly parts: EngineParts;
  /** The event count at which to check the limits next. */
  private nextLimitCheck: number;
  /** The virtual time of the last limit check, or -1 before the first. */
  private lastLimitCheckAt = -1;
  /** The event count of the next limit check or progress report, so that an event tests only one. */
  private nextPause = 0;

  constructor(parts: EngineParts) {
    this.parts = parts;
    this.nextLimitCheck = Math.min(parts.maxEvents, parts.eventBudget, maxEventsPerInstant);
  }

  /** Processes all events up to and including `until`, and advances the clock to that time. */
  runUntil(until: SimTime): void {
    const { run } = this.parts;
    const { queue } = run.pending;
    try {
      for (let time = queue.nextTime(); time <= until; time = queue.nextTime()) this.next(time);
    } catch (error) {
      throw this.addLocation(error);
    }
    run.now = Math.max(run.now, until) as SimTime;
  }

  /** Processes one event. Returns false if there is none. */
  step(): boolean {
    const { run } = this.parts;
    const { queue } = run.pending;
    const eventsBefore = run.events;
    try {
      // Discarded and held entries do not count as events.
      while (run.events === eventsBefore) {
        const time = queue.nextTime();
        if (time === Number.POSITIVE_INFINITY) return false;
        this.next(time);
      }
    } catch (error) {
      throw this.addLocation(error);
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
      throw this.addLocation(error);
    }
  }

  private next(time: number): void {
    const { run } = this.parts;
    run.now = time as SimTime;
    this.handle(run.pending.queue.pop());
    if (run.events > this.nextPause) this.pause();
  }

  private pause(): void {
    const { now, events } = this.parts.run;
    if (events > this.nextLimitCheck) this.checkLimits();
    this.nextPause = Math.min(
      this.nextLimitCheck,
      reportPosition(now, events, this.parts.maxEvents),
    );
  }

  /**
   * Throws if the run has exceeded its event limit, or if virtual time has not advanced since the
   * last check.
   */
  private checkLimits(): void {
    const { run, maxEvents, eventBudget } = this.parts;
    if (run.events > maxEvents) {
      throw new InvariantViolation(
        `the run exceeded the limit of ${maxEvents} events at ${run.now} µs`,
      );
    }
    const excess = run.events - eventBudget;
    if (excess > 0 && run.pending.queue.nextTime() > run.now) {
      throw new BudgetExceeded(
        `the run exceeded its budget of ${eventBudget} events at ${run.now} µs; --max-events raises it`,
      );
    }
    if (excess > 0 && excess <= maxEventsPerInstant) return;
    if (excess > 0 || run.now === this.lastLimitCheckAt) {
      throw new InvariantViolation(
        `virtual time is stuck at ${run.now} µs after more than ${maxEventsPerInstant} events`,
      );
    }
    this.lastLimitCheckAt = run.now;
    this.nextLimitCheck = Math.min(maxEvents, eventBudget, run.events + maxEventsPerInstant);
  }

  private handle(slot: number): void {
    const { run, network, delivery } = this.parts;
    const { instances } = this.parts.registry;
    const target = run.pending.target[slot]!;
    switch (run.pending.kind[slot]) {
      case eventKinds.message:
        delivery.onMessage(slot, network.links[target]!);
        break;
      case eventKinds.served:
        delivery.onServed(slot, network.links[target]!);
        break;
      case eventKinds.timer:
        delivery.onTimer(slot, instances[target]!);
        break;
      case eventKinds.flushed:
        delivery.onFlushed(slot, instances[target]!);
        break;
      case eventKinds.fetched:
        delivery.onFetched(slot, instances[target]!);
        break;
      case eventKinds.hosted:
        delivery.onHosted(slot, instances[target]!);
        break;
      case eventKinds.retransmit:
        run.current = run.pending.cause[slot]!;
        run.pending.release(slot);
        network.connections!.onTimer(network.links[target]!, slot);
        break;
      default:
        this.handleRare(slot, target);
    }
  }

  /** Handles the start or stop of a machine, or the start or end of a fault. */
  private handleRare(slot: number, target: number): void {
    const { run, machines, faults, dispatcher, starter, machineFaults } = this.parts;
    const kind = run.pending.kind[slot]!;
    const cause = run.pending.cause[slot]!;
    run.pending.release(slot);
    if (kind === eventKinds.start) {
      const machine = machines[target]!;
      const canStart = machine.downs === 0 && machine.pauses === 0;
      if (canStart && !machine.running) starter.machine(machine, cause);
      return;
    }
    if (kind === eventKinds.stop || kind === eventKinds.respawn) {
      const machine = machines[target]!;
      dispatcher.rest(`the restart of ${machine.name}`);
      run.current = cause;
      if (kind === eventKinds.stop) machineFaults.finishShutdown(machine);
      else machineFaults.respawn(machine);
      return;
    }
    const isBooting = run.now === 0 && machines.some(({ bootsInstantly }) => bootsInstantly);
    if (isBooting && kind === eventKinds.faultBegins && faults.yieldToOtherEvents(target)) return;
    dispatcher.rest(faults.describe(target));
    if (kind === eventKinds.faultBegins) faults.begin(target);
    else faults.end(target);
  }

  private addLocation(error: unknown): unknown {
    this.parts.dispatcher.locate(error);
    return error;
  }
}
