/**
 * Builds the simulated DynamoDB that serves a user's table. `my-table`, scenario files and
 * comparisons all use it, so that the same table behaves the same in each.
 *
 * - A fleet is DynamoDB with all of its servers: request routers, storage nodes and control plane.
 * - A table is implicit if the user described none, and strong if it is a global table with
 *   multi-Region strong consistency.
 * - A step is a scheduled table change or drain, which moves the replicas off a storage node.
 */

import type { SystemUnderTest } from "../../../properties/contracts/system-checks.ts";
import type { Zone } from "../../../sim/kernel/system.ts";
import { minutes, seconds } from "../../../sim/kernel/time.ts";
import { configure } from "../../../sim/systems/dynamodb/config.ts";
import { crossRegionTimeouts } from "../../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import { parseDynamoDbSettings } from "../../../sim/systems/dynamodb/settings.ts";
import type { DeployedTable } from "../../engine/described-table.ts";
import { onePartitionPeaks } from "../../engine/runner/prepare/previous-peak.ts";
import type { Case, CaseSetup, Topology } from "../../engine/scenario.ts";
import { createTableTopology, nodesPerZone } from "../../engine/table-topology.ts";
import { omitDisabledChanges, type StepPlan } from "../../engine/timeline.ts";
import { type FleetOptions, fleet } from "../dynamodb.ts";
import { withFirstLeaderSetting } from "./first-leader.ts";
import { buildTableSpec, createStreamConsumers, listTableChanges } from "./table-spec.ts";

/** The fields of a case that runs the table. `assignClients` gives it its workload. */
export interface TableDeployment
  extends Required<Omit<CaseSetup, "guidedFaults"> & Pick<Case, "table">> {
  readonly system: SystemUnderTest;
}

export interface DeployOptions {
  /** Defaults to three zones in each of the table's Regions. */
  readonly topology?: Topology;
  /** Settings as text. They can raise the quotas that the table must fit. */
  readonly changes?: Readonly<Record<string, string>>;
  readonly fleetOptions?: Partial<FleetOptions>;
  /** The size of the stored items, if the table has no item count. */
  readonly itemBytes?: number;
}

/** @throws RangeError if DynamoDB would reject the table */
export function deployTable(table: DeployedTable, options: DeployOptions = {}): TableDeployment {
  const { topology = createTableTopology(table) } = options;
  let system = buildFleet(table, topology, options);
  if (table.isImplicit && table.regions === undefined) system = withFirstLeaderSetting(system);
  return {
    system,
    table,
    topology,
    settle: seconds(2),
    drain: minutes(5),
    readsBackWrites: true,
  };
}

function buildFleet(
  table: DeployedTable,
  topology: Topology,
  { changes = {}, fleetOptions, itemBytes }: DeployOptions,
): SystemUnderTest {
  // `fleet` checks the table against the quotas, so they cannot wait for the other settings.
  const quotaSettings = parseDynamoDbSettings(configure(), pickQuotas(changes));
  const { tableQuota, accountQuota } = configure(quotaSettings);
  return withReplaceableSteps(({ table: plannedTable = table, drains }) =>
    fleet({
      tables: [buildTableSpec(plannedTable, itemBytes)],
      changes: listTableChanges(omitDisabledChanges(plannedTable)),
      consumers: createStreamConsumers(
        table,
        (topology.zones.find(({ machines }) => machines > 0) ?? topology.zones[0]!).name,
      ),
      ...(table.transactions && { transactions: true }),
      // A write with multi-Region strong consistency waits for another Region.
      ...(table.strong && crossRegionTimeouts),
      // An implicit table starts with one partition. The runner enlarges it to fit the workload.
      ...(table.isImplicit && onePartitionPeaks),
      ...fleetOptions,
      ...(drains && { updates: drains }),
      tableQuota,
      accountQuota,
    }),
  );
}

/**
 * The runner repeats a run with some steps disabled, to find which one caused a problem. Steps are
 * built into a system, so the returned system is built again if a plan has its own steps.
 */
export function withReplaceableSteps(
  buildWithSteps: (steps: Partial<StepPlan>) => SystemUnderTest,
  original = buildWithSteps({}),
): SystemUnderTest {
  return {
    ...original,
    deploy(plan: StepPlan) {
      const isChanged = (plan.table ?? plan.drains) !== undefined;
      return (isChanged ? buildWithSteps(plan) : original).deploy(plan);
    },
    with(settings) {
      const applySettings = (system: SystemUnderTest) => system.with(settings) as SystemUnderTest;
      return withReplaceableSteps(
        (steps) => applySettings(buildWithSteps(steps)),
        applySettings(original),
      );
    },
  };
}

const quotaSettingNames = ["tableQuota", "accountQuota"];

export const pickQuotas = (settings: Readonly<Record<string, string>>) =>
  Object.fromEntries(Object.entries(settings).filter(([name]) => quotaSettingNames.includes(name)));

/** Gives each zone that has storage nodes enough of them to replace a failed replica. */
export const withSpareNodes = (zone: Zone): Zone =>
  zone.machines === 0 ? zone : { ...zone, machines: Math.max(zone.machines, nodesPerZone) };
