import type { Endpoint, Fault } from "../fault.ts";
import type { Streams } from "../random/random.ts";
import type { RoleInstance } from "../role-instance.ts";
import type { SimTime } from "../time.ts";
import type { MachineSpec } from "../topology.ts";
import { Disk } from "./disk.ts";
import { LocalClock } from "./local-clock.ts";
import { Processor } from "./processor.ts";

/**
 * An event that became due while its machine was paused and is deferred until the machine resumes.
 */
export interface DeferredEvent {
  /** The event's slot in the run's pending events. */
  readonly slot: number;
  readonly since: SimTime;
}

/**
 * A machine. Its roles share one disk, one processor and one clock. Faults can overlap, so the
 * machine counts the active crashes and pauses; `machine-faults.ts` acts on those counts.
 */
export class Machine {
  readonly name: string;
  readonly zone: string;
  readonly endpoint: Endpoint;
  /**
   * The machine's roles in start order, excluding lazy roles that have never been sent a message.
   */
  readonly instances: RoleInstance[] = [];
  readonly clock = new LocalClock();
  readonly processor: Processor;
  readonly disk: Disk;
  /**
   * True if the roles have started and the machine has not crashed since. A paused machine counts
   * as running.
   */
  running = false;
  /** The number of active faults that keep the machine down. */
  downs = 0;
  /** How many of the `downs` stop only the processes and leave the operating system running. */
  kills = 0;
  /** The number of active faults that keep the machine paused. */
  pauses = 0;
  /** The faults behind the latest stop and pause, oldest first. The last one stays after its end. */
  stoppedBy: Fault[] = [];
  pausedBy: Fault[] = [];
  /** The number of times that the machine has lost its page cache. */
  pageCacheLosses = 0;
  /** The number of times that the machine has stopped so far, for any reason. */
  crashes = 0;
  /**
   * True if the disk has been wiped. This also applies to lazy roles that are instantiated later.
   */
  wiped = false;
  pausedSince = 0 as SimTime;
  /** The total time spent paused, in µs. */
  stalled = 0;
  /** The events that became due during the current pause. */
  held: DeferredEvent[] = [];

  readonly bootsInstantly: boolean;
  readonly hasRandomUptime: boolean;
  readonly includedBacklog: number;

  constructor(spec: MachineSpec, streams: Streams) {
    this.bootsInstantly = spec.bootsInstantly === true;
    this.hasRandomUptime = spec.hasRandomUptime === true;
    this.includedBacklog = spec.includedBacklog ?? 0;
    this.name = spec.name;
    this.zone = spec.zone;
    this.endpoint = { machine: spec.name, zone: spec.zone };
    this.processor = new Processor(spec.cores ?? 1);
    this.disk = new Disk(spec, streams);
  }

  recordStop(fault: Fault | undefined): void {
    if (fault) this.stoppedBy = this.downs > 0 ? [...this.stoppedBy, fault] : [fault];
  }

  recordPause(fault: Fault | undefined): void {
    if (fault) this.pausedBy = this.pauses > 0 ? [...this.pausedBy, fault] : [fault];
  }

  get hasPower(): boolean {
    return this.downs === this.kills;
  }

  /** True if the processes accept connections, or will do so when the run begins. */
  get isListening(): boolean {
    return this.running || this.crashes === 0;
  }
}
