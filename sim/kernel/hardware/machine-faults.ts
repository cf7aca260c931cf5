import { assert } from "../assert.ts";
import type { Fault, FaultActions } from "../fault.ts";
import type { MachineChange } from "../observer.ts";
import { eventKinds } from "../pending-events.ts";
import { shutdownSignal, stepDownSignal } from "../role.ts";
import type { RoleInstance } from "../role-instance.ts";
import type { Run } from "../run.ts";
import type { Duration, SimTime } from "../time.ts";
import { noIndex, traceCodes } from "../trace/trace.ts";
import type { UnflushedWritePolicy } from "./disk-log.ts";
import type { DeferredEvent, Machine } from "./machine.ts";
import type { Network } from "./network.ts";

/**
 * Applies faults to machines. Faults can overlap, so a machine restarts or resumes only when the
 * last crash or pause that affects it ends. Incrementing a role instance's `epoch` invalidates the
 * events that are already queued for it.
 *
 * A machine's `downs` counts the active faults that keep it down, and `kills` those among them that
 * leave its operating system running. A "served" event is a message that the processor is working
 * on.
 */
export class MachineFaults implements FaultActions {
  /** The fault that is beginning. */
  acting: Fault | undefined;
  private readonly run: Run;
  private readonly network: Network;
  private readonly machines: ReadonlyMap<string, Machine>;
  private readonly start: (machine: Machine) => void;
  /** For each machine that is shutting down, its stop event and the number of active faults. */
  private readonly shutdowns = new Map<Machine, { readonly slot: number; faults: number }>();
  /** For each machine, the number of active kills that a supervisor ends instead of their fault. */
  private readonly supervisedKills = new Map<Machine, number>();

  /** `start` starts all roles of a machine. */
  constructor(
    run: Run,
    network: Network,
    machines: ReadonlyMap<string, Machine>,
    start: (machine: Machine) => void,
  ) {
    this.run = run;
    this.network = network;
    this.machines = machines;
    this.start = start;
  }

  get now(): SimTime {
    return this.run.now;
  }

  machinesIn(zone: string): readonly string[] {
    return [...this.machines.values()]
      .filter((machine) => machine.zone === zone)
      .map(({ name }) => name);
  }

  zoneOf(machine: string): string {
    return this.getMachine(machine).zone;
  }

  crash(name: string): void {
    this.stop(this.getMachine(name), true);
  }

  kill(name: string): void {
    const machine = this.getMachine(name);
    const { pending, now, current } = this.run;
    const delays = machine.instances.flatMap(({ started, role, setup, state }) =>
      started ? (role.respawnTime?.(setup, state, machine.clock.read(now)) ?? []) : [],
    );
    this.stop(machine, false);
    if (delays.length === 0) return;
    this.supervisedKills.set(machine, (this.supervisedKills.get(machine) ?? 0) + 1);
    pending.add(now + Math.min(...delays), eventKinds.respawn, this.indexOf(machine), current);
  }

  endKill(name: string): void {
    const machine = this.getMachine(name);
    const supervised = this.supervisedKills.get(machine) ?? 0;
    if (supervised > 0) this.supervisedKills.set(machine, supervised - 1);
    else this.respawn(machine);
  }

  /** Starts killed processes again, unless another fault keeps the machine down. */
  respawn(machine: Machine): void {
    if (machine.kills === 0) return;
    machine.kills--;
    this.restart(machine.name);
  }

  restart(name: string): void {
    const machine = this.getMachine(name);
    if (machine.downs === 0 || --machine.downs > 0) return;
    for (const instance of machine.instances) instance.epoch++;
    this.reportChange(machine, "restart");
    if (machine.pauses === 0) this.start(machine);
  }

  shutDown(name: string): void {
    const machine = this.getMachine(name);
    const shutdown = this.shutdowns.get(machine);
    machine.recordStop(this.acting);
    if (shutdown !== undefined) {
      shutdown.faults++;
      return;
    }
    const { pending, now, current } = this.run;
    let longestShutdown = 0;
    for (const instance of machine.instances) {
      const { started, role, setup, state } = instance;
      const duration = started ? (role.shutdownTime?.(setup, state) ?? 0) : 0;
      if (duration === 0) continue;
      longestShutdown = Math.max(longestShutdown, duration);
      this.signal(instance, shutdownSignal);
    }
    if (longestShutdown === 0) return this.stop(machine, false);
    const slot = pending.add(
      now + longestShutdown,
      eventKinds.stop,
      this.indexOf(machine),
      current,
    );
    this.shutdowns.set(machine, { slot, faults: 1 });
  }

  startUp(name: string): void {
    const shutdown = this.shutdowns.get(this.getMachine(name));
    if (shutdown === undefined) this.respawn(this.getMachine(name));
    else shutdown.faults--;
  }

  /** Stops a machine whose shutdown time is over, and restarts it if no fault keeps it down. */
  finishShutdown(machine: Machine): void {
    const { faults } = this.shutdowns.get(machine)!;
    this.shutdowns.delete(machine);
    this.stop(machine, false);
    machine.downs += faults;
    machine.kills += faults;
    this.respawn(machine);
  }

  stepDown(name: string): void {
    for (const instance of this.getMachine(name).instances) {
      const { started, role, setup, timers } = instance;
      if (started && role.acceptsStepDown?.(setup) && !timers.has(stepDownSignal))
        this.signal(instance, stepDownSignal);
    }
  }

  pause(name: string): void {
    const machine = this.getMachine(name);
    machine.recordPause(this.acting);
    if (machine.pauses++ > 0) return;
    machine.pausedSince = this.run.now;
    this.reportChange(machine, "pause");
  }

  resume(name: string): void {
    const machine = this.getMachine(name);
    if (machine.pauses === 0 || --machine.pauses > 0) return;
    this.reportChange(machine, "resume");
    machine.stalled += this.run.now - machine.pausedSince;
    machine.processor.stall(machine.pausedSince, this.run.now);
    for (const deferred of machine.held) this.resumeEvent(machine, deferred);
    machine.held = [];
    if (!machine.running && machine.downs === 0) this.start(machine);
  }

  wipe(name: string): void {
    const machine = this.getMachine(name);
    machine.wiped = true;
    for (const instance of machine.instances) instance.log.wipe();
    this.reportChange(machine, "wipe");
  }

  /** Sets what a crash does to the machine's unflushed records. */
  unsynced(machine: string, keep: UnflushedWritePolicy): void {
    this.getMachine(machine).disk.keep = keep;
  }

  lieAboutFlush(machine: string, on: boolean): void {
    this.getMachine(machine).disk.lying = on;
  }

  slowDisk(machine: string, factor: number): void {
    assert(factor > 0, `the disk slowdown factor must be greater than 0, got ${factor}`);
    this.getMachine(machine).disk.slowness = factor;
  }

  jumpClock(machine: string, by: Duration): void {
    this.getMachine(machine).clock.jump(by);
  }

  driftClock(name: string, partsPerMillion: number): void {
    const machine = this.getMachine(name);
    machine.clock.drift(partsPerMillion, this.run.now);
    this.retimeTimers(machine);
  }

  /** Resumes and restarts every machine that is paused or down. */
  heal(): void {
    for (const machine of this.machines.values()) {
      const { name, downs, pauses } = machine;
      machine.kills = 0;
      for (let remaining = pauses; remaining > 0; remaining--) this.resume(name);
      for (let remaining = downs; remaining > 0; remaining--) this.restart(name);
    }
  }

  /** Stops a machine's processes. Its operating system keeps running unless it loses power. */
  private stop(machine: Machine, losesPower: boolean): void {
    machine.recordStop(this.acting);
    if (!losesPower) machine.kills++;
    if (machine.downs++ === 0) this.stopProcesses(machine, losesPower);
    else if (losesPower) machine.pageCacheLosses++;
    this.network.connections?.closeAll(machine, !machine.hasPower);
  }

  private stopProcesses(machine: Machine, losesPower: boolean): void {
    const shutdown = this.shutdowns.get(machine);
    if (shutdown !== undefined) {
      this.shutdowns.delete(machine);
      this.run.pending.queue.cancel(shutdown.slot);
      machine.downs += shutdown.faults;
      machine.kills += shutdown.faults;
    }
    machine.crashes++;
    for (const instance of machine.instances) instance.epoch++;
    this.reportChange(machine, "crash");
    const hasDiskFault = machine.disk.lying || machine.disk.keep !== "drawn";
    // A disk fault discards the page cache along with the process, as LazyFS does in Jepsen's tests.
    const losesPageCache = losesPower || hasDiskFault;
    if (machine.running) this.stopRoles(machine, losesPageCache);
    if (losesPageCache) machine.pageCacheLosses++;
  }

  private stopRoles(machine: Machine, losesPageCache: boolean): void {
    const { keep: unflushedPolicy, draws: random } = machine.disk;
    machine.running = false;
    this.run.generation++;
    this.dropHeld(machine);
    machine.processor.reset(this.run.now);
    this.network.forgetWork(machine);
    for (const instance of machine.instances) {
      instance.stop(this.run);
      if (!losesPageCache) instance.log.writeBack();
      else
        instance.log.crash(
          unflushedPolicy,
          this.run.draws?.crashStream(instance, random) ?? random,
        );
    }
  }

  private indexOf({ name }: Machine): number {
    return [...this.machines.keys()].indexOf(name);
  }

  /** Delivers a signal as a timer event that is due now. */
  private signal(instance: RoleInstance, name: string): void {
    const { pending, now, current } = this.run;
    const slot = pending.add(now, eventKinds.timer, instance.index, current);
    pending.value[slot] = instance.machine.clock.count(now);
    pending.what[slot] = name;
    instance.timers.set(name, slot);
  }

  private getMachine(name: string): Machine {
    const machine = this.machines.get(name);
    assert(machine !== undefined, `a fault refers to unknown machine "${name}"`);
    return machine;
  }

  /** Records a machine change in the trace and notifies the observers. */
  private reportChange(machine: Machine, change: MachineChange): void {
    const { recorder, observers, now, current } = this.run;
    const label = recorder.labels.of(machine.name);
    recorder.record(now, traceCodes[change], noIndex, noIndex, label, current);
    observers.machine(machine.name, change, now);
  }

  /** Discards the events that were deferred while the machine was paused. */
  private dropHeld(machine: Machine): void {
    const { pending } = this.run;
    for (const { slot } of machine.held) {
      if (pending.isMessage(slot)) this.network.dropQueued(slot);
      else if (pending.kind[slot] === eventKinds.timer)
        for (const { timers } of machine.instances) removeTimerBySlot(timers, slot);
      pending.release(slot);
    }
    machine.held = [];
  }

  /**
   * Requeues a deferred event. Interrupted processor work still needs its remaining time; other
   * events are due immediately.
   */
  private resumeEvent(machine: Machine, { slot, since }: DeferredEvent): void {
    const { pending, now } = this.run;
    const remaining = pending.kind[slot] === eventKinds.served ? since - machine.pausedSince : 0;
    if (pending.isMessage(slot)) this.network.recordHold(slot, machine.pausedBy[0], now - since);
    pending.stalled[slot] = machine.stalled;
    pending.queue.requeue(now + remaining, slot);
  }

  /** Reschedules pending timers after the clock's drift rate has changed. */
  private retimeTimers(machine: Machine): void {
    const { pending, now } = this.run;
    const monotonicNow = machine.clock.count(now);
    for (const instance of machine.instances) {
      for (const [timer, slot] of instance.timers) {
        const deadline = pending.value[slot]!;
        // The timer is already due. It fires at this instant or when the current pause ends.
        if (deadline <= monotonicNow) continue;
        const dueAt = machine.clock.whenCounted(deadline, now);
        const newSlot = pending.add(dueAt, eventKinds.timer, instance.index, pending.cause[slot]!);
        pending.value[newSlot] = deadline;
        pending.what[newSlot] = timer;
        pending.queue.cancel(slot);
        instance.timers.set(timer, newSlot);
      }
    }
  }
}

function removeTimerBySlot(timers: Map<string, number>, slot: number): void {
  for (const [timer, timerSlot] of timers) if (timerSlot === slot) timers.delete(timer);
}
