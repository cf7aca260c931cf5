/** The capacity with which a table meets the start of a workload. */

import type { DescribedCapacity, DescribedTable } from "../../engine/described-table.ts";
import { InputError } from "../../inputs/parsing.ts";
import { pickQuotas } from "../../systems/dynamodb/table-deployment.ts";
import { recordingWindow } from "../load.ts";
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
 * Returns a provisioned table as the first rate of the workload would have left it.
 *
 * @param table the table after the flags are applied
 */
export function withStartingCapacity<Table extends Partial<DescribedTable>>(
  table: Table,
  demand: CaseOptions,
  changes: Readonly<Record<string, string>> = {},
): Table {
  if (table.start === "new" || !hasAutoScaling(table))
    return withStartingBurst(table, demand, changes);
  const input = resolveInput(table, { ...demand, settings: pickQuotas(changes) });
  const { capacity, indexes } = serveFirstRate(input, buildTraffic(input));
  return { ...table, capacity, indexes };
}

/** Leaves the capacity as it is. A workload that has no plan starts without burst capacity. */
function withStartingBurst<Table extends Partial<DescribedTable>>(
  table: Table,
  demand: CaseOptions,
  changes: Readonly<Record<string, string>> = {},
): Table {
  if (table.start !== undefined || table.capacity?.mode !== "provisioned") return table;
  try {
    const input = resolveInput(table, { ...demand, settings: pickQuotas(changes) });
    const demands = listFirstDemands(input, buildTraffic(input));
    return mapCapacities(table, (capacity, at) => saveBurst(capacity, demands[at]!, input));
  } catch (error) {
    if (!(error instanceof RangeError || error instanceof InputError)) throw error;
    return mapCapacities(table, ({ savedBurst: _, ...capacity }) => capacity);
  }
}

/** @param convert gets position 0 for the table, and then those of its indexes */
function mapCapacities<Table extends Partial<DescribedTable>>(
  table: Table,
  convert: (capacity: DescribedCapacity, position: number) => DescribedCapacity,
): Table {
  const indexes = table.indexes?.map((index, at) =>
    index.capacity ? { ...index, capacity: convert(index.capacity, at + 1) } : index,
  );
  return { ...table, capacity: convert(table.capacity!, 0), ...(indexes && { indexes }) };
}

/** Returns the table with the capacity and the burst capacity that its first rate leaves. */
export function serveFirstRate(input: PlanInput, traffic: Traffic): DescribedTable {
  const { table } = input;
  if (table.start === "new" || !(table.capacity.mode === "provisioned" || hasAutoScaling(table)))
    return table;
  const demands = listFirstDemands(input, traffic);
  const gsis = table.indexes.filter(({ kind }) => kind === "global");
  // Without burst capacity, the auto scaling of a GSI has seen only the writes that the table served.
  const maxWrites = table.capacity.scaling?.write?.most ?? table.capacity.write ?? Infinity;
  const servedShare = table.start === undefined ? Math.min(1, maxWrites / demands[0]!.write) : 1;
  return mapCapacities(table, (capacity, at) => {
    const { read, write } = demands[at]!;
    const served = { read, write: at === 0 ? write : write * servedShare };
    const recorded = traffic.recorded?.resources[at && gsis.indexOf(table.indexes[at - 1]!) + 1];
    return saveBurst(scaleCapacity(capacity, served, recorded, input), demands[at]!, input);
  });
}

/** Returns the units per second that the table and each of its indexes get at the start. */
function listFirstDemands(input: PlanInput, traffic: Traffic): readonly ByDirection[] {
  const { table, log, overrides } = input;
  const { ends, gsiReads, indexWrites } = traffic.timeline;
  let startSegments = 1;
  while (
    log !== undefined &&
    startSegments < ends.length &&
    ends[startSegments]! <= recordingWindow / 1e6
  )
    startSegments += 1;
  const segments = Array.from({ length: startSegments }, (_, segment) => segment);
  const mean = (rates: ArrayLike<number>) => sumBy(segments, (at) => rates[at]!) / startSegments;
  const regionShare = input.regionShare.rates?.[0]?.perSecond ?? input.regionShare.perSecond;
  const [reads, writes] = [mean(traffic.timeline.read) * regionShare, mean(traffic.timeline.write)];
  const costs = traffic.costsAfterWrites(0, 0, listTenantRates(traffic.timeline, 0));
  const { gsiReadShare = traffic.gsiReadShare } = costs;
  const gsis = table.indexes.filter(({ kind }) => kind === "global");
  return [
    {
      read: reads * (1 - gsiReadShare) * costs.read,
      write: writes * (costs.write + sumLsiUnits(table, costs)),
    },
    ...table.indexes.map((index, position) => {
      const queries = index.name === overrides.index ? reads * gsiReadShare : 0;
      return {
        read: (gsiReads?.[gsis.indexOf(index)]?.[0] ?? queries) * costs.gsiRead,
        write: writes * (indexWrites?.[position]?.units[0] ?? costs.indexUnits[position]!),
      };
    }),
  ];
}

/** A rate below the capacity leaves full burst capacity. A load that is partly unknown gets none. */
function saveBurst(
  { savedBurst: _, ...capacity }: DescribedCapacity,
  demand: ByDirection,
  { firstRateFactor, unmodeled }: PlanInput,
): DescribedCapacity {
  if (capacity.mode !== "provisioned" || unmodeled.length > 0) return capacity;
  const isBelow = (direction: keyof ByDirection) =>
    firstRateFactor * demand[direction] < (1 - 1e-9) * (capacity[direction] ?? 1);
  return { ...capacity, savedBurst: { read: isBelow("read"), write: isBelow("write") } };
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
