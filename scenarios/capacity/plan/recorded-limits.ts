/** The part of a plan's result that is taken from CloudWatch metrics instead of being simulated. */

import type { HotKey, ReachedLimit } from "../../../properties/capacity/capacity-plan.ts";
import { defaultMetricsKeys } from "../../inputs/metrics/metrics-as-log.ts";
import type { WorkloadFlagValues } from "../../inputs/workload/workload-flag-parser.ts";
import { roundRate } from "./limits.ts";
import type { Moment, PlanState } from "./setup.ts";
import { findMax, sumBy } from "./timeline.ts";
import type { Traffic } from "./traffic/traffic.ts";

/** Counts the recorded throttling that remains, and reports each hot partition behind it. */
export function summarizeRecordedThrottling({ recorded }: Traffic) {
  const { throttling = [], resources = [] } = recorded ?? {};
  const limits: ReachedLimit[] = [];
  const hotKeys: HotKey[] = [];
  for (const each of throttling) {
    const { resource, resourceKind, direction, cause, utilization, from, until } = each;
    if (cause !== "partition" || utilization <= 1) continue;
    const { partitionLimit: limit, rates } = resources
      .map((sources) => sources[direction])
      .find(({ name, kind }) => name === resource && kind === resourceKind)!;
    const demand = roundRate(utilization * limit);
    const reason = `${resourceKind === "gsi" ? "Index" : "Table"}${direction === "read" ? "Read" : "Write"}KeyRangeThroughputExceeded`;
    const names = { reason, resource, resourceKind, direction, kind: "partition" } as const;
    limits.push({ ...names, limit, demand, from, until, throttledAttempts: each.events });
    // The hot partition served `limit`, so the rest of the peak went to other keys.
    const otherKeysDemand = Math.max(0, findMax(rates.consumed ?? []) - limit);
    const share = roundRate(demand / (demand + otherKeysDemand));
    hotKeys.push({ resource, key: "an unknown key", direction, share, peak: demand, limit });
  }
  const throttledRequests = sumBy(throttling, (each) => each.throttledRequests);
  return { throttledRequests, limits, hotKeys };
}

/** Returns the flags with which a short run reproduces one moment of the metrics. */
export function buildRecordedMomentFlags(state: PlanState, moment: Moment): WorkloadFlagValues {
  if (state.traffic.recorded === undefined) return {};
  return {
    ...(!state.input.overrides.keys && { keys: formatKeysFlag(state, moment) }),
    ...buildGsiQueryFlags(state, moment),
  };
}

/** Returns a `--keys` value that includes the table's recorded hot key, if there is one. */
function formatKeysFlag({ input, traffic }: PlanState, { requests }: Moment): string {
  const { hotKeys } = summarizeRecordedThrottling(traffic);
  const hotKey = hotKeys.find(({ resource }) => resource === input.table.name);
  if (hotKey === undefined) return `${defaultMetricsKeys.keys}`;
  const units = requests[hotKey.direction] * traffic.costsAfterWrites(0)[hotKey.direction];
  return `hot:${Math.min(1, hotKey.peak / units).toFixed(3)}:${defaultMetricsKeys.keys}`;
}

/** Returns flags that add queries of the GSI with the highest read utilization. */
function buildGsiQueryFlags(
  { traffic: { recorded, timeline }, resources }: PlanState,
  { at, requests: { read, write }, capacities }: Moment,
): WorkloadFlagValues {
  const segment = Math.min(timeline.ends.length - 1, Math.floor(at / recorded!.period));
  // The GSIs follow the table in `resources` and `capacities`.
  const [busiest] = (timeline.gsiReads ?? [])
    .map((rates, gsi) => ({ position: gsi + 1, rate: rates?.[segment] ?? 0 }))
    .map((each) => ({ ...each, utilization: each.rate / capacities[each.position]!.read }))
    .sort((one, other) => other.utilization - one.utilization);
  if (busiest === undefined || busiest.rate < 1) return {};
  const mix = Object.entries({ put: write, get: read, query: busiest.rate })
    .map(([kind, rate]) => [kind, Math.round(rate)] as const)
    .filter(([, rate]) => rate > 0);
  return {
    requests: mix.map((entry) => entry.join("=")).join(),
    index: resources[busiest.position]!.name,
    rate: `${sumBy(mix, ([, rate]) => rate)}/s`,
    length: "3s",
  };
}
