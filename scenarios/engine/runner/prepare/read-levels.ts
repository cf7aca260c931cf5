/** Finds the levels at which a workload reads. */

import { getSystemDriver } from "../../../../properties/contracts/system-checks.ts";
import { type AnyCall, hasReadStep } from "../../../../sim/client/call.ts";
import type { IndexQueries } from "../../../../sim/client/workload/page-choice.ts";
import {
  isRecorded,
  type Reads,
  type Resolved,
  sendsGets,
} from "../../../../sim/client/workload/workload.ts";
import type { System } from "../../../../sim/kernel/system.ts";
import type { Scenario } from "../../scenario.ts";

/** Says why no read follows the system's read preference, if it has one and none does. */
export function explainUnusedPreference({
  system,
  clientGroups,
}: {
  readonly system: System;
  readonly clientGroups: readonly { readonly workload: Resolved }[];
}): string | undefined {
  const { readPreference } = getSystemDriver(system);
  const workloads = clientGroups.map(({ workload }) => workload);
  // Shrinking may remove the reads from a script.
  const isScript = workloads.some((each) => isRecorded(each) && each.arrivals.log.calls);
  if (readPreference?.value === undefined || isScript) return undefined;
  const { setting, value, primaryLevels } = readPreference;
  const levels = workloads.flatMap(listReadLevels);
  if (levels.some((level) => !primaryLevels.includes(level))) return undefined;
  return levels.length === 0
    ? `${setting}=${value} has no effect, because no request reads outside a transaction: remove it, or add reads`
    : `${setting}=${value} has no effect, because only the primary serves strongly consistent reads: remove it, or choose eventual reads`;
}

/** A generator combines settings and workloads at random, so its scenarios are not rejected. */
export function rejectUnusedPreference({ generate }: Scenario, reason: string | undefined): void {
  if (reason !== undefined && generate === undefined) throw new RangeError(reason);
}

/** Lists the levels of the workload's reads outside transactions. */
export function listReadLevels(workload: Resolved): readonly string[] {
  if (isRecorded(workload)) {
    const { calls, consistencies = [undefined] } = workload.arrivals.log;
    const readBacks = workload.readBack ? expandReads(workload.reads) : [];
    if (calls !== undefined) return [...new Set([...calls.flatMap(listCallLevels), ...readBacks])];
    return [...new Set(consistencies)].flatMap((each) => each ?? expandReads(workload.reads));
  }
  const { mix, reads, queries, scans } = workload;
  const getPageLevel = (index: IndexQueries | undefined) =>
    index ? (index.reads ?? "eventual") : reads;
  const levels = [
    sendsGets(workload) && reads,
    (mix.query || workload.readBack) && getPageLevel(queries?.index),
    mix.scan && getPageLevel(scans?.index),
  ];
  return levels.flatMap((each) => (each ? expandReads(each) : []));
}

export function listCallLevels(call: AnyCall): readonly string[] {
  if (call.kind === "get" || call.kind === "query" || call.kind === "scan")
    return [call.consistency ?? "strong"];
  if (call.kind !== "put" && call.kind !== "update") return [];
  return hasReadStep(call) ? [call.readConsistency ?? "strong"] : [];
}

const expandReads = (reads: Reads): readonly string[] =>
  typeof reads === "string"
    ? [reads]
    : [...(reads.strong > 0 ? ["strong"] : []), ...(reads.strong < 1 ? ["eventual"] : [])];
