/** Converts the totals of a plan to the usage that its bill is computed from. */

import { describeUnobserved } from "../../../properties/capacity/recorded-metrics-text.ts";
import type { StorageGrowth, Usage, UsedUnits } from "../../../properties/results/bills.ts";
import { secondsPerMonth } from "../../../properties/systems/dynamodb/billing/monthly-bill.ts";
import { deleteUnits } from "../../../sim/parts/items/capacity-units.ts";
import { storedBytes } from "../../../sim/parts/items/item-size.ts";
import { countOtherBilledRegions } from "../../../sim/systems/dynamodb/global-tables/regions.ts";
import type { DescribedTable } from "../../engine/described-table.ts";
import { buildTableSpec } from "../../systems/dynamodb/table-spec.ts";
import type { Flow } from "./flows.ts";
import {
  addIndexWrites,
  buildIndexModels,
  computeBilledBytes,
  estimateIndexBytes,
  type IndexModel,
} from "./index-entries.ts";
import { roundRate } from "./limits.ts";
import { computeItemLifetime } from "./population.ts";
import { computeReadGrowth } from "./read-growth.ts";
import type { PlanState } from "./setup.ts";
import { sumBy, toMicroseconds } from "./timeline.ts";
import { type Costs, createCosts, sumLsiUnits } from "./traffic/traffic.ts";

/**
 * @param expiries the result of `computeExpiryRates`
 * @param writtenShare the share of the writes that provisioned capacity can serve
 */
export function computeUsage(
  state: PlanState,
  length: number,
  expiries: readonly number[],
  writtenShare: number,
): Omit<Usage, "capacity"> {
  const { input, resources, recorders, reads, gsiReads, writes, stream } = state;
  const { table, config } = input;
  const flows = [reads, writes, ...gsiReads];
  const regions = countBilledRegions(state);
  const busiest = resources.map(({ spec }, position) => ({
    of: spec.name,
    read: roundRate(recorders[position]!.read.peakConsumed),
    write: roundRate(recorders[position]!.write.peakConsumed),
  }));
  const regionNames = listRegionNames(table);
  const overhead = computeInitialOverhead(state, buildIndexModels(table, input.workload));
  const shards = resources[0]!.partitions.write.length;
  return {
    length: toMicroseconds(length),
    units: listUsedUnits(state, expiries, length),
    storedBytes: computeStorage(state, length).end,
    ...(overhead > 0 && { initialOverheadBytes: Math.round(regions * overhead) }),
    ...projectStorage(state, length, writtenShare),
    ...(regionNames.length > 0 && { regionNames }),
    ...(regions > 1 && { regions }),
    ...(table.tableClass && { tableClass: table.tableClass }),
    streamReads: stream ? Math.round((shards * length * 1e6) / config.streamPollInterval) : 0,
    streamReader: "lambda",
    busiest: busiest.filter(({ read, write }) => read + write > 0),
    throttled: Math.round(sumBy(flows, ({ throttled }) => throttled)),
    attempts: Math.round(sumBy(flows, ({ served, throttled }) => served + throttled)),
    ...(state.traffic.assumesMoreItems?.(writes.served) && { assumesMoreItems: true }),
    untold: describeUnobserved(state.traffic.recorded?.unobserved).map(
      (what) => `${what}, which the metrics and the table's definition do not show`,
    ),
  };
}

/** Leaves out a witness, which is not billed, and the placeholders for unknown Regions. */
export const listRegionNames = (table: Partial<DescribedTable>): readonly string[] =>
  (table.regions ?? [table.region ?? ""]).filter(
    (name) => /^[a-z]+(?:-[a-z]+)+-\d+$/.test(name) && name !== table.strong?.witness,
  );

export const countBilledRegions = ({ input: { table } }: PlanState): number =>
  table.strong === undefined
    ? (table.regions?.length ?? 1)
    : 1 + countOtherBilledRegions(buildTableSpec(table));

/** Returns the bill's lines of request units. `expected` also counts the throttled requests. */
function listUsedUnits(
  state: PlanState,
  expiryRates: readonly number[],
  length: number,
): UsedUnits[] {
  const expiries = sumBy(expiryRates, (rate) => rate);
  const { totals, input, reads, gsiReads, writes } = state;
  const { index: queriedIndex = "" } = input.overrides;
  const otherRegions = countBilledRegions(state) - 1;
  const indexUnits = sumBy(totals.indexUnits, (units) => units);
  const readLine = (units: number, cost: (costs: Costs) => number, flow = reads) => {
    const counted = countUnits(state, flow, units);
    const growth = computeReadGrowth(state, length, cost)?.mean ?? 1;
    // The reads that a growing table throttles are the later ones, which cost more than the rest.
    const served = flow === reads ? totals.read : flow.gsiUnits;
    const planned =
      growth !== 1 && counted.expected !== undefined && served > 0
        ? (units * flow.resource.read.requested) / served
        : (counted.expected ?? counted.units);
    const expected = Number((planned * growth).toPrecision(10));
    return { kind: "read" as const, ...counted, ...(growth !== 1 && { expected }) };
  };
  const writeLine = (units: number) => ({
    kind: "write" as const,
    ...countUnits(state, writes, units),
  });
  const getPlainReadUnits = (costs: Costs) => costs.read - costs.transactRead - costs.lsiRead;
  const transactionReads = readLine(totals.transactRead, ({ transactRead }) => transactRead);
  const lines: readonly UsedUnits[] = [
    { what: "writes", ...writeLine(totals.write - totals.transactWrite) },
    { what: "reads", ...readLine(getPlainReadUnits(totals), getPlainReadUnits) },
    { what: "reads", of: queriedIndex, ...readLine(totals.lsiRead, ({ lsiRead }) => lsiRead) },
    ...gsiReads.map((flow): UsedUnits => {
      const line = readLine(flow.gsiUnits, ({ gsiRead }) => gsiRead, flow);
      return { what: "reads", of: flow.resource.name, ...line };
    }),
    { what: "transactions, writes", ...addCanceledUnits(writeLine(totals.transactWrite), writes) },
    { what: "transactions, reads", ...addCanceledUnits(transactionReads, reads) },
    ...input.table.indexes.map(
      ({ name }, index): UsedUnits => ({
        what: "copies in indexes",
        of: name,
        ...writeLine(totals.indexUnits[index]!),
      }),
    ),
    { what: "other Regions", ...writeLine(otherRegions * (totals.replicated + indexUnits)) },
    {
      what: "replicated TTL deletions",
      kind: "write",
      units: otherRegions * expiries * Math.max(0, length - computeItemLifetime(input)),
      expected: otherRegions * expiries * length,
    },
  ];
  return lines.filter(({ units, expected = units }) => expected > 1e-4);
}

const longestMonth = 31 * 86_400;

const addCanceledUnits = (line: Omit<UsedUnits, "what">, { canceledUnits }: Flow) => ({
  ...line,
  units: Number((line.units + canceledUnits).toPrecision(9)),
});

function countUnits(
  state: PlanState,
  flow: Flow,
  served: number,
): Pick<UsedUnits, "units" | "expected"> {
  const units = Number(served.toPrecision(10));
  // Metrics can record throttled requests that the plan does not simulate.
  const recorded = sumBy(state.traffic.recorded?.throttling ?? [], (each) => {
    const isOfFlow =
      each.direction === "write"
        ? flow === state.writes
        : flow !== state.writes && each.resource === flow.resource.name;
    return isOfFlow ? each.throttledRequests : 0;
  });
  if (flow.failed + recorded === 0 || flow.served === 0) return { units };
  const expectedUnits = (served * (flow.requests + recorded)) / flow.served;
  return { units, expected: Number(expectedUnits.toPrecision(10)) };
}

/**
 * Returns the write units per second that TTL deletions consume in steady state, on the table and
 * on each GSI of a Region to which they are replicated. They are free in the Region that performs
 * them (developer guide, time to live).
 */
export function computeExpiryRates(state: PlanState, length: number): readonly number[] {
  const { input, traffic, writes, resources } = state;
  const { table, workload } = input;
  if (table.expiry === undefined || countBilledRegions(state) === 1) return resources.map(() => 0);
  const [rate, year] = [writes.requests / length, 12 * secondsPerMonth];
  const perSecond = rate * traffic.costsAfterWrites(rate * year, year).expiries;
  const costs = createCosts(table.indexes.length);
  addIndexWrites(costs, buildIndexModels(table, workload), 1, traffic.itemBytes, undefined);
  const tableUnits = deleteUnits(traffic.itemBytes) + sumLsiUnits(table, costs);
  return resources.map(
    ({ kind, index }) => perSecond * (kind === "table" ? tableUnits : costs.indexUnits[index]!),
  );
}

/** Returns the billed bytes over all Regions at the start and at the end of the plan. */
export function computeStorage(state: PlanState, length: number) {
  const bytesAt = modelStorage(state, state.writes.served / length);
  return { start: bytesAt(0), end: bytesAt(length) };
}

/** Returns the billed bytes over all Regions as a function of time, at a constant write rate. */
function modelStorage(state: PlanState, writesPerSecond: number): (time: number) => number {
  const { traffic, input } = state;
  const existing = sumInitialBytes(state, buildIndexModels(input.table, input.workload));
  return (time) => {
    const added = traffic.bytesAfter(writesPerSecond * time, time);
    return Math.round(countBilledRegions(state) * Math.max(0, existing + added));
  };
}

function sumInitialBytes(state: PlanState, indexes: readonly IndexModel[]): number {
  const { table } = state.input;
  const { itemBytes } = state.traffic;
  const indexBytes = sumBy(indexes, (each) => estimateIndexBytes(table, each, itemBytes));
  return (table.bytes ?? 0) + indexBytes + computeInitialOverhead(state, indexes);
}

/** `TableSizeBytes` excludes the billed overhead per item, which needs the number or size of items. */
function computeInitialOverhead({ input }: PlanState, indexes: readonly IndexModel[]): number {
  const { bytes = 0, itemCount, regions } = input.table;
  const { itemBytes } = input.overrides;
  const items = bytes > 0 ? itemCount || (itemBytes ? bytes / itemBytes : 0) : 0;
  const entriesPerItem = 1 + sumBy(indexes, ({ coverage }) => coverage);
  return items * entriesPerItem * storedBytes(0, regions !== undefined);
}

/** Returns the growth of storage in each capacity mode, and what recovery covers. */
function projectStorage(
  state: PlanState,
  length: number,
  writtenShare: number,
): Pick<Usage, "storageGrowth" | "throttledStorageGrowth" | "recoveryShare"> {
  const rate = state.writes.requests / length;
  const growth = projectGrowth(state, rate);
  const recoveryShare = computeRecoveryShare(state, (growth.start + growth.limit) / 2);
  const grows = growth.perSecond > 0;
  return {
    ...(grows && { storageGrowth: growth }),
    ...(grows &&
      writtenShare < 1 && { throttledStorageGrowth: projectGrowth(state, rate * writtenShare) }),
    ...(recoveryShare > 0 && { recoveryShare }),
  };
}

function projectGrowth(state: PlanState, writesPerSecond: number): Required<StorageGrowth> {
  const bytesAt = modelStorage(state, writesPerSecond);
  // The bill assumes linear growth up to a limit. Growth over a fixed set of keys slows down, so
  // the rate is taken from the time that it needs for half of a month's growth.
  const [start, bytesAfterMonth] = [bytesAt(0), bytesAt(longestMonth)];
  let halfGrowthTime = longestMonth;
  while (halfGrowthTime > 1 && bytesAt(halfGrowthTime / 2) - start > (bytesAfterMonth - start) / 2)
    halfGrowthTime /= 2;
  const perSecond = (bytesAt(halfGrowthTime / 2) - start) / (halfGrowthTime / 2);
  return { start, perSecond, limit: bytesAfterMonth, month12: bytesAt(11.5 * secondsPerMonth) };
}

/** GSIs are not backed up (developer guide, point-in-time recovery). */
function computeRecoveryShare(state: PlanState, bytes: number): number {
  const { table, workload } = state.input;
  if (table.pitrRegions === undefined || bytes === 0) return 0;
  const regions = countBilledRegions(state);
  const indexes = buildIndexModels(table, workload);
  const lsis = indexes.filter(({ index }) => index.kind === "local");
  const { itemBytes } = state.traffic;
  const added = Math.max(0, bytes / regions - sumInitialBytes(state, indexes));
  const addedShare =
    computeBilledBytes(table, lsis, itemBytes) / computeBilledBytes(table, indexes, itemBytes);
  const covered = sumInitialBytes(state, lsis) + added * addedShare;
  return Math.min(1, (Math.min(regions, table.pitrRegions) * covered) / bytes);
}
