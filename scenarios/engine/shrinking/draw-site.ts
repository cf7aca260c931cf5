import { avalanche } from "../../../sim/kernel/trace/fingerprint.ts";
import type { DrawKind } from "./draw.ts";
import type { Cause } from "./draw-causes.ts";

/**
 * All random draws of one kind and subject in one run. A draw is identified by its cause (a request
 * or background work) and by its index among that cause's draws.
 */
export class DrawSite {
  readonly kind: DrawKind;
  readonly subject: string;
  private readonly key: number;
  private readonly counts = new Map<Cause, number>();
  /** The values that are fixed (pinned) instead of hashed, by cause and index. */
  readonly pins: SitePins | undefined;

  constructor(kind: DrawKind, subject: string, seed: number, pins: SitePins | undefined) {
    this.kind = kind;
    this.subject = subject;
    this.pins = pins;
    let key = avalanche(seed);
    for (let at = 0; at < subject.length; at += 1) key = avalanche(key + subject.charCodeAt(at));
    this.key = key;
  }

  nextIndex(cause: Cause): number {
    const index = this.counts.get(cause) ?? 0;
    this.counts.set(cause, index + 1);
    return index;
  }

  /** A pseudorandom integer in [0, count) that depends only on the seed and the draw's identity. */
  hashBelow(count: number, cause: Cause, index: number): number {
    const hash = avalanche(avalanche(this.key ^ cause) + index) >>> 0;
    return Math.floor((hash / 0x1_0000_0000) * count);
  }
}

export type SitePins = Map<Cause, number[]>;
