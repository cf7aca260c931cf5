/** Gives the bill of a run the month of its plan, so that every command states the same cost. */

import { splitTransactions } from "../../properties/history-analysis/single-item-operations.ts";
import type { Usage, UsedUnits } from "../../properties/results/bills.ts";
import { isWrite, type Operation } from "../../sim/client/history.ts";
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
  if (planned !== undefined) {
    const { length, capacity, busiest, throttled, attempts, streamReads } = usage;
    const units = mergeUnits(planned, usage);
    return { ...planned, length, units, capacity, busiest, throttled, attempts, streamReads };
  }
  // The event simulation has the size of each GSI, but not of LSIs.
  const lsiBytes = indexes.reduce(
    (sum, index) => sum + (index.kind === "local" ? (index.bytes ?? 0) : 0),
    0,
  );
  const hasUnsizedIndex = bytes > 0 && indexes.some((index) => index.bytes === undefined);
  return {
    ...usage,
    units: addOmittedReadBacks(run),
    storedBytes: usage.storedBytes + lsiBytes * (usage.regions ?? 1),
    regionNames: listRegionNames(table),
    ...(tableClass && { tableClass }),
    streamReader: "lambda",
    untold: [
      "the growth of storage",
      ...listPlannedCharges(table),
      ...(hasUnsizedIndex ? ["the index storage that existed before the run"] : []),
      ...(hasUnscannedBytes(table, workloads)
        ? [`the cost of scanning the ${bytesText(bytes)} that existed before the run`]
        : []),
    ],
  };
}

/** Lists the table's charges that only a plan can compute. */
function listPlannedCharges(table: Partial<DescribedTable>): readonly string[] {
  const { pitrRegions, expiry, regions, capacity } = table;
  return [
    ...(pitrRegions ? ["the cost of point-in-time recovery"] : []),
    ...(expiry && regions ? ["the cost of replicated TTL deletions"] : []),
    ...((capacity?.warmRead ?? capacity?.warmWrite) ? ["the cost of pre-warming"] : []),
  ];
}

/** Each line has the units that the run measured, and those that the plan expects in that time. */
function mergeUnits(planned: Usage, usage: Usage): readonly UsedUnits[] {
  const find = ({ units }: Usage, { what, of }: UsedUnits) =>
    units.find((other) => other.what === what && other.of === of);
  return [
    ...planned.units.map((line) => ({
      ...line,
      units: find(usage, line)?.units ?? 0,
      expected: ((line.expected ?? line.units) * usage.length) / planned.length,
    })),
    ...usage.units.filter((line) => !find(planned, line)).map((line) => ({ ...line, expected: 0 })),
  ];
}

/** The event simulation counts a table's initial size toward partitions and storage only. */
export const hasUnscannedBytes = (
  { bytes = 0 }: Partial<DescribedTable>,
  workloads: readonly Workload[],
): boolean => bytes > 0 && workloads.some((one) => !isRecorded(one) && (one.mix.scan ?? 0) > 0);

/** The last writes of a run are not read back, but those of a month are. */
function addOmittedReadBacks({ workloads, operations, usage }: TableRun): readonly UsedUnits[] {
  const [after, ...others] = new Set(workloads.map(({ readBack }) => readBack?.after));
  // The history does not say which workload a write belongs to.
  if (after === undefined || others.length > 0) return usage.units;
  const load = splitTransactions(operations).filter(
    (it) => it.phase === "load" && it.outcome === "ok",
  );
  const omitted = load.filter((each) => isWrite(each) && each.completed! + after >= usage.length);
  const factor = 1 + omitted.length / (load.filter((each) => !isWrite(each)).length || 1);
  return usage.units.map((line) =>
    line.kind === "read" ? { ...line, expected: line.units * factor } : line,
  );
}
