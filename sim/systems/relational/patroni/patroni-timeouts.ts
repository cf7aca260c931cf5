/** Patroni corrects timeouts that break its rules instead of rejecting them (`config.py`). */

import { type Duration, seconds } from "../../../kernel/time.ts";
import { formatDuration } from "../../../parts/text/duration-text.ts";
import type { Config } from "../settings.ts";

const timeouts = [
  { name: "leaderLockTtl", native: "ttl", min: seconds(20) },
  { name: "leaderLockRenewalInterval", native: "loop_wait", min: seconds(1) },
  { name: "retryTimeout", native: "retry_timeout", min: seconds(3) },
] as const;

/**
 * Applies only if `explicitNames` has one of Patroni's own names. The model's names allow any
 * values, which short scenarios need.
 */
export function adjustTimeouts(config: Config, explicitNames: readonly string[]): Config {
  const written = timeouts.filter(({ native }) => explicitNames.includes(native));
  if (written.length === 0) return config;
  const raised = { ...config };
  for (const { name, min } of written) raised[name] = Math.max(config[name], min) as Duration;
  const { leaderLockTtl, leaderLockRenewalInterval, retryTimeout } = raised;
  const [{ min: minTtl }, { min: minLoop }] = timeouts;
  if (leaderLockTtl < minTtl || leaderLockRenewalInterval + 2 * retryTimeout <= leaderLockTtl)
    return raised;
  // Patroni requires loop_wait + 2 * retry_timeout <= ttl. It lowers loop_wait first, and then
  // retry_timeout.
  if (minLoop + 2 * retryTimeout <= leaderLockTtl)
    return { ...raised, leaderLockRenewalInterval: (leaderLockTtl - 2 * retryTimeout) as Duration };
  const wholeSeconds = Math.floor((leaderLockTtl - minLoop) / seconds(2));
  return { ...raised, leaderLockRenewalInterval: minLoop, retryTimeout: seconds(wholeSeconds) };
}

/** Returns a warning, or none if nothing was adjusted. */
export function describeAdjustment(requested: Config, adjusted: Config): readonly string[] {
  const changes = timeouts
    .filter(({ name }) => requested[name] !== adjusted[name])
    .map(
      ({ name, native }) =>
        `${native} from ${formatDuration(requested[name])} to ${formatDuration(adjusted[name])}`,
    );
  if (changes.length === 0) return [];
  return [
    `Patroni requires ttl >= 20, loop_wait >= 1, retry_timeout >= 3 and loop_wait + 2 * retry_timeout <= ttl. Like Patroni, the simulation changes ${changes.join(" and ")}.`,
  ];
}
