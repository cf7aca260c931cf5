/** The capacity with which a table meets the start of a workload. */

import type { DescribedCapacity, DescribedTable } from "../../engine/described-table.ts";
import { pickQuotas } from "../../systems/dynamodb/table-deployment.ts";
import { computeSustainedCapacity } from "./alarms.ts";
import type { PlanInput } from "./input.ts";
import { type CaseOptions, resolveInput } from "./options.ts";
import type { ThrottleSource } from "./recorded-demand.ts";
import { nearLimit } from "./throttle-causes.ts";
import { type ByDirection, listTenantRates, sumBy } from "./timeline.ts";
import { buildGeneratedTraffic } from "./traffic/generated-traffic.ts";
import { buildLogTraffic } from "./traffic/log-traffic.ts";
import { buildMetricsTraffic } from "./traffic/metrics-traffic.ts";
import { buildTenantTraffic } from "./traffic/tenant-traffic.ts";
import { sumLsiUnits, type Traffic } from "./traffic/traffic.ts";

export function buildTraffic(input: PlanInput): Traffic {
  const { log, metrics } = input;
  if (log !== undefined) return buildLogTraffic(input, log);
  if (input.tenants.length > 1) return buildTenantTraffic(input);
  const generated = buildGeneratedTraffic(input);
  return metrics === undefined ? generated : buildMetricsTraffic(input, metrics, generated);
}

export const hasAutoScaling = ({ capacity, indexes = [] }: Partial<DescribedTable>): boolean =>
  [capacity, ...indexes.map((index) => index.capacity)].some((each) => each?.scaling !== undefined);

/**
 * Returns a table with auto scaling as the first rate of the workload would have left it, unless
 * its `start` is "new". Any other table is returned unchanged.
 *
 * @param table the table after the flags are applied
 */
export function withStartingCapacity<Table extends Partial<DescribedTable>>(
  table: Table,
  demand: CaseOptions,
  changes: Readonly<Record<string, string>> = {},
): Table {
  if (table.start === "new" || !hasAutoScaling(table)) return table;
  const input = resolveInput(table, { ...demand, settings: pickQuotas(changes) });
  const { capacity, indexes } = scaleToFirstRate(input, buildTraffic(input));
  return { ...table, capacity, indexes };
}

/** A request log is too uneven for its first second to stand for its rate. */
const logStartSeconds = 60;

/** Returns the table with the capacity that auto scaling reaches at the workload's first rate. */
export function scaleToFirstRate(input: PlanInput, traffic: Traffic): DescribedTable {
  const { table, log, overrides } = input;
  if (table.start === "new" || !hasAutoScaling(table)) return table;
  const { ends, gsiReads, indexWrites } = traffic.timeline;
  let startSegments = 1;
  while (
    log !== undefined &&
    startSegments < ends.length &&
    ends[startSegments]! <= logStartSeconds
  )
    startSegments += 1;
  const segments = Array.from({ length: startSegments }, (_, segment) => segment);
  const mean = (rates: ArrayLike<number>) => sumBy(segments, (at) => rates[at]!) / startSegments;
  const regionShare = input.regionShare.rates?.[0]?.perSecond ?? input.regionShare.perSecond;
  const [reads, writes] = [mean(traffic.timeline.read) * regionShare, mean(traffic.timeline.write)];
  const costs = traffic.costsAfterWrites(0, 0, listTenantRates(traffic.timeline, 0));
  const { gsiReadShare = traffic.gsiReadShare } = costs;
  const gsis = table.indexes.filter(({ kind }) => kind === "global");
  return {
    ...table,
    capacity: scaleCapacity(
      table.capacity,
      {
        read: reads * (1 - gsiReadShare) * costs.read,
        write: writes * (costs.write + sumLsiUnits(table, costs)),
      },
      traffic.recorded?.resources[0],
      input,
    ),
    indexes: table.indexes.map((index, position) => {
      if (index.capacity === undefined) return index;
      const gsiPosition = gsis.indexOf(index);
      const queries = index.name === overrides.index ? reads * gsiReadShare : 0;
      const demand = {
        read: (gsiReads?.[gsiPosition]?.[0] ?? queries) * costs.gsiRead,
        write: writes * (indexWrites?.[position]?.units[0] ?? costs.indexUnits[position]!),
      };
      const recorded = traffic.recorded?.resources[gsiPosition + 1];
      return { ...index, capacity: scaleCapacity(index.capacity, demand, recorded, input) };
    }),
  };
}

/** Removes noise from the first data point, by averaging it with up to four similar ones after it. */
function averageFirstLevel(rates: Float64Array): number {
  const firstRates = [...rates.subarray(0, 5)];
  const end = firstRates.findIndex((rate) => Math.abs(rate - rates[0]!) > 0.2 * rates[0]!);
  const level = end === -1 ? firstRates : firstRates.slice(0, end);
  return sumBy(level, (rate) => rate) / level.length;
}

function scaleCapacity(
  capacity: DescribedCapacity,
  demand: ByDirection,
  recorded: Readonly<Record<keyof ByDirection, ThrottleSource>> | undefined,
  { scale: factor, config: { tableQuota } }: PlanInput,
): DescribedCapacity {
  const scaleDirection = (direction: keyof ByDirection) => {
    const policy = capacity.scaling?.[direction];
    if (policy === undefined) return {};
    const clamp = (units: number): number => Math.min(policy.most, Math.max(policy.least, units));
    const current = clamp(capacity[direction] ?? 0);
    // The auto scaling of a recorded table has seen only the requests that were served.
    const source = recorded?.[direction];
    const recordedUnits = source?.capacity?.scaling?.[direction] && source.rates.consumed;
    const rate =
      recordedUnits === undefined ? demand[direction] : factor * averageFirstLevel(recordedUnits);
    let units = computeSustainedCapacity(rate, current, policy);
    if (recordedUnits !== undefined && source!.causes.byPeriod[0] === "capacity") {
      // The recording starts at the capacity limit, so its consumption is that capacity.
      units = clamp(Math.round(factor * recordedUnits[0]!));
    } else if (recordedUnits !== undefined && rate <= nearLimit * current) {
      // The capacity in the definition can have served this rate, so it is kept.
      units = Math.min(units, current);
    }
    // The control plane rejects an increase beyond the table quota.
    return { [direction]: Math.min(units, Math.max(current, tableQuota)) };
  };
  return { ...capacity, ...scaleDirection("read"), ...scaleDirection("write") };
}
