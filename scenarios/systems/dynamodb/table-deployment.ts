/** The one deployment of a user's table, for `my-table`, scenario files and comparisons. */

import { type SystemUnderTest, underTest } from "../../../properties/contracts/system-checks.ts";
import type { Zone } from "../../../sim/kernel/system.ts";
import { minutes, seconds } from "../../../sim/kernel/time.ts";
import { suggestNearest } from "../../../sim/parts/text/nearest.ts";
import { configure } from "../../../sim/systems/dynamodb/config.ts";
import { strongTableDriver } from "../../../sim/systems/dynamodb/driver.ts";
import { crossRegionTimeouts } from "../../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import { parseDynamoDbSettings } from "../../../sim/systems/dynamodb/settings.ts";
import { describeFirstLeader } from "../../../sim/systems/dynamodb/system.ts";
import type { DeployedTable } from "../../engine/described-table.ts";
import { onePartitionPeaks } from "../../engine/runner/prepare/previous-peak.ts";
import type { Case, CaseSetup, Topology } from "../../engine/scenario.ts";
import { createTableTopology, nodesPerZone } from "../../engine/table-topology.ts";
import { omitDisabledChanges, type StepPlan } from "../../engine/timeline.ts";
import { type FleetOptions, fleet } from "../dynamodb.ts";
import { buildTableSpec, createStreamConsumers, listTableChanges } from "./table-spec.ts";

/** The fields of a case that runs the table. `assignClients` gives it its workload. */
export interface TableDeployment extends Required<CaseSetup & Pick<Case, "client" | "table">> {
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
export function deployTable(
  table: DeployedTable,
  {
    topology = createTableTopology(table),
    changes = {},
    fleetOptions,
    itemBytes,
  }: DeployOptions = {},
): TableDeployment {
  const { tableQuota, accountQuota } = configure(
    parseDynamoDbSettings(configure(), pickQuotas(changes)),
  );
  const deployed = withReplaceableSteps(({ table: planned = table, drains }) =>
    fleet({
      tables: [buildTableSpec(planned, itemBytes)],
      changes: listTableChanges(omitDisabledChanges(planned)),
      consumers: createStreamConsumers(table, topology.zones[0]!.name),
      ...(table.transactions && { transactions: true }),
      // A write with multi-Region strong consistency waits for another Region.
      ...(table.strong && crossRegionTimeouts),
      ...(table.isImplicit && onePartitionPeaks),
      ...fleetOptions,
      ...(drains && { updates: drains }),
      // The table is checked against the quotas here, before other settings are applied.
      tableQuota,
      accountQuota,
    }),
  );
  const system = table.strong ? underTest(deployed, deployed.checks, strongTableDriver) : deployed;
  return {
    system: table.isImplicit && table.regions === undefined ? withFirstLeader(system) : system,
    table,
    topology,
    client: { maxConnections: 50 },
    settle: seconds(2),
    drain: minutes(5),
    readsBackWrites: true,
  };
}

/** Builds the system again for a plan in which some of its table changes or drains are disabled. */
export function withReplaceableSteps(
  build: (steps: Partial<StepPlan>) => SystemUnderTest,
  system = build({}),
): SystemUnderTest {
  return {
    ...system,
    deploy: (plan: StepPlan) => ((plan.table ?? plan.drains) ? build(plan) : system).deploy(plan),
    with: (texts) =>
      withReplaceableSteps(
        (steps) => build(steps).with(texts) as SystemUnderTest,
        system.with(texts) as SystemUnderTest,
      ),
  };
}

export const pickQuotas = (changes: Readonly<Record<string, string>>) =>
  Object.fromEntries(
    Object.entries(changes).filter(([name]) => /^(table|account)Quota$/.test(name)),
  );

/** Gives each zone that has storage nodes enough of them to replace a failed replica. */
export const withSpareNodes = (zone: Zone): Zone =>
  zone.machines === 0 ? zone : { ...zone, machines: Math.max(zone.machines, nodesPerZone) };

/** Adds the setting `firstLeader`. The first partition's leader is in the first zone of the plan. */
function withFirstLeader(system: SystemUnderTest, leaderZone?: string): SystemUnderTest {
  return {
    ...system,
    settings: [...system.settings, describeFirstLeader(leaderZone)],
    deploy: (plan) =>
      system.deploy(
        leaderZone === undefined
          ? plan
          : { ...plan, zones: rotateTo(plan.zones, leaderZone), leaderOffset: 0 },
      ),
    with: ({ firstLeader = leaderZone ?? "first", ...texts }) =>
      withFirstLeader(
        system.with(texts) as SystemUnderTest,
        firstLeader === "first" ? undefined : firstLeader,
      ),
  };
}

function rotateTo(zones: readonly Zone[], first: string): readonly Zone[] {
  const start = zones.findIndex(({ name, machines }) => name === first && machines > 0);
  if (start !== -1) return [...zones.slice(start), ...zones.slice(0, start)];
  const names = zones.filter(({ machines }) => machines > 0).map(({ name }) => name);
  throw new RangeError(
    `firstLeader is "${first}", which has no replica; ${suggestNearest(first, names)}`,
  );
}
