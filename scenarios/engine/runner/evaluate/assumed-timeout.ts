/** Finds out whether a run's results depend on a client timeout that the user did not choose. */

import { listWorkloadOperations } from "../../../../properties/metrics/workload-operations.ts";
import type { CaseFacts } from "../../../../properties/results/case-facts.ts";
import type { History } from "../../../../sim/client/history.ts";
import type { ClientGroup } from "../prepare/client-placement.ts";

export function findAssumedTimeout(
  { operations }: History,
  groups: readonly ClientGroup[],
): Pick<CaseFacts, "assumedTimeout"> {
  const timedOut = new Set<string>();
  for (const { error, process } of listWorkloadOperations(operations))
    if (error === "time-out") timedOut.add(process);
  const group = groups.find(
    ({ hasAssumedTimeout, clients }) =>
      hasAssumedTimeout && clients.some(({ address }) => timedOut.has(address)),
  );
  return group ? { assumedTimeout: group.settings.timeout } : {};
}
