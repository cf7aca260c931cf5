/** Collects what the setup line says about one case, apart from the faults of its timeline. */

import {
  getSettingValues,
  getSystemChecks,
} from "../../../../properties/contracts/system-checks.ts";
import { summarizeFaults } from "../../../../properties/outcome/setup-line.ts";
import type { SimulatedCase } from "../../../../properties/results/run-inputs.ts";
import type { FaultBand } from "../../../../properties/results/run-result.ts";
import { isRecorded, type Workload } from "../../../../sim/client/workload/workload.ts";
import { countOf, lengthText, plainText } from "../../../../sim/parts/text/number-text.ts";
import { listConsumers } from "../../described-table.ts";
import { formatIndexKeys, listAssumedConstantKeys } from "../../index-keys.ts";
import type { ClientGroup } from "../prepare/client-placement.ts";
import type { PreparedCase } from "../prepare/prepare.ts";
import { listReadLevels } from "../prepare/read-levels.ts";

/** @param isReplaced another workload replaces the scenario's */
export function describeSimulatedCase(prepared: PreparedCase, isReplaced = false): SimulatedCase {
  const { clientGroups: groups } = prepared.assembled;
  const assumed = listAssumptions(prepared, isReplaced);
  const levels = describeLevels(prepared);
  const functionFaults = summarizeFaults(listFunctionFaults(prepared));
  return {
    database: getTitle(prepared),
    ...(levels && { levels }),
    ...(groups.length > 0 && describeLoad(groups)),
    ...(groups.length > 0 &&
      groups.every(({ workload }) => !workload.retries) && { hasNoRetries: true }),
    ...(assumed.length > 0 && { assumed }),
    ...(functionFaults && { functionFaults }),
  };
}

/** `fails-during` is an option of a consumer, but a fault to the reader of a result. */
export function listFunctionFaults({ chosen: { table }, assembled }: PreparedCase): FaultBand[] {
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

export const getTitle = ({ assembled: { system } }: PreparedCase): string =>
  getSystemChecks(system).getTitle?.(getSettingValues(system)) ?? system.name;

export const describeDuration = (groups: readonly ClientGroup[]): string =>
  lengthText(
    Math.max(...groups.map(({ until }) => until)) - Math.min(...groups.map(({ from }) => from)),
  );

/** Returns undefined unless all groups send at constant rates during the same period. */
export function describeTotalRate(groups: readonly ClientGroup[]): string | undefined {
  let total = 0;
  for (const { workload, from, until } of groups) {
    const { arrivals } = workload;
    if (arrivals.kind !== "open" || arrivals.rates?.length) return undefined;
    if (from !== groups[0]!.from || until !== groups[0]!.until) return undefined;
    // Like `rate` and the results, this counts each item of a batch as a request.
    total += arrivals.perSecond * (("batch" in workload && workload.batch) || 1);
  }
  return total > 0 ? `${plainText(total)} request${total === 1 ? "" : "s"}/s` : undefined;
}

function describeLoad(groups: readonly ClientGroup[]): Pick<SimulatedCase, "load" | "duration"> {
  const duration = describeDuration(groups);
  const arrivals = groups.map(({ workload }) => workload.arrivals);
  const sum = (counts: readonly number[]) =>
    counts.length === groups.length ? counts.reduce((total, each) => total + each) : undefined;
  const listed = sum(arrivals.flatMap((each) => ("log" in each ? each.log.times.length : [])));
  if (listed !== undefined) return { load: `${countOf(listed, "request")} in ${duration}` };
  const concurrent = sum(
    arrivals.flatMap((each, at) =>
      each.kind === "closed" ? each.perClient * groups[at]!.clients.length : [],
    ),
  );
  if (concurrent !== undefined)
    return { load: `${countOf(concurrent, "request")} at a time`, duration };
  const [only, ...others] = arrivals;
  if (only?.kind !== "open" || others.length > 0)
    return {
      load: describeTotalRate(groups) ?? `${countOf(groups.length, "group")} of clients`,
      duration,
    };
  const { rates = [] } = only;
  const steps = rates[0]?.from === 0 ? rates : [only, ...rates];
  const sorted = steps.map(({ perSecond }) => perSecond).sort((one, other) => one - other);
  const range = [...new Set([sorted[0]!, sorted.at(-1)!])].map((each) => plainText(each));
  return { load: describeTotalRate(groups) ?? `${range.join(" to ")} requests/s`, duration };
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

function listAssumptions({ chosen, assembled }: PreparedCase, isReplaced: boolean): string[] {
  const { system, clientGroups } = assembled;
  const workloads = clientGroups.map(({ workload }) => workload);
  const ofSystem = getSystemChecks(system).listAssumedDefaults?.(getSettingValues(system));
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
    ...describeConstantKeys(workloads),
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
