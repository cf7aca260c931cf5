import type { EffectBuffer } from "./effect-buffer.ts";
import type { Network } from "./hardware/network.ts";
import type { Move, RoleView, Step, Traffic, World } from "./observer.ts";
import type { Address, AnyMessage, AnyRole, Effect, Event, Role } from "./role.ts";
import type { RoleInstance } from "./role-instance.ts";
import type { RoleRegistry } from "./role-registry.ts";
import type { Run } from "./run.ts";
import type { SimTime } from "./time.ts";

/** The running roles of one kind, in the order of their indices, and their views, in the same. */
interface Players {
  readonly instances: RoleInstance[];
  readonly views: RoleView<unknown, unknown>[];
}

/** The running roles and the traffic of a run, as observers see them. */
export class RunningWorld implements World {
  private readonly run: Run;
  private readonly network: Network;
  private readonly registry: RoleRegistry;
  /** Looked for again when a role has stopped; one that starts is put into its place. */
  private readonly found = new Map<AnyRole, Players>();
  private generation = -1;

  constructor(run: Run, network: Network, registry: RoleRegistry) {
    this.run = run;
    this.network = network;
    this.registry = registry;
  }

  get now(): SimTime {
    return this.run.now;
  }

  playing<S, M extends AnyMessage, R, Setup>(
    role: Role<S, M, R, Setup>,
  ): readonly RoleView<S, R>[] {
    this.forgetStopped();
    let players = this.found.get(role);
    if (players === undefined) {
      const instances = this.registry.instances.filter((instance) => instance !== undefined);
      players = playersOf(
        instances.filter((instance) => instance.role === role && instance.started),
      );
      this.found.set(role, players);
    }
    return players.views as readonly RoleView<unknown, unknown>[] as readonly RoleView<S, R>[];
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

  /** The role has got its state: observers may see it. */
  hasStarted(instance: RoleInstance): void {
    instance.started = true;
    this.forgetStopped();
    const players = this.found.get(instance.role);
    if (players === undefined) return;
    // Mostly the last; in a long list of others this is still cheaper than to look for them all.
    let place = players.instances.length;
    while (place > 0 && players.instances[place - 1]!.index > instance.index) place--;
    players.instances.splice(place, 0, instance);
    players.views.splice(place, 0, instance.view);
  }

  traffic(): Traffic {
    const { sent, copied, delivered, dropped } = this.network;
    return { sent, copied, delivered, dropped, inFlight: this.network.inFlight() };
  }

  private forgetStopped(): void {
    if (this.generation === this.run.generation) return;
    this.found.clear();
    this.generation = this.run.generation;
  }
}

const playersOf = (instances: RoleInstance[]): Players => ({
  instances,
  views: instances.map(({ view }) => view),
});

/** The event that was handled last. One object for the whole run: observers must not keep it. */
export class CurrentStep implements Step, Move<unknown, AnyMessage, unknown> {
  event: Event<AnyMessage, unknown> | undefined;
  number = 0;
  private instance: RoleInstance | undefined;
  private buffer: EffectBuffer | undefined;
  private listed: readonly Effect<AnyMessage, unknown>[] | undefined;

  set(
    number: number,
    instance: RoleInstance,
    event: Event<AnyMessage, unknown> | undefined,
    buffer: EffectBuffer,
  ): void {
    this.number = number;
    this.instance = instance;
    this.event = event;
    this.buffer = buffer;
    this.listed = undefined;
  }

  get who(): RoleView<unknown, unknown> {
    return this.instance!.view;
  }

  get effects(): readonly Effect<AnyMessage, unknown>[] {
    this.listed ??= this.buffer!.effects();
    return this.listed;
  }

  by<S, M extends AnyMessage, R, Setup>(role: Role<S, M, R, Setup>): Move<S, M, R> | undefined {
    return this.instance?.role === role ? (this as unknown as Move<S, M, R>) : undefined;
  }
}
