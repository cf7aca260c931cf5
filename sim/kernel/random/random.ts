/**
 * Named random streams derived from one seed. Each purpose has its own stream, so an extra draw in
 * one place affects nothing else, and two systems can receive identical requests.
 *
 * The generator is seedrandom's `tychei`. Sweeps use consecutive seeds, for which the package's
 * other fast generators (xor128, xorwow, xorshift7) produce correlated first values. Its default,
 * ARC4, is eight times slower to initialize and to sample.
 */

import seedrandom from "seedrandom";

export interface RandomStream {
  /** Returns a uniform integer in [0, 2^32). */
  u32(): number;
  /**
   * Returns a uniform integer in [0, count). It is unbiased up to 2^32, and the bias is negligible
   * above that.
   */
  below(count: number): number;
}

export type Streams = (purpose: string) => RandomStream;

/**
 * Creates the stream factory for a run. The same seed and purpose always return the same stream in
 * its initial state.
 */
export const createStreams =
  (seed: number): Streams =>
  (purpose) =>
    new SeededStream(`${seed}/${purpose}`);

const u32Range = 0x1_0000_0000;

/** A class, because a run has thousands of streams and instances share their methods. */
class SeededStream implements RandomStream {
  private readonly nextInt32: () => number;

  constructor(seed: string) {
    this.nextInt32 = seedrandom.tychei(seed).int32;
  }

  u32(): number {
    return this.nextInt32() >>> 0;
  }

  below(count: number): number {
    if (count >= u32Range) return count === u32Range ? this.u32() : this.belowLargeCount(count);
    // Coerce to uint32 so that the engine can use integer division.
    const bound = count >>> 0;
    for (;;) {
      const draw = this.u32();
      const rest = draw % bound;
      // Reject values above the largest multiple of `count`, which would bias the result.
      if (draw - rest <= u32Range - bound) return rest;
    }
  }

  /** Scales a 53-bit fraction, which is the full precision of a double. */
  private belowLargeCount(count: number): number {
    const fraction = (this.u32() * 0x20_0000 + (this.u32() >>> 11)) / 0x20_0000_0000_0000;
    return Math.floor(fraction * count);
  }
}
