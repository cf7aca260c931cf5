export interface ProportionInterval {
  readonly share: number;
  readonly low: number;
  readonly high: number;
}

/**
 * Computes the 95% Wilson score interval (Wilson 1927). Unlike the normal approximation, it stays
 * inside [0, 1] and has a nonzero width for a run without failures. Returns undefined if there were
 * no trials.
 */
export function computeWilsonInterval(
  successes: number,
  trials: number,
): ProportionInterval | undefined {
  if (trials === 0) return undefined;
  const z = 1.959964;
  const share = successes / trials;
  const spread = (z * z) / trials;
  const center = share + spread / 2;
  const half = z * Math.sqrt((share * (1 - share)) / trials + spread / (4 * trials));
  const scale = 1 + spread;
  return {
    share,
    // Return exactly 0 or 1 at the extremes, where rounding could be off in the last digit.
    low: successes === 0 ? 0 : (center - half) / scale,
    high: successes === trials ? 1 : (center + half) / scale,
  };
}
