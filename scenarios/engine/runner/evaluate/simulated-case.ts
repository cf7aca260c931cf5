/** Collects what the setup line says about one case, apart from the faults of its timeline. */

import {
  getSettingValues,
  getSystemChecks,
} from "../../../../properties/contracts/system-checks.ts";
import { summarizeFaults } from "../../../../properties/outcome/setup-line.ts";
import type { SimulatedCase } from "../../../../properties/results/run-inputs.ts";
import type { FaultBand } from "../../../../properties/results/run-result.ts";
import { rateAt } from "../../../../sim/client/workload/arrivals.ts";
import { isRecorded, type Workload } from "../../../../sim/client/workload/workload.ts";
import { joinWithAnd } from "../../../../sim/faults/fault-formatting.ts";
import type { LocalTime } from "../../../../sim/kernel/time.ts";
import { countOf, lengthText, plainText } from "../../../../sim/parts/text/number-text.ts";
import { type DescribedTable, listConsumers } from "../../described-table.ts";
import { formatIndexKeys, listAssumedConstantKeys } from "../../index-keys.ts";
import type { ClientGroup } from "../prepare/client-placement.ts";
import type { PreparedCase } from "../prepare/prepare.ts";
import { listReadLevels } from "../prepare/read-levels.ts";

/**
 * @param isReplaced another workload replaces the scenario's
 * @param hasFaults a fault matrix adds its faults later
 */
export function describeSimulatedCase(
  prepared: PreparedCase,
  isReplaced = false,
  hasFaults = prepared.assembled.schedule.length > 0,
): SimulatedCase {
  const { system, clientGroups: groups } = prepared.assembled;
  const assumed = listAssumptions(prepared, isReplaced, hasFaults);
  const levels = describeLevels(prepared);
  const functionFaults = summarizeFaults(listFunctionFaults(prepared));
  return {
    database: getSystemChecks(system).getTitle?.(getSettingValues(system)) ?? system.name,
    ...(levels && { levels }),
    ...(groups.length > 0 && describeLoad(prepared)),
    ...(groups.length > 0 &&
      groups.every(({ workload }) => !workload.retries) && { hasNoRetries: true }),
    ...(assumed.length > 0 && { assumed }),
    ...(functionFaults && { functionFaults }),
  };
}

/** `fails-during` is an option of a consumer, but a fault to the reader of a result. */
function listFunctionFaults({ chosen: { table }, assembled }: PreparedCase): FaultBand[] {
  const hasStream = table && getSystemChecks(assembled.system).meter;
  return (hasStream ? listConsumers(table) : []).flatMap(({ name, failsDuring }) =>
    failsDuring
      ? {
          ...{ name: "fails-during", about: name, label: "function failure", family: "other" },
          ...{ ...failsDuring, summary: `every call of the function ${name} failed` },
        }
      : [],
  );
}

/** The rate of all open-loop groups and the workers of all closed-loop groups, from a time on. */
interface LoadPeriod {
  readonly from: number;
  readonly rate: number;
  readonly workers: number;
}

/** More periods than this are summarized as a range. */
const maxListedPeriods = 3;

/** Divides the workload wherever its total changes. A request log counts with its mean rate. */
function listLoadPeriods(groups: readonly ClientGroup[]): readonly LoadPeriod[] {
  const end = Math.max(...groups.map(({ until }) => until));
  const changes = groups.flatMap(({ workload: { arrivals }, from, until }) => {
    const steps = ("rates" in arrivals && arrivals.rates) || [];
    return [from, until, ...steps.map((step) => Math.max(from, step.from))];
  });
  const periods = [...new Set(changes)]
    .filter((time) => time < end)
    .sort((one, other) => one - other)
    .map((time) => {
      const period = { from: time, rate: 0, workers: 0 };
      for (const { workload, clients, from, until } of groups) {
        const { arrivals } = workload;
        if (time < from || time >= until) continue;
        // Like `rate` and the results, this counts each item of a batch as a request.
        const batch = ("batch" in workload && workload.batch) || 1;
        if (arrivals.kind === "closed") period.workers += arrivals.perClient * clients.length;
        else if (arrivals.kind === "open")
          period.rate += rateAt(arrivals, time as LocalTime).perSecond * batch;
        else period.rate += (arrivals.log.times.length * 1e6) / (until - from);
      }
      return period;
    });
  return periods.filter(
    ({ rate, workers }, at) =>
      rate !== periods[at - 1]?.rate || workers !== periods[at - 1]?.workers,
  );
}

/** Examples: "10 to 80 requests/s", "20 requests/s and 6 workers". */
function formatLoad(periods: readonly LoadPeriod[]): string {
  const formatRange = (key: "rate" | "workers", noun: string, suffix = "") => {
    const sorted = periods.map((each) => each[key]).sort((one, other) => one - other);
    const range = [...new Set([sorted[0]!, sorted.at(-1)!].map((it) => plainText(it)))].join(
      " to ",
    );
    return sorted.at(-1) ? `${range} ${noun}${range === "1" ? "" : "s"}${suffix}` : [];
  };
  const parts = [formatRange("rate", "request", "/s"), formatRange("workers", "worker")];
  return parts.flat().join(" and ") || "no requests";
}

function describeLoad({ assembled }: PreparedCase): Pick<SimulatedCase, "load" | "duration"> {
  const {
    clientGroups: groups,
    schedule,
    phases: { loadEnds },
  } = assembled;
  const end = Math.max(...groups.map(({ until }) => until));
  // The times of the faults would otherwise seem to contradict the length of the load.
  const idle =
    schedule.length > 0 && loadEnds > end ? `, then idle until ${lengthText(loadEnds)}` : "";
  const duration = lengthText(end - Math.min(...groups.map(({ from }) => from))) + idle;
  // These reads are not in the rate, and are stale only if they miss the write that they test.
  const readBacks = groups.some(({ workload }) => workload.readBack) ? " plus read-backs" : "";
  const logs = groups.flatMap(({ workload: { arrivals } }) => ("log" in arrivals ? arrivals : []));
  if (logs.length === groups.length) {
    const count = logs.reduce((sum, { log }) => sum + log.times.length, 0);
    return { load: `${countOf(count, "request")}${readBacks} in ${duration}` };
  }
  const periods = listLoadPeriods(groups);
  if (periods.length === 1 || periods.length > maxListedPeriods)
    return { load: formatLoad(periods) + readBacks, duration };
  const phases = periods.map((each, at) => {
    const load = formatLoad([each]);
    const isUnitStated = at > 0 && !each.workers && periods[at - 1]!.rate > 0;
    const length = lengthText((periods[at + 1]?.from ?? end) - each.from);
    return `${isUnitStated ? load.replace(/ requests?\/s/, "") : load} for ${length}`;
  });
  return { load: phases.join(", then ") + (readBacks && `,${readBacks}`) + idle };
}

function describeLevels({ assembled: { system, clientGroups, deployment } }: PreparedCase) {
  const workloads = clientGroups.map(({ workload }) => workload);
  return getSystemChecks(system).describeLevels?.(getSettingValues(system), {
    reads: [...new Set(workloads.flatMap(listReadLevels))],
    writes: [...new Set(workloads.flatMap(listWriteLevels))].map(
      (level) => level ?? deployment.writeLevel,
    ),
  });
}

function listAssumptions(
  { chosen, assembled }: PreparedCase,
  isReplaced: boolean,
  hasFaults: boolean,
): string[] {
  const { system, clientGroups } = assembled;
  const workloads = clientGroups.map(({ workload }) => workload);
  const { listAssumedDefaults, meter } = getSystemChecks(system);
  const ofSystem = listAssumedDefaults?.(getSettingValues(system), hasFaults);
  const ofWorkload = Object.entries((!isReplaced && chosen.table?.assumedWorkload) || {}).map(
    ([option, value]) => `${option} ${value}`,
  );
  // A slow disk would delay the reads of a real database whose data exceeds its cache.
  const needsCache =
    assembled.schedule.some(({ kind }) => kind === "slow-disk") &&
    workloads.some((each) => listReadLevels(each).length > 0);
  return [
    ...(ofSystem ?? []),
    ...(needsCache ? ["reads from memory only"] : []),
    ...ofWorkload,
    ...(chosen.table && meter ? listTableAssumptions(chosen.table) : []),
    ...describeConstantKeys(workloads),
  ];
}

/** A definition does not say whether an index is sparse, unless the index uses only table keys. */
function listTableAssumptions(table: DescribedTable): readonly string[] {
  const { partitionKey, sortKey, indexes, consumers, reader } = table;
  const isTableKey = (key: string | undefined) => [undefined, partitionKey, sortKey].includes(key);
  const dense = indexes
    .filter((index) => index.coverage === undefined)
    .filter((index) => !isTableKey(index.partitionKey) || !isTableKey(index.sortKey))
    .map(({ name }) => name);
  const hasDefaultConsumer = !consumers && !reader && listConsumers(table).length > 0;
  return [
    ...(hasDefaultConsumer ? ["one stream consumer"] : []),
    ...(dense.length > 0 ? [`every item is in ${joinWithAnd(dense)}`] : []),
  ];
}

function describeConstantKeys(workloads: readonly Workload[]): readonly string[] {
  const names = workloads.flatMap((each) =>
    isRecorded(each) ? [] : listAssumedConstantKeys(each),
  );
  return names.length === 0 ? [] : [`no put changes ${formatIndexKeys([...new Set(names)])}`];
}

const readKinds = ["get", "query", "scan", "transactGet"];

function listWriteLevels(workload: Workload): readonly (string | undefined)[] {
  if (isRecorded(workload)) {
    const { calls, operations } = workload.arrivals.log;
    if (calls === undefined) return operations.some((each) => each !== "get") ? [undefined] : [];
    const writes = calls.filter(({ kind }) => !/^(get|query|scan|transact-get)$/.test(kind));
    return writes.map((call) => ("consistency" in call ? call.consistency : undefined));
  }
  const hasWrites = Object.entries(workload.mix).some(
    ([kind, weight]) => weight > 0 && !readKinds.includes(kind),
  );
  return hasWrites ? [workload.writeConsistency] : [];
}
