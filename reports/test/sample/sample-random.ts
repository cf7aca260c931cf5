/** Returns a random integer from 0 to `sides` - 1. */
export type SampleRandom = (sides: number) => number;

/**
 * A small random number generator for samples, so that golden charts do not depend on the
 * simulation kernel.
 */
export function createSampleRandom(seed: number): SampleRandom {
  let state = seed | 0;
  return (sides) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) | 0;
    const mixed = Math.imul(state ^ (state >>> 15), 0x2c1b3c6d);
    return ((mixed ^ (mixed >>> 13)) >>> 0) % sides;
  };
}

/** Returns a value that is usually near 0 and rarely near `max`, like a latency. */
export function drawSkewed(random: SampleRandom, max: number): number {
  const fraction = random(1_000) / 1_000;
  return Math.round(fraction * fraction * fraction * fraction * max);
}
