/** Collects what the setup line says about one case, apart from its faults. */

import {
  getSettingValues,
  getSystemChecks,
} from "../../../../properties/contracts/system-checks.ts";
import type { SimulatedCase } from "../../../../properties/results/run-inputs.ts";
import { isRecorded, type Workload } from "../../../../sim/client/workload/workload.ts";
import { hasName } from "../../../../sim/parts/settings/setting.ts";
import { countOf, lengthText, plainText } from "../../../../sim/parts/text/number-text.ts";
import { formatIndexKeys, listAssumedConstantKeys } from "../../index-keys.ts";
import type { ClientGroup } from "../prepare/client-placement.ts";
import type { PreparedCase } from "../prepare/prepare.ts";
import { listReadLevels, usesDefaultReads } from "../prepare/read-preference.ts";

/** The user's choices that the case itself does not record. */
export interface UserChoices {
  /** Setting overrides by name. */
  readonly changes: Readonly<Record<string, string>>;
  readonly level?: { readonly reads?: string; readonly writes?: string };
  /** Replaces the scenario's workload. */
  readonly workload?: Workload;
}

export function describeSimulatedCase(prepared: PreparedCase, choices: UserChoices): SimulatedCase {
  const { clientGroups: groups } = prepared.assembled;
  const assumed = listAssumptions(prepared, choices);
  return {
    database: getTitle(prepared),
    ...(groups.length > 0 && describeLoad(groups)),
    ...(groups.length > 0 &&
      groups.every(({ workload }) => !workload.retries) && { hasNoRetries: true }),
    ...(assumed.length > 0 && { assumed }),
  };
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

function listAssumptions({ chosen, assembled }: PreparedCase, choices: UserChoices): string[] {
  const { system, clientGroups } = assembled;
  const level = { ...chosen.column?.level, ...choices.level };
  const names = [...Object.keys(choices.changes), ...(chosen.column?.userSettings ?? [])];
  const workloads = clientGroups.map(({ workload }) => workload);
  const ofSystem = getSystemChecks(system).listAssumedDefaults?.(getSettingValues(system), {
    hasDefaultReads: level.reads === undefined && workloads.some(usesDefaultReads),
    hasDefaultWrites: level.writes === undefined && workloads.some(usesDefaultWrites),
    isUnset: (name) =>
      system.settings.every(
        (each) =>
          !hasName(each, name) || (each.isDefault && !names.some((set) => hasName(each, set))),
      ),
  });
  const ofWorkload = Object.entries((!choices.workload && chosen.table?.assumedWorkload) || {})
    .filter(([option]) => option !== "reads" || level.reads === undefined)
    .map(([option, value]) => `${option} ${value}`);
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

function usesDefaultWrites(workload: Workload): boolean {
  if (isRecorded(workload))
    return workload.original === undefined || usesDefaultWrites(workload.original);
  return (
    workload.writeConsistency === undefined &&
    Object.entries(workload.mix).some(([kind, weight]) => weight > 0 && !readKinds.includes(kind))
  );
}
