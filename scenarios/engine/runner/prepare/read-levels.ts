/** Finds the levels at which a workload reads. */

import { getSystemDriver } from "../../../../properties/contracts/system-checks.ts";
import type { AnyCall } from "../../../../sim/client/call.ts";
import { isRecorded, type Reads, type Workload } from "../../../../sim/client/workload/workload.ts";
import type { System } from "../../../../sim/kernel/system.ts";
import type { Scenario } from "../../scenario.ts";

/** Says why no read follows the system's read preference, if it has one and none does. */
export function explainUnusedPreference({
  system,
  clientGroups,
}: {
  readonly system: System;
  readonly clientGroups: readonly { readonly workload: Workload }[];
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

export const isPlainRead = (
  call: AnyCall,
): call is Extract<AnyCall, { kind: "get" | "query" | "scan" }> =>
  call.kind === "get" || call.kind === "query" || call.kind === "scan";

/** Lists the levels of the workload's reads outside transactions. */
export function listReadLevels(workload: Workload): readonly string[] {
  if (isRecorded(workload)) {
    const { calls, consistencies = [undefined] } = workload.arrivals.log;
    const readBacks = workload.readBack ? expandReads(workload.reads) : [];
    if (calls !== undefined) return [...new Set([...calls.flatMap(listCallLevels), ...readBacks])];
    return [...new Set(consistencies)].flatMap((each) => each ?? expandReads(workload.reads));
  }
  const { mix, reads, queries, scans, incrementsUseReads, optimisticLocking } = workload;
  const locks = optimisticLocking && mix.conditionalPut + mix.conditionalUpdate;
  const levels = [
    mix.get && reads,
    (mix.query || workload.readBack) &&
      (queries?.index ? (queries.index.reads ?? "eventual") : reads),
    mix.scan && (scans?.index ? (scans.index.reads ?? "eventual") : reads),
    mix.conditionalIncrement && (incrementsUseReads ? reads : "strong"),
    (mix.increment || mix.addToSet || mix.move || locks) && "strong",
  ];
  return levels.flatMap((each) => (each ? expandReads(each) : []));
}

function listCallLevels(call: AnyCall): readonly string[] {
  if (isPlainRead(call)) return [call.consistency ?? "strong"];
  if ("readConsistency" in call && call.readConsistency) return [call.readConsistency];
  return ["move", "adds", "change", "lockingRound"].some((key) => key in call) ? ["strong"] : [];
}

const expandReads = (reads: Reads): readonly string[] =>
  typeof reads === "string"
    ? [reads]
    : [...(reads.strong > 0 ? ["strong"] : []), ...(reads.strong < 1 ? ["eventual"] : [])];
