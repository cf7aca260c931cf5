/** Finds the client defaults on which a run's results depend: an assumed timeout, or an SDK's. */

import { listWorkloadOperations } from "../../../../properties/metrics/workload-operations.ts";
import type { CaseFacts } from "../../../../properties/results/case-facts.ts";
import type { History } from "../../../../sim/client/history.ts";
import type { ClientGroup } from "../prepare/client-placement.ts";

export function listSdkVersions(groups: readonly ClientGroup[]): Pick<CaseFacts, "sdkVersions"> {
  const active = groups.filter(({ clients }) => clients.length > 0);
  const sdkVersions = [...new Set(active.flatMap((group) => group.sdkVersions ?? []))];
  return sdkVersions.length > 0 ? { sdkVersions } : {};
}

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
