import type { EffectBuffer } from "./effect-buffer.ts";
import type { Network } from "./hardware/network.ts";
import type {
  FalseFlush,
  QueueLoad,
  RoleStep,
  RoleView,
  Step,
  Traffic,
  World,
} from "./observer.ts";
import type { Address, AnyEvent, AnyMessage, AnyRole, Effect, Role } from "./role.ts";
import type { RoleInstance } from "./role-instance.ts";
import type { RoleRegistry } from "./role-registry.ts";
import type { Run } from "./run.ts";
import type { SimTime } from "./time.ts";

/** The running instances of one role type, sorted by index, and their views in the same order. */
interface RunningInstances {
  readonly instances: RoleInstance[];
  readonly views: RoleView<unknown, unknown>[];
}

/** Gives observers access to the running roles and the message counts of a run. */
export class RunningWorld implements World {
  private readonly run: Run;
  private readonly network: Network;
  private readonly registry: RoleRegistry;
  /**
   * A cache by role type. It is rebuilt after a role stops; a role that starts is inserted in
   * order.
   */
  private readonly runningByRole = new Map<AnyRole, RunningInstances>();
  /**
   * The value of `run.generation` for which the cache is valid. That value changes whenever a role
   * stops.
   */
  private generation = -1;

  constructor(run: Run, network: Network, registry: RoleRegistry) {
    this.run = run;
    this.network = network;
    this.registry = registry;
  }

  get now(): SimTime {
    return this.run.now;
  }

  instancesOf<S, M extends AnyMessage, R, Setup>(
    role: Role<S, M, R, Setup>,
  ): readonly RoleView<S, R>[] {
    this.forgetStopped();
    let running = this.runningByRole.get(role);
    if (running === undefined) {
      const instances = this.registry.instances.filter((instance) => instance !== undefined);
      running = withViews(
        instances.filter((instance) => instance.role === role && instance.started),
      );
      this.runningByRole.set(role, running);
    }
    return running.views as readonly RoleView<unknown, unknown>[] as readonly RoleView<S, R>[];
  }

  at(address: Address): RoleView<unknown, unknown> | undefined;
  at<S, M extends AnyMessage, R, Setup>(
    address: Address,
    role: Role<S, M, R, Setup>,
  ): RoleView<S, R> | undefined;
  at(address: Address, role?: AnyRole): RoleView<unknown, unknown> | undefined {
    const instance = this.registry.at(address);
    if (!instance?.started) return undefined;
    return role === undefined || instance.role === role ? instance.view : undefined;
  }

  /** Marks the role as started, which makes it visible to observers. */
  hasStarted(instance: RoleInstance): void {
    instance.started = true;
    this.forgetStopped();
    const running = this.runningByRole.get(instance.role);
    if (running === undefined) return;
    // The new instance usually goes last. Even in a long list, this scan is cheaper than rebuilding
    // the cache.
    let position = running.instances.length;
    while (position > 0 && running.instances[position - 1]!.index > instance.index) position--;
    running.instances.splice(position, 0, instance);
    running.views.splice(position, 0, instance.view);
  }

  traffic(): Traffic {
    const { sent, bytes, copied, delivered, dropped } = this.network;
    return { sent, bytes, copied, delivered, dropped, inFlight: this.network.inFlight() };
  }

  queues(): readonly QueueLoad[] {
    const loads: QueueLoad[] = [];
    for (const { name: machine, processor, disk } of this.registry.machines.values()) {
      for (const queue of [processor, disk.transfers]) {
        const { work, maxBacklog, saturatedFrom, saturatedUntil } = queue;
        const resource = queue === processor ? "CPU" : "disk";
        loads.push({ machine, resource, work, maxBacklog, saturatedFrom, saturatedUntil });
      }
    }
    return loads;
  }

  falseFlushes(): readonly FalseFlush[] {
    return this.run.falseFlushes.slice();
  }

  private forgetStopped(): void {
    if (this.generation === this.run.generation) return;
    this.runningByRole.clear();
    this.generation = this.run.generation;
  }
}

const withViews = (instances: RoleInstance[]): RunningInstances => ({
  instances,
  views: instances.map(({ view }) => view),
});

/**
 * The most recently handled event. One object is reused for the whole run, so observers must not
 * retain it.
 */
export class CurrentStep implements Step, RoleStep<unknown, AnyMessage, unknown> {
  event: AnyEvent | undefined;
  number = 0;
  actor!: RoleView<unknown, unknown>;
  private role: AnyRole | undefined;
  private buffer: EffectBuffer | undefined;
  /** The cached effect list, built on first use. */
  private cachedEffects: readonly Effect<AnyMessage, unknown>[] | undefined;

  set(
    number: number,
    instance: RoleInstance,
    event: AnyEvent | undefined,
    buffer: EffectBuffer,
  ): void {
    this.number = number;
    this.actor = instance.view;
    this.role = instance.role;
    this.event = event;
    this.buffer = buffer;
    this.cachedEffects = undefined;
  }

  get effects(): readonly Effect<AnyMessage, unknown>[] {
    this.cachedEffects ??= this.buffer!.effects();
    return this.cachedEffects;
  }

  by<S, M extends AnyMessage, R, Setup>(role: Role<S, M, R, Setup>): RoleStep<S, M, R> | undefined {
    return this.role === role ? (this as unknown as RoleStep<S, M, R>) : undefined;
  }
}
