/** Patroni corrects timeouts that break its rules instead of rejecting them (`config.py`). */

import { type Duration, ms, seconds } from "../../../kernel/time.ts";
import { SettingValueError } from "../../../parts/settings/setting.ts";
import { formatDuration } from "../../../parts/text/duration-text.ts";
import type { Config } from "../settings.ts";

const timeouts = [
  { name: "leaderLockTtl", native: "ttl", min: seconds(20), modelMin: ms(100) },
  { name: "leaderLockRenewalInterval", native: "loop_wait", min: seconds(1), modelMin: ms(10) },
  { name: "retryTimeout", native: "retry_timeout", min: seconds(3), modelMin: ms(10) },
] as const;

/**
 * Applies only if `explicitNames` has one of Patroni's own names. The model's names allow values
 * down to `modelMin`, which short scenarios need.
 *
 * @throws SettingValueError for a lower value under one of the model's names
 */
export function adjustTimeouts(config: Config, explicitNames: readonly string[]): Config {
  for (const { name, native, modelMin } of timeouts) {
    const usesModelName = explicitNames.includes(name) && !explicitNames.includes(native);
    if (!usesModelName || config[name] >= modelMin) continue;
    throw new SettingValueError(
      `invalid value "${formatDuration(config[name])}" for setting ${name}: expected at least ${formatDuration(modelMin)}`,
    );
  }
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
