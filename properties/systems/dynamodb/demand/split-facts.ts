/** Derives when partitions split, and what the splits did about throttling. */

import type { Operation } from "../../../../sim/client/history.ts";
import type { ObservedRun } from "../../../contracts/system-checks.ts";
import { listWorkloadOperations } from "../../../metrics/workload-operations.ts";
import type { SplitFacts } from "../../../results/table-facts.ts";
import { listFleetGroups } from "../groups/fleet-groups.ts";
import { parseResourceName } from "../resource-names.ts";
import { listFirstAttempts, parseThrottle, type ThrottlingLog } from "./throttling-facts.ts";

export function listSplitFacts(log: ThrottlingLog, run: ObservedRun): readonly SplitFacts[] {
  const { splits } = log;
  if (splits.size === 0) return [];
  const groups = listFleetGroups(run.world);
  const all = [...splits];
  return [...new Set(all.map(([, { table }]) => table))].map((table) => {
    const times = all.filter(([, each]) => each.table === table).map(([, { at }]) => at);
    const throttledShare = compareThrottling(table, times, log, run);
    return {
      resource: parseResourceName(table),
      times,
      partitionsBefore: groups.filter((each) => each.table === table && !splits.has(each.partition))
        .length,
      ...(throttledShare && { throttledShare }),
    };
  });
}

function compareThrottling(
  table: string,
  times: readonly number[],
  { transactions }: ThrottlingLog,
  run: ObservedRun,
): SplitFacts["throttledShare"] {
  const isThrottled = (attempt: Operation): boolean => {
    const throttle = transactions.findThrottle(attempt);
    return throttle !== undefined && parseThrottle(throttle).table === table;
  };
  const first = listWorkloadOperations(run.history.operations).find(isThrottled);
  if (first === undefined) return undefined;
  const requests = listFirstAttempts(parseThrottle(transactions.findThrottle(first)!), run);
  const before = requests.filter(({ invoked }) => invoked >= first.invoked && invoked < times[0]!);
  const after = requests.filter(({ invoked }) => invoked > times.at(-1)!);
  if (before.length === 0 || after.length === 0) return undefined;
  const measureThrottledShare = (list: readonly Operation[]) =>
    list.filter(isThrottled).length / list.length;
  return { before: measureThrottledShare(before), after: measureThrottledShare(after) };
}
