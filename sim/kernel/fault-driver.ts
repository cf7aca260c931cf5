import type { Fault } from "./fault.ts";
import { createEffectMeter, type EffectMeter } from "./fault-effects.ts";
import type { Machine } from "./hardware/machine.ts";
import type { MachineFaults } from "./hardware/machine-faults.ts";
import type { Network } from "./hardware/network.ts";
import { eventKinds } from "./pending-events.ts";
import type { RandomStream } from "./random/random.ts";
import type { Run } from "./run.ts";
import type { SimulationOptions } from "./simulation-options.ts";
import { noCause, noIndex, traceCodes } from "./trace/trace.ts";

/**
 * A scheduled fault. `begins` and `ends` hold the queue slots of its start and end events while
 * they are pending.
 */
interface ScheduledFault {
  fault: Fault;
  readonly label: number;
  readonly random: RandomStream;
  begins: number | undefined;
  ends: number | undefined;
  inForce: boolean;
  /** The number of messages, machines, disk operations, writes or leaders that it has affected. */
  affected: number;
  meters?: readonly EffectMeter[];
  /** The event count when the fault last yielded. */
  yieldedAt?: number;
}

export class FaultDriver {
  private readonly run: Run;
  private readonly network: Network;
  private readonly machineFaults: MachineFaults;
  private readonly faults: ScheduledFault[] = [];
  private readonly machines: readonly Machine[];
  private readonly options: Pick<SimulationOptions, "replaceFault" | "isLeader">;
  private meteredAt = 0;

  constructor(
    run: Run,
    network: Network,
    machineFaults: MachineFaults,
    machines: readonly Machine[],
    { faults, replaceFault, isLeader }: SimulationOptions,
  ) {
    this.run = run;
    this.network = network;
    this.machineFaults = machineFaults;
    this.machines = machines;
    this.options = { ...(replaceFault && { replaceFault }), isLeader };
    for (const fault of faults) this.add(fault);
  }

  /** Schedules a fault. It starts immediately if its start time has passed. */
  add(fault: Fault): void {
    const { pending, now, recorder, streams, draws } = this.run;
    const index = this.faults.length;
    const { position = index } = fault;
    const stream = streams(`fault/${position}/${fault.name}`);
    const text = `${fault.name} ${fault.about}`;
    this.faults.push({
      fault,
      label: recorder.labels.add(text),
      random: draws?.faultStream(position, stream) ?? stream,
      begins: pending.add(Math.max(now, fault.from), eventKinds.faultBegins, index, noCause),
      ends: Number.isFinite(fault.until)
        ? pending.add(Math.max(now, fault.until), eventKinds.faultEnds, index, noCause)
        : undefined,
      inForce: false,
      affected: 0,
    });
  }

  /** Like `add`, but a fault that is due begins before the current step continues. */
  addDuringStep(fault: Fault): void {
    this.add(fault);
    const { now, current, pending } = this.run;
    if (fault.from > now) return;
    const index = this.faults.length - 1;
    pending.queue.cancel(this.faults[index]!.begins!);
    this.begin(index);
    this.run.current = current;
  }

  /** Queues a due fault behind the other events of this instant. Returns false once there are none. */
  yieldToOtherEvents(index: number): boolean {
    const scheduled = this.faults[index]!;
    const { pending, now, events } = this.run;
    if (scheduled.yieldedAt === events || scheduled.fault.until <= now) return false;
    scheduled.yieldedAt = events;
    scheduled.begins = pending.add(now, eventKinds.faultBegins, index, noCause);
    return true;
  }

  begin(index: number): void {
    if (this.run.now > this.meteredAt) this.readMeters();
    const scheduled = this.faults[index]!;
    const replacement = this.options.replaceFault?.(index);
    if (replacement !== undefined) {
      scheduled.fault = replacement;
      this.run.recorder.labels.names[scheduled.label] = this.describe(index);
    }
    const { fault, label } = scheduled;
    scheduled.begins = undefined;
    scheduled.inForce = true;
    this.run.begin(traceCodes["fault begins"], noIndex, noIndex, label, noCause);
    this.run.observers.fault(fault, "begin", this.run.now);
    this.chooseFilters();
    const { affects, machines, zones } = fault;
    if (affects !== undefined) {
      scheduled.meters = this.machines
        .filter(({ name, zone }) => machines.includes(name) || zones.includes(zone))
        .map((machine) => createEffectMeter(affects, machine, this.options.isLeader));
    } else if (fault.begin && !fault.filter) scheduled.affected = 1;
    this.machineFaults.acting = fault;
    fault.begin?.(this.machineFaults);
    this.machineFaults.acting = undefined;
    this.readMeters();
  }

  end(index: number): void {
    // A fault that outlasts another by no time has not kept their machine down.
    if (this.run.now > this.meteredAt) this.readMeters();
    const scheduled = this.faults[index]!;
    const { fault, label } = scheduled;
    scheduled.ends = undefined;
    scheduled.inForce = false;
    this.run.begin(traceCodes["fault ends"], noIndex, noIndex, label, noCause);
    this.run.observers.fault(fault, "end", this.run.now);
    this.chooseFilters();
    fault.end?.(this.machineFaults);
    for (const { stoppedBy, pausedBy } of this.machines)
      for (const faults of [stoppedBy, pausedBy])
        while (faults.length > 1 && faults.includes(fault)) faults.splice(faults.indexOf(fault), 1);
  }

  /**
   * Ends all active faults, cancels future ones, restarts or resumes every machine, and makes
   * stalled connections retransmit immediately.
   */
  endAll(): void {
    for (const [index, scheduled] of this.faults.entries()) {
      const { begins, ends, inForce } = scheduled;
      for (const slot of [begins, ends])
        if (slot !== undefined) this.run.pending.queue.cancel(slot);
      scheduled.begins = undefined;
      scheduled.ends = undefined;
      if (inForce) this.end(index);
    }
    this.machineFaults.heal();
    const { connections, links } = this.network;
    if (connections !== undefined) for (const link of links) connections.retransmitNow(link);
  }

  /** Returns the number of things that each fault has affected so far. */
  countEffects(): readonly number[] {
    if (this.run.now > this.meteredAt) this.readMeters();
    return this.faults.map(({ affected }) => affected);
  }

  private readMeters(): void {
    this.meteredAt = this.run.now;
    for (const scheduled of this.faults) {
      if (!scheduled.inForce || scheduled.meters === undefined) continue;
      const reading = scheduled.meters.reduce((sum, read) => sum + read(), 0);
      scheduled.affected = Math.max(scheduled.affected, reading);
    }
  }

  /** Returns the name and target of the fault at `index`. */
  describe(index: number): string {
    const { fault } = this.faults[index]!;
    return `${fault.name} ${fault.about}`;
  }

  /** Gives the network the active faults that filter messages. */
  private chooseFilters(): void {
    this.network.filters = this.faults.filter(
      ({ fault, inForce }) => inForce && fault.filter !== undefined,
    );
  }
}
