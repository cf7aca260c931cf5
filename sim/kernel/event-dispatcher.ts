import { getErrorLocation, type ViolationLocation } from "./assert.ts";
import type { Checker } from "./check-mode/checked.ts";
import { EffectBuffer } from "./effect-buffer.ts";
import type { Hosts } from "./hosts.ts";
import type { Interpreter } from "./interpreter.ts";
import type { AnyEvent, AnyRole } from "./role.ts";
import type { RoleInstance } from "./role-instance.ts";
import type { Run } from "./run.ts";
import type { StepRouter } from "./step-router.ts";
import type { CurrentStep, RunningWorld } from "./world.ts";

/** The events that run in check mode. `checkFrom` is inclusive and `checkUntil` is exclusive. */
export interface CheckWindow {
  readonly checkFrom: number;
  readonly checkUntil: number;
}

/**
 * Calls role handlers, directly or in check mode, and then applies their effects and notifies
 * observers.
 */
export class EventDispatcher {
  private readonly run: Run;
  private readonly interpreter: Interpreter;
  private readonly hosts: Hosts;
  private readonly world: RunningWorld;
  private readonly step: CurrentStep;
  private readonly checker: Checker;
  private readonly window: CheckWindow;
  private readonly buffer = new EffectBuffer();
  private instance: RoleInstance | undefined;
  private event: AnyEvent | undefined;
  /** The activity to name in an error while no role is running. */
  private activity = "";
  /** Called between a handler and its effects. */
  beforeEffects: ((role: AnyRole, step: CurrentStep) => void) | undefined;

  constructor(parts: {
    readonly run: Run;
    readonly interpreter: Interpreter;
    readonly hosts: Hosts;
    readonly world: RunningWorld;
    readonly step: CurrentStep;
    readonly checker: Checker;
    readonly window: CheckWindow;
  }) {
    this.run = parts.run;
    this.interpreter = parts.interpreter;
    this.hosts = parts.hosts;
    this.world = parts.world;
    this.step = parts.step;
    this.checker = parts.checker;
    this.window = parts.window;
  }

  start(instance: RoleInstance): void {
    this.instance = instance;
    this.event = undefined;
    this.run.draws?.onDispatch(instance, undefined);
    instance.starts++;
    const at = instance.machine.clock.read(this.run.now);
    if (this.isChecked()) {
      const checked = this.checker.start(instance, at);
      this.world.hasStarted(instance);
      this.finish(instance, checked);
      return;
    }
    const buffer = this.emptyBuffer(instance);
    instance.state = instance.start(at, buffer);
    this.world.hasStarted(instance);
    this.finish(instance, buffer);
  }

  handle(instance: RoleInstance, event: AnyEvent): void {
    this.instance = instance;
    this.event = event;
    this.run.draws?.onDispatch(instance, event);
    if (this.isChecked()) {
      this.finish(instance, this.checker.handle(instance, event));
      return;
    }
    // A role has a `shadow` only if it last ran in check mode, so take it out of that mode.
    if (instance.shadow !== undefined) this.checker.leave(instance);
    const buffer = this.emptyBuffer(instance);
    instance.handle(instance.state, event, buffer);
    this.finish(instance, buffer);
  }

  /** Records that no role is running, so that an error is attributed to `activity` instead. */
  rest(activity: string): void {
    this.instance = undefined;
    this.activity = activity;
  }

  /** Adds the current location to an error that does not have one. */
  locate(error: unknown): void {
    if (!(error instanceof Error) || getErrorLocation(error) !== undefined) return;
    const { now, current } = this.run;
    Reflect.set(error, "where", {
      time: now,
      event: current,
      role: this.instance?.address ?? "",
      doing:
        this.instance === undefined ? this.activity : describeEvent(this.instance.role, this.event),
    } satisfies ViolationLocation);
  }

  private isChecked(): boolean {
    const { current } = this.run;
    return current >= this.window.checkFrom && current < this.window.checkUntil;
  }

  private emptyBuffer(instance: RoleInstance): EffectBuffer {
    this.buffer.clear();
    this.buffer.chooser = instance;
    this.buffer.clock = instance;
    return this.buffer;
  }

  private finish(instance: RoleInstance, buffer: EffectBuffer): void {
    buffer.isClosed = true;
    if (this.beforeEffects !== undefined) {
      this.step.set(this.run.current, instance, this.event, buffer);
      this.beforeEffects(instance.role, this.step);
    }
    this.interpreter.interpret(instance, buffer);
    if (instance.router !== undefined) this.notify(instance, instance.router, buffer);
    // A role that stops itself is removed only after observers have seen its last state.
    if (this.hosts.leaving !== undefined) this.hosts.letLeave();
  }

  private notify(instance: RoleInstance, router: StepRouter, buffer: EffectBuffer): void {
    const { step, world, event } = this;
    step.set(this.run.current, instance, event, buffer);
    instance.listeners ??= router.createListeners(step, world);
    const { callbacks, bits } = instance.listeners;
    const mask = router.classify(instance.listeners, instance.state, event, buffer);
    for (let index = 0; index < bits.length; index++) {
      if ((mask & bits[index]!) !== 0) callbacks[index]!(step, world);
    }
  }
}

/** Describes an event with the role's `describe` function, or otherwise by its kind and name. */
export function describeEvent(role: AnyRole, event: AnyEvent | undefined): string {
  switch (event?.kind) {
    case undefined:
      return "start";
    case "message":
      return `${role.describe?.(event.message) ?? event.message.kind} from ${event.from}`;
    case "disconnect":
      return `connection to ${event.peer}: ${event.reason}`;
    case "timer":
      return `timer ${event.timer}`;
    case "persisted":
      return `persisted ${role.describe?.(event.record) ?? "a record"}`;
    case "fetched":
      return `fetched ${event.ticket}`;
  }
}
