/** Measures a run's availability within a deadline, and the keys that diverged in its partitions. */

import type { Recorder } from "../../../../properties/contracts/system-checks.ts";
import { getSystemDriver } from "../../../../properties/contracts/system-checks.ts";
import {
  computeAvailability,
  iterateRequests,
} from "../../../../properties/metrics/availability.ts";
import {
  type ClientPartitions,
  countDivergentKeys,
} from "../../../../properties/metrics/client-partitions.ts";
import { measureEachTenant } from "../../../../properties/metrics/tenant-metrics.ts";
import { listWorkloadOperations } from "../../../../properties/metrics/workload-operations.ts";
import type { NetworkSide } from "../../../../properties/results/client-impact.ts";
import type { History } from "../../../../sim/client/history.ts";
import { clientSettings } from "../../../../sim/client/settings.ts";
import { parseDuration } from "../../../../sim/parts/text/duration-text.ts";
import type { Case, Scenario } from "../../scenario.ts";
import type { Assembled } from "../prepare/assemble.ts";
import type { CaseObservers } from "../simulate/case-observers.ts";
import { toFaultBands } from "./fault-bands.ts";
import { listPartitions } from "./network-sides.ts";
import { listNetworkSides } from "./outage-scopes.ts";

export const defaultDeadline: number = clientSettings.timeout.default;

/** Drivers' timeouts differ, so only a timeout for all of a user's systems changes the deadline. */
export const chooseDeadline = (
  { client, isDemonstration }: Scenario,
  scenarioCase: Case,
  changes: Readonly<Record<string, string>> = {},
): number =>
  parseDuration(changes["client.timeout"] ?? "") ??
  (isDemonstration && scenarioCase.client?.timeout) ??
  client?.timeout ??
  (isDemonstration && getSystemDriver(scenarioCase.system).retries?.settings?.timeout) ??
  defaultDeadline;

export function measureAvailability(
  history: History,
  assembled: Assembled,
  { recorders, leaders }: CaseObservers,
  deadline: number,
) {
  const attempts = listWorkloadOperations(history.operations);
  const partitions = listClientPartitions(assembled, recorders);
  const context = {
    ...partitions,
    deadline,
    faults: toFaultBands(assembled.faults, assembled.phases.loadEnds),
    takeovers: leaders.summarize()?.takeovers.map(({ at }) => at) ?? [],
  };
  const { shares, samples } = computeAvailability(iterateRequests(attempts), context);
  const hasTenants = assembled.clientGroups.some(({ tenant }) => tenant !== undefined);
  const value = countDivergentKeys(attempts, partitions.cuts, partitions.zoneOf) ?? 0;
  const metrics = {
    ...shares,
    ...(hasTenants &&
      measureEachTenant(
        attempts,
        (own) => computeAvailability(iterateRequests(own), context).shares,
      )),
    ...(attempts.length > 0 && { divergentKeys: { value, unit: "count" } }),
  };
  return { metrics, samples, partitions, deadline };
}

function listClientPartitions(
  assembled: Assembled,
  recorders: readonly Recorder[],
): ClientPartitions {
  const { schedule, clientGroups, phases } = assembled;
  const zoneOf = new Map<string, string>(
    clientGroups.flatMap(({ clients }) =>
      clients.map(({ address, machine }) => [address, machine]),
    ),
  );
  const cuts = listPartitions(schedule, phases.loadEnds)
    .filter(({ kind }) => kind === "cut")
    .map((spec) => {
      const sides = listNetworkSides({ ...assembled, schedule: [spec] }, recorders);
      const places = sides.flatMap(({ clients, partitions }, group) =>
        partitions[0]!.position === "outside"
          ? []
          : clients.map((client) => [zoneOf.get(client)!, group] as const),
      );
      const { from, until } = sides[0]!.partitions[0]!;
      return { from, until, groupOf: new Map(places), majority: findMajority(sides) };
    });
  return { cuts, zoneOf };
}

/** The Regions of a global table need no majority, but are compared with data centers that do. */
function findMajority(sides: readonly NetworkSide[]): number | undefined {
  if (sides.length < 2 || sides.some(({ otherNodes }) => otherNodes.length > 0)) return undefined;
  const total = sides.reduce((sum, { nodes }) => sum + nodes.length, 0);
  const group = sides.findIndex(({ nodes, partitions }) => {
    const { position } = partitions[0]!;
    return position === "majority" || (position === "region" && nodes.length * 2 > total);
  });
  return group === -1 ? undefined : group;
}
