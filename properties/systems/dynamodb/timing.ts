import { type Duration, us } from "../../../sim/kernel/time.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import type { SettingValues } from "../../contracts/guarantee.ts";
import type { Timing } from "../../contracts/timing.ts";

export const readDuration = (settings: SettingValues, name: keyof Config): Duration =>
  parseDuration(settings[name] ?? "")!;

/**
 * Derives DynamoDB's timeouts and clock tolerances from the settings. Random faults are scaled to
 * them. `clockDrift` is in parts per million.
 */
export function dynamodbTiming(settings: SettingValues): Timing {
  const lease = readDuration(settings, "leaderLease");
  const failover = us(Math.max(lease, 2 * readDuration(settings, "failureDetectionTimeout")));
  // Two clocks may err in opposite directions, so each gets less than half of the bound.
  const clockStep = us(0.4 * readDuration(settings, "leaseSafetyMargin"));
  return {
    failover,
    recovery: us(2.5 * failover + readDuration(settings, "routerEjectionTime")),
    rebuild: us(1.5 * failover + 2 * readDuration(settings, "recoveryRetryInterval")),
    clockStep,
    clockDrift: Math.min(100_000, Math.floor((clockStep * 1_000_000) / Math.max(1, lease))),
  };
}
