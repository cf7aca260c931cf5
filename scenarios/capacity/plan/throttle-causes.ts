/**
 * Infers why a table or GSI throttled in each period of its CloudWatch metrics. "capacity" is the
 * limit of the whole table or GSI, "bursts" is that limit exceeded for only a part of the period,
 * and "partition" is the limit of one partition, which DynamoDB calls a key range.
 */

import type { ThrottleCause } from "../../../properties/capacity/capacity-plan.ts";
import type { Direction } from "../../../sim/systems/dynamodb/admission/demand.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import type { DescribedCapacity } from "../../engine/described-table.ts";
import { findMax } from "./timeline.ts";
import type { ObservedRates } from "./traffic/metric-rates.ts";

export interface RecordedResource {
  readonly direction: Direction;
  readonly rates: ObservedRates;
  /** The capacity in the table's definition, before the flags. Absent without a definition. */
  readonly capacity: DescribedCapacity | undefined;
}

export interface ThrottleCauses {
  /** The cause in each period that has throttle events. */
  readonly byPeriod: readonly (ThrottleCause | undefined)[];
  /** The lowest limit that the table or GSI can have had in each period, in units per second. */
  readonly limits: Float64Array;
  /** The peak that it had served before the metrics, as far as they show it. */
  readonly previousPeak: number;
}

/** Consumption above this fraction of a limit counts as having reached it. */
export const nearLimit = 0.9;

/** Auto scaling has reacted to a constant load after this many seconds. */
const scalingSeconds = 900;

export function inferThrottleCauses(
  resource: RecordedResource,
  period: number,
  config: Config,
): ThrottleCauses {
  const { capacity, rates } = resource;
  const { consumed, events = [], keyRangeEvents } = rates;
  const isProvisioned = capacity?.mode === "provisioned";
  const limits =
    consumed === undefined || events.length === 0
      ? new Float64Array(events.length)
      : (isProvisioned ? listProvisionedLimits : listOnDemandLimits)(resource, period, config);
  // Warm throughput is only a lower bound. Consumption above it shows that it was not the limit.
  const isAtLimit = (at: number): boolean =>
    events[at]! > 0 &&
    consumed![at]! >= nearLimit * limits[at]! &&
    (isProvisioned || consumed![at]! * nearLimit <= limits[at]!);
  const classify = (at: number): ThrottleCause => {
    const isKeyRange = keyRangeEvents !== undefined && keyRangeEvents[at]! >= events[at]! / 2;
    // DynamoDB also reports a key range if an on-demand table exceeds its warm throughput.
    if (isKeyRange && (isProvisioned || consumed === undefined)) return "partition";
    if (consumed === undefined) return "unknown";
    // The first and the last period of an overload are throttled only in part.
    if (isAtLimit(at - 1) || isAtLimit(at) || isAtLimit(at + 1)) return "capacity";
    if (isKeyRange) return "partition";
    if (capacity === undefined) return keyRangeEvents === undefined ? "unknown" : "capacity";
    // A burst must use up the burst capacity before the table as a whole throttles it.
    const units = (consumed[at]! + (consumed[at - 1] ?? 0)) * period;
    const canUseUpBurst = isProvisioned && period > config.burstSeconds;
    const isBurst = canUseUpBurst && units >= limits[at]! * config.burstSeconds;
    return isBurst || keyRangeEvents !== undefined ? "bursts" : "partition";
  };
  const byPeriod = Array.from(events, (count, at) => (count > 0 ? classify(at) : undefined));
  const isLimitedByWarmThroughput = (at: number): boolean =>
    !isProvisioned && byPeriod[at] === "capacity" && limits[at]! < getMaximum(resource, config);
  const firstWarmLimited = byPeriod.findIndex(
    (_, at) => isLimitedByWarmThroughput(at) && isAtLimit(at),
  );
  const previousPeak =
    firstWarmLimited === -1 ? Math.ceil(findMax(consumed ?? [])) : limits[firstWarmLimited]! / 2;
  return { byPeriod, limits, previousPeak };
}

function listProvisionedLimits(
  { capacity, direction, rates }: RecordedResource,
  period: number,
): Float64Array {
  const consumed = rates.consumed!;
  const policy = capacity!.scaling?.[direction];
  if (policy === undefined) return consumed.map(() => capacity![direction] ?? 1);
  const { least, most, target = 0.7 } = policy;
  const periods = Math.ceil(scalingSeconds / period);
  return consumed.map((_, at) => {
    let sustained = at < periods ? 0 : consumed[at]!;
    for (let before = Math.max(0, at - periods); before < at; before += 1) {
      sustained = Math.min(sustained, consumed[before]!);
    }
    return Math.min(most, Math.max(least, sustained / target));
  });
}

const getMaximum = ({ capacity, direction }: RecordedResource, { tableQuota }: Config): number =>
  Math.min(tableQuota, capacity?.[direction === "read" ? "maxRead" : "maxWrite"] ?? tableQuota);

/** An on-demand table serves twice the peak that it has reached long enough ago. */
function listOnDemandLimits(
  resource: RecordedResource,
  period: number,
  config: Config,
): Float64Array {
  const { capacity, direction, rates } = resource;
  const consumed = rates.consumed!;
  const initial =
    direction === "read"
      ? (capacity?.warmRead ?? 2 * config.peakRead)
      : (capacity?.warmWrite ?? 2 * config.peakWrite);
  const maximum = getMaximum(resource, config);
  const delay = Math.ceil(config.onDemandScalingDelay / 1e6 / period);
  let limit = initial;
  if (rates.events![0] === 0 && consumed[0]! > initial) limit = 2 * consumed[0]!;
  return consumed.map((rate, at) => {
    limit = Math.max(limit, 2 * (consumed[at - delay] ?? 0));
    return rate >= nearLimit * maximum ? maximum : Math.min(maximum, limit);
  });
}
