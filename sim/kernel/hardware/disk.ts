import { type Sampler, sampler } from "../random/distribution.ts";
import type { DrawSource } from "../random/draw-source.ts";
import type { RandomStream, Streams } from "../random/random.ts";
import type { Duration, SimTime } from "../time.ts";
import type { MachineSpec } from "../topology.ts";
import type { UnflushedWritePolicy } from "./disk-log.ts";
import { Processor } from "./processor.ts";

const zeroLatency: Sampler = () => 0 as Duration;

export class Disk {
  /** The latency multiplier; 1 is normal speed. */
  slowness = 1;
  slowedOperations = 0;
  /** If true, the disk acknowledges flushes without making the data durable. */
  lying = false;
  /** What a crash does to unflushed records. */
  keep: UnflushedWritePolicy = "drawn";
  /** The random stream that decides which unflushed records survive a crash. */
  readonly draws: RandomStream;
  /** With group commit, requests queue in the role, so even one long transfer is saturation. */
  readonly transfers = new Processor(1, 0);

  private readonly flushTime: Sampler;
  private readonly readTime: Sampler;
  private readonly flushes: RandomStream;
  private readonly reads: RandomStream;
  /** In bytes per second. 0 means unlimited. */
  private readonly bandwidth: number;
  private readonly includedBacklog: number;

  constructor(spec: MachineSpec, streams: Streams) {
    this.flushTime = spec.flush === undefined ? zeroLatency : sampler(spec.flush);
    this.readTime = spec.read === undefined ? zeroLatency : sampler(spec.read);
    this.flushes = streams(`disk/${spec.name}`);
    this.reads = streams(`disk/${spec.name}/read`);
    this.draws = streams(`disk/${spec.name}/crash`);
    this.bandwidth = spec.diskBandwidth ?? 0;
    this.includedBacklog = spec.includedBacklog ?? 0;
  }

  /**
   * Returns the completion time of an append of `bytes` that is issued now. Transfers are
   * serialized; flushes overlap.
   */
  flushed(now: SimTime, bytes: number, source?: DrawSource): number {
    const override = source?.diskTime("write", this.flushTime, this.flushes);
    const flush = this.applySlowdown(override ?? this.flushTime(this.flushes));
    if (this.bandwidth === 0 || bytes === 0) return now + flush;
    const transfer = this.applySlowdown(Math.ceil((bytes / this.bandwidth) * 1_000_000));
    const included = Math.round(this.includedBacklog * this.slowness);
    return this.transfers.admit(now, transfer as Duration, included) + flush;
  }

  /** Returns the completion time of a page read that is issued now. */
  read(now: SimTime, source?: DrawSource): number {
    const override = source?.diskTime("read", this.readTime, this.reads);
    return now + this.applySlowdown(override ?? this.readTime(this.reads));
  }

  private applySlowdown(time: number): number {
    if (this.slowness === 1 || time === 0) return time;
    this.slowedOperations++;
    return Math.round(time * this.slowness);
  }
}
