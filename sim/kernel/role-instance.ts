import type { Shadow } from "./check-mode/checked.ts";
import { assertSynchronous } from "./effect-buffer.ts";
import { DiskLog, type FalseFlushListener } from "./hardware/disk-log.ts";
import type { Link } from "./hardware/link.ts";
import type { Machine } from "./hardware/machine.ts";
import type { RoleView } from "./observer.ts";
import type { RandomStream } from "./random/random.ts";
import type { Address, AnyEvent, AnyMessage, AnyRole, Effects, RecoveredDisk } from "./role.ts";
import type { Run } from "./run.ts";
import type { InstanceListeners, StepRouter } from "./step-router.ts";
import type { Duration, LocalTime, SimTime } from "./time.ts";

export interface RoleInstanceSpec {
  readonly address: Address;
  readonly role: AnyRole;
  readonly setup: unknown;
  readonly disk?: readonly unknown[];
  readonly lazy?: true;
}

/** A role placed on a machine, together with its state, timers and on-disk log. */
export class RoleInstance implements FalseFlushListener {
  index: number;
  readonly address: Address;
  readonly role: AnyRole;
  readonly setup: unknown;
  readonly machine: Machine;
  readonly log: DiskLog;
  /** If true, the role starts when its first message is delivered. */
  readonly lazy: boolean;
  /** False after the role has been unhosted. */
  present = true;
  /** True if the role has started and its machine has not crashed since. */
  started = false;
  /** Undefined unless `started` is true. */
  state: unknown;
  /** Check mode's independent copy of the state. Undefined in fast mode. */
  shadow: Shadow | undefined;
  starts = 0;
  /**
   * Incremented on every crash, restart and unhost. Events scheduled in an earlier epoch are
   * discarded.
   */
  epoch: number;
  /** The queue slots of pending timers, by timer name. */
  readonly timers = new Map<string, number>();
  readonly links: Map<Address, Link>;
  readonly router: StepRouter | undefined;
  /** Undefined until the first step. */
  listeners: InstanceListeners | undefined;
  /** The machine's count of page cache losses when the role last stopped. */
  private pageCacheLosses: number | undefined;
  private stoppedAt: LocalTime | undefined;
  private uptime: Duration | undefined;
  /** For each periodic timer that has been set, whether it is still in its first period. */
  private firstPeriods: Map<string, boolean> | undefined;
  private readonly run: Run;
  private cachedView: RoleView<unknown, unknown> | undefined;
  // The random streams are created on first use, because most roles of a large table never need
  // random numbers.
  private delayStream: RandomStream | undefined;
  private pickStream: RandomStream | undefined;
  /** The number of times the machine had crashed before this role was hosted. */
  private readonly crashesBefore: number;

  /**
   * `predecessor` is the role that was previously hosted at this address. This instance inherits
   * its index, links and random streams, so the address keeps its identity in the trace and the
   * streams continue instead of repeating.
   */
  constructor(
    index: number,
    spec: RoleInstanceSpec,
    machine: Machine,
    run: Run,
    crashesBefore = 0,
    predecessor?: RoleInstance,
  ) {
    this.index = index;
    this.address = spec.address;
    this.role = spec.role;
    this.setup = spec.setup;
    this.lazy = spec.lazy ?? false;
    this.machine = machine;
    this.log = new DiskLog(spec.disk ?? [], this);
    this.crashesBefore = crashesBefore;
    this.epoch = (predecessor?.epoch ?? 0) + 1;
    this.links = predecessor?.links ?? new Map();
    this.delayStream = predecessor?.delayStream;
    this.pickStream = predecessor?.pickStream;
    this.router = run.observers.getRouter(spec.role);
    this.run = run;
  }

  /** The view for observers. It is the same object for the lifetime of the role. */
  get view(): RoleView<unknown, unknown> {
    this.cachedView ??= new RoleInstanceView(this, this.run);
    return this.cachedView;
  }

  /** The random stream for timer delays. */
  get delays(): RandomStream {
    this.delayStream ??= this.run.streams(`timer/${this.address}`);
    return this.delayStream;
  }

  /** The random stream for `effects.pick`. */
  get picks(): RandomStream {
    if (this.pickStream === undefined) {
      const stream = this.run.streams(`pick/${this.address}`);
      this.pickStream = this.run.draws?.pickStream(stream) ?? stream;
    }
    return this.pickStream;
  }

  /** Draws from `picks`, so that a role that never picks needs no stream. */
  below(count: number): number {
    return this.picks.below(count);
  }

  beginFalseFlushes(): void {
    const { address, machine, run } = this;
    run.falseFlushes.push({ address, machine: machine.name, from: run.now, isLost: false });
  }

  endFalseFlushes(isLost: boolean): void {
    const { falseFlushes, now } = this.run;
    const index = falseFlushes.findLastIndex(({ address }) => address === this.address);
    falseFlushes[index] = { ...falseFlushes[index]!, until: now, isLost };
  }

  /** Returns the disk contents to pass to the current start. */
  survived(): RecoveredDisk<unknown> {
    const restarted = this.starts > 1 || this.machine.crashes > this.crashesBefore;
    const { killedAt } = this;
    const killFields = killedAt !== undefined && { keptPageCache: true as const, killedAt };
    const uptime = this.machine.hasRandomUptime && !restarted ? this.drawUptime() : undefined;
    this.uptime = uptime;
    return { restarted, ...this.log.survived(), ...killFields, ...(uptime && { uptime }) };
  }

  /** Draws up to 9 years, far more than any period, from a stream that nothing else uses. */
  private drawUptime(): Duration {
    if (this.uptime !== undefined) return this.uptime;
    const stream = this.run.streams(`uptime/${this.address}`);
    return (stream.below(0x1000000) * 0x1000000 + stream.below(0x1000000)) as Duration;
  }

  /** Returns the delay of a timer that is about to be set, less the part that has already passed. */
  applyPhase(timer: string, period: number): number {
    if (this.uptime === undefined || !this.role.periodicTimers?.includes(timer)) return period;
    this.firstPeriods ??= new Map();
    // A timer that is replaced before it fires stays in its first period.
    const wasFirst = this.firstPeriods.get(timer);
    const isFirst = wasFirst === undefined || (wasFirst && this.timers.has(timer));
    this.firstPeriods.set(timer, isFirst);
    return isFirst && period > 0 ? period - (this.uptime % period) : period;
  }

  /** The time at which the process last stopped, if the machine has kept its page cache since. */
  get killedAt(): LocalTime | undefined {
    return this.pageCacheLosses === this.machine.pageCacheLosses ? this.stoppedAt : undefined;
  }

  readMonotonicClock(): number {
    return this.machine.clock.count(this.run.now);
  }

  start(at: LocalTime, effects: Effects<AnyMessage, unknown>): unknown {
    const state = this.role.start(this.address, this.setup, this.survived(), at, effects);
    assertSynchronous(this.role, "start", state);
    return state;
  }

  handle(state: unknown, event: AnyEvent, effects: Effects<AnyMessage, unknown>): void {
    const { role } = this;
    if (event.kind === "disconnect")
      assertSynchronous(role, "onDisconnect", role.onDisconnect!(state, event, effects));
    else assertSynchronous(role, "handle", role.handle(state, event, effects));
  }

  /** Discards volatile state and cancels timers. The epoch change invalidates other events. */
  stop(run: Run): void {
    for (const slot of this.timers.values()) run.pending.queue.cancel(slot);
    this.timers.clear();
    this.pageCacheLosses = this.machine.pageCacheLosses;
    this.stoppedAt = this.machine.clock.read(run.now);
    this.started = false;
    this.state = undefined;
    this.shadow = undefined;
  }
}

export class RoleInstanceView implements RoleView<unknown, unknown> {
  readonly address: Address;
  readonly machine: string;
  readonly zone: string;
  readonly #instance: RoleInstance;
  readonly #run: Run;

  constructor(instance: RoleInstance, run: Run) {
    this.address = instance.address;
    this.machine = instance.machine.name;
    this.zone = instance.machine.zone;
    this.#instance = instance;
    this.#run = run;
  }

  get state(): Readonly<unknown> {
    return this.#instance.state as Readonly<unknown>;
  }

  get disk(): readonly unknown[] {
    return this.#instance.log.durable;
  }

  get clock(): LocalTime {
    return this.#instance.machine.clock.read(this.#run.now);
  }

  whenClockReads(reading: LocalTime): SimTime {
    const { now } = this.#run;
    const { clock } = this.#instance.machine;
    return clock.whenCounted(clock.count(now) + (reading - clock.read(now)), now);
  }

  get up(): boolean {
    return this.#instance.started;
  }

  get killedAt(): LocalTime | undefined {
    return this.#instance.killedAt;
  }

  get starts(): number {
    return this.#instance.starts;
  }
}
