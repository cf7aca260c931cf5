/** Released functions of comparisons that Quorate itself no longer calls. */

import { allRequestsLinearizable } from "../../properties/checks/histories/all-requests-linearizable.ts";
import { renumberReusedPositions } from "../../properties/history-analysis/reused-positions.ts";
import {
  checkReads,
  listStaleReads,
} from "../../properties/history-analysis/staleness/stale-reads.ts";
import type { LogicalRequest } from "../../properties/metrics/availability.ts";
import type {
  ClientPartitions,
  NetworkPartition,
} from "../../properties/metrics/client-partitions.ts";
import type {
  Comparison,
  ComparisonOverSeeds,
} from "../../properties/results/comparison-result.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { explainLinearizability } from "../../scenarios/comparison/counterexample.ts";
import { createComparisonStudy } from "../../scenarios/comparison/seed-statistics.ts";
import {
  identifyRequests,
  prepareSharedSetup,
  recordSharedRequests,
  type SharedSetup,
} from "../../scenarios/comparison/shared-world.ts";
import { summarizeSystemRun } from "../../scenarios/comparison/system-summary.ts";
import { planTradeOffs } from "../../scenarios/comparison/trade-offs.ts";
import { checkWholeHistory } from "../../scenarios/engine/runner/evaluate/consistency-facts.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import type { Script } from "../../scenarios/engine/shrinking/script.ts";
import {
  applyLevel,
  type ConsistencyLevel,
} from "../../scenarios/systems/registry/consistency-level.ts";
import type { History, Operation } from "../../sim/client/history.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { Zone } from "../../sim/kernel/system.ts";

export const withConsistencyLevel = (script: Script, level: ConsistencyLevel): Script => ({
  ...script,
  operations: script.operations.map((each) => ({ ...each, call: applyLevel(each.call, level) })),
});

export function checkLinearizable(
  operations: readonly Operation[],
  stale: readonly Operation[],
  hidesCounterValues = false,
) {
  const finding = allRequestsLinearizable(hidesCounterValues).check({ operations });
  return explainLinearizability(operations, finding, stale);
}

export function summarizeObservedRun(
  name: string,
  world: Parameters<typeof summarizeSystemRun>[1],
  { history }: { readonly history: History },
  result: CaseResult,
) {
  const details = {
    history,
    stale: checkReads(renumberReusedPositions(history)).stale,
    expect: [],
    linearizability: checkWholeHistory(world.assembled.system, history, result.properties),
    explainNoGuarantee: () => "the run did not check it as a guarantee",
  };
  return summarizeSystemRun(name, world, details, result);
}

export function measureTradeOffs(...options: Parameters<typeof planTradeOffs>) {
  const { count, run, finish } = planTradeOffs(...options);
  return finish(Array.from({ length: count }, (_, index) => run(index)));
}

/** Returns the partitions in the fault schedule that separate whole zones. */
export const findZonePartitions = (
  schedule: readonly FaultSpec[],
  zones: readonly Zone[],
): readonly NetworkPartition[] =>
  schedule.flatMap((spec) => {
    if (spec.kind !== "cut") return [];
    const groupByZone = new Map(
      spec.groups.flatMap((places, group) => places.map((at) => [at, group])),
    );
    if ([...groupByZone.keys()].some((place) => !zones.some(({ name }) => name === place)))
      return [];
    const totalMachines = countMachines(zones);
    const majority = spec.groups.findIndex(
      (places) =>
        countMachines(zones.filter(({ name }) => places.includes(name))) > totalMachines / 2,
    );
    const { from, until } = spec;
    return { from, until, groupOf: groupByZone, majority: majority === -1 ? undefined : majority };
  });

const countMachines = (zones: readonly Zone[]): number =>
  zones.reduce((sum, { machines }) => sum + machines, 0);

/** Returns the requests in the order of their first attempts. */
export function groupIntoRequests(operations: readonly Operation[]): readonly LogicalRequest[] {
  const requests = new Map<number, { first: Operation; last: Operation }>();
  for (const operation of operations) {
    const existing = requests.get(operation.retryOf ?? operation.request);
    if (existing === undefined)
      requests.set(operation.request, { first: operation, last: operation });
    else existing.last = operation;
  }
  return [...requests.values()];
}

export function findStaleReads(operations: readonly Operation[]): readonly Operation[] {
  const stale = new Set(listStaleReads({ operations }));
  return operations.filter(({ request }) => stale.has(request));
}

export type SharedWorld = SharedSetup &
  ClientPartitions & { readonly script: Script; readonly hash: string };

export function buildSharedWorld(scenario: Scenario, seed: number): SharedWorld {
  const setup = prepareSharedSetup(scenario, seed);
  const script = recordSharedRequests(setup, seed);
  const { schedule, clientGroups } = setup.assembled;
  const clients = clientGroups.flatMap((group) => group.clients);
  return {
    ...setup,
    script,
    hash: identifyRequests(script.operations).hash,
    cuts: findZonePartitions(schedule, script.zones),
    zoneOf: new Map(clients.map(({ address, zone }) => [address, zone])),
  };
}

export interface SeedCollector {
  add(comparison: Comparison): void;
  result(): ComparisonOverSeeds;
}

export function createSeedCollector(): SeedCollector {
  const { add, finish } = createComparisonStudy();
  return { add, result: () => finish().results };
}
