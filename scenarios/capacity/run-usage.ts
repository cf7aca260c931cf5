/**
 * Completes the usage of a `my-table` run with the facts that a few simulated seconds cannot show:
 * the long-run request rates, auto scaling in steady state, storage growth, TTL deletions, and the
 * charges that follow from the table's definition.
 */

import { splitTransactions } from "../../properties/history-analysis/single-item-operations.ts";
import { billedUnits } from "../../properties/metrics/cost-measures.ts";
import type { Usage, UsedUnits } from "../../properties/results/bills.ts";
import { isWrite, type Operation } from "../../sim/client/history.ts";
import { countArrivals } from "../../sim/client/workload/arrivals.ts";
import type { MixKind } from "../../sim/client/workload/mix.ts";
import { isRecorded, type Workload } from "../../sim/client/workload/workload.ts";
import { bytesText } from "../../sim/parts/text/number-text.ts";
import type { DescribedTable } from "../engine/described-table.ts";
import { listRegionNames } from "./plan/usage.ts";

export interface TableRun {
  /** The table after flags were applied. */
  readonly table: Partial<DescribedTable>;
  readonly workloads: readonly Workload[];
  readonly operations: readonly Operation[];
  readonly usage: Usage;
  /** The usage that `planCapacity` computes for the same table and workload, if it can. */
  readonly planned: Usage | undefined;
}

export function completeRunUsage(run: TableRun): Usage {
  const { table, workloads, usage, planned } = run;
  const { tableClass, indexes = [], bytes = 0 } = table;
  // The event simulation has the size of each GSI, but not of LSIs.
  const lsiBytes = indexes.reduce(
    (sum, index) => sum + (index.kind === "local" ? (index.bytes ?? 0) : 0),
    0,
  );
  const storedBytes =
    usage.storedBytes + lsiBytes * (usage.regions ?? 1) + (planned?.initialOverheadBytes ?? 0);
  const unsized = indexes.filter((index) => bytes > 0 && index.bytes === undefined);
  const { storageGrowth, steadyCapacity, growingReads, recoveryShare, prewarming } = planned ?? {};
  const units = computeExpectedUnits(run).filter((line) => !isExpiry(line));
  return {
    ...usage,
    units: [...units, ...(planned ? scalePlannedUnits(planned, usage).filter(isExpiry) : [])],
    storedBytes,
    ...(storageGrowth && { storageGrowth }),
    ...(planned?.throttledStorageGrowth && {
      throttledStorageGrowth: planned.throttledStorageGrowth,
    }),
    ...(steadyCapacity && { steadyCapacity }),
    ...(growingReads && { growingReads }),
    ...(planned?.assumesMoreItems && { assumesMoreItems: true }),
    ...(recoveryShare && { recoveryShare }),
    ...(prewarming && { prewarming }),
    regionNames: listRegionNames(table),
    ...(tableClass && { tableClass }),
    streamReader: "lambda",
    untold: [
      ...(planned === undefined ? ["the growth of storage", ...listPlannedCharges(table)] : []),
      ...(unsized.length === 0 ? [] : ["the index storage that existed before the run"]),
      ...(hasUnscannedBytes(table, workloads)
        ? [`the cost of scanning the ${bytesText(bytes)} that existed before the run`]
        : []),
    ],
  };
}

/** Items outlive a run, so only the plan knows how many expire. */
const isExpiry = ({ what }: UsedUnits): boolean => what === "replicated TTL deletions";

/** Lists the table's charges that only a plan can compute. */
function listPlannedCharges(table: Partial<DescribedTable>): readonly string[] {
  const { pitrRegions, expiry, regions, capacity } = table;
  return [
    ...(pitrRegions ? ["the cost of point-in-time recovery"] : []),
    ...(expiry && regions ? ["the cost of replicated TTL deletions"] : []),
    ...((capacity?.warmRead ?? capacity?.warmWrite) ? ["the cost of pre-warming"] : []),
  ];
}

/** Returns the plan's lines, each with the units that the run measured. */
const scalePlannedUnits = (planned: Usage, usage: Usage): readonly UsedUnits[] =>
  planned.units.map((line) => ({
    ...line,
    units: usage.units.find(({ what, of }) => what === line.what && of === line.of)?.units ?? 0,
    expected: ((line.expected ?? line.units) * usage.length) / planned.length,
  }));

/** The event simulation counts a table's initial size toward partitions and storage only. */
export const hasUnscannedBytes = (
  { bytes = 0 }: Partial<DescribedTable>,
  workloads: readonly Workload[],
): boolean => bytes > 0 && workloads.some((one) => !isRecorded(one) && (one.mix.scan ?? 0) > 0);

/**
 * Weights each operation by how much more or less often its type was drawn than its rate implies.
 * If a type was never drawn, requests were throttled, reads grow with the table or the run lacks
 * items that they would find, the month's cost was not measured, so the plan's units are used.
 */
function computeExpectedUnits({
  workloads,
  operations,
  usage,
  planned,
}: TableRun): readonly UsedUnits[] {
  const listPlannedUnits = () => (planned ? scalePlannedUnits(planned, usage) : usage.units);
  if (usage.throttled > 0 || planned?.growingReads || planned?.assumesMoreItems)
    return listPlannedUnits();
  const actualCounts = new Map<OperationKind, number>();
  for (const { kind, phase, retryOf, range } of operations) {
    if (phase !== "load" || retryOf !== undefined || range?.pageOf !== undefined) continue;
    actualCounts.set(kind, (actualCounts.get(kind) ?? 0) + 1);
  }
  const expectedCounts = workloads.some(({ readBack }) => readBack)
    ? addOmittedReadBacks(actualCounts, workloads, operations, usage.length)
    : countExpectedRequests(workloads, usage.length);
  if (expectedCounts === undefined) return usage.units;
  if ([...expectedCounts].some(([kind, count]) => count > 0 && !actualCounts.has(kind)))
    return listPlannedUnits();
  const measured = { read: 0, write: 0 };
  const weighted = { read: 0, write: 0 };
  for (const operation of operations) {
    const count = operation.phase === "load" ? expectedCounts.get(operation.kind) : undefined;
    const weight = count === undefined ? 1 : count / actualCounts.get(operation.kind)!;
    const units = billedUnits(operation);
    for (const direction of ["read", "write"] as const) {
      measured[direction] += units[direction];
      weighted[direction] += units[direction] * weight;
    }
  }
  return usage.units.map((line) => ({
    ...line,
    expected: (line.units * weighted[line.kind]) / measured[line.kind],
  }));
}

type OperationKind = Operation["kind"];

/** The last writes of a run are not read back, but those of a month are. */
function addOmittedReadBacks(
  counts: ReadonlyMap<OperationKind, number>,
  workloads: readonly Workload[],
  operations: readonly Operation[],
  length: number,
): ReadonlyMap<OperationKind, number> | undefined {
  const delays = new Set(workloads.map(({ readBack }) => readBack?.after));
  // The history does not say which workload a write belongs to.
  if (delays.size > 1) return undefined;
  const [after = 0] = delays;
  const omitted = splitTransactions(operations).filter(
    (each) =>
      each.phase === "load" &&
      each.outcome === "ok" &&
      isWrite(each) &&
      each.completed! + after >= length,
  );
  const kind = workloads.some((each) => !isRecorded(each) && each.queries?.index) ? "query" : "get";
  return new Map([[kind, (counts.get(kind) ?? 0) + omitted.length]]);
}

/** The request types that send exactly one operation, not counting retries and later pages. */
const operationKinds: { readonly [Kind in MixKind]?: OperationKind } = {
  get: "get",
  put: "put",
  putIfAbsent: "put",
  update: "update",
  delete: "delete",
  query: "query",
  scan: "scan",
  transactWrite: "transact-write",
  transactGet: "transact-get",
};

/**
 * Returns the mean number of operations of each kind. Returns undefined for a request log, a closed
 * loop, or requests whose number of operations depends on their responses.
 */
function countExpectedRequests(
  workloads: readonly Workload[],
  length: number,
): ReadonlyMap<OperationKind, number> | undefined {
  const counts = new Map<OperationKind, number>();
  for (const workload of workloads) {
    if (isRecorded(workload) || workload.arrivals.kind !== "open") return undefined;
    const weights = (Object.entries(workload.mix) as [MixKind, number][]).filter(
      ([, weight]) => weight > 0,
    );
    const total = weights.reduce((sum, [, weight]) => sum + weight, 0);
    const requests = countArrivals(workload.arrivals, 0, length);
    for (const [type, weight] of weights) {
      const kind = operationKinds[type];
      if (kind === undefined) return undefined;
      const batch = type === "get" || type === "put" || type === "delete" ? workload.batch : 1;
      const operations = (type === "scan" ? workload.scans?.segments : batch) ?? 1;
      counts.set(kind, (counts.get(kind) ?? 0) + (requests * operations * weight) / total);
    }
  }
  return counts;
}
