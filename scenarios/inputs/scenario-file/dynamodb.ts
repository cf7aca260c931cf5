/** Deploys the table of a scenario file on DynamoDB, as `my-table` does. */

import type { SystemUnderTest } from "../../../properties/system-checks.ts";
import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";
import { formatDuration } from "../../../sim/parts/duration-text.ts";
import { configure } from "../../../sim/systems/dynamodb/config.ts";
import { evaluateTableChanges } from "../../../sim/systems/dynamodb/control-plane/table-changes.ts";
import { indexTablesByName } from "../../../sim/systems/dynamodb/deployment/deployment-options.ts";
import { expandGlobalTables } from "../../../sim/systems/dynamodb/global-tables/regions.ts";
import { parseDynamoDbSettings } from "../../../sim/systems/dynamodb/settings.ts";
import { withIndexTables } from "../../../sim/systems/dynamodb/tables.ts";
import { withSharedCapacity } from "../../capacity/plan/options.ts";
import { hasAutoScaling, withStartingCapacity } from "../../capacity/plan/starting-capacity.ts";
import type { DeployedTable } from "../../engine/described-table.ts";
import type { Case } from "../../engine/scenario.ts";
import {
  deployTable,
  pickQuotas,
  type TableDeployment,
} from "../../systems/dynamodb/table-deployment.ts";
import { dynamodb, fleet } from "../../systems/dynamodb.ts";
import { buildTableSpec, listTableChanges } from "../tables/dynamodb-table.ts";
import type { Entry } from "./entry.ts";
import type { FileSetup } from "./file-setup.ts";
import { applyOptions } from "./options.ts";
import { toTableTopology } from "./regions.ts";
import { toPlanFlags } from "./workload.ts";

interface DeployedSystem {
  readonly system: SystemUnderTest;
  readonly workload: DrawnWorkload;
  readonly deployment?: TableDeployment;
}

/** @param settings the entry's own settings, which may raise the quotas that the table must fit */
export function deployFileTable(
  setup: FileSetup,
  entry: Entry,
  settings: Entry | undefined,
): DeployedSystem {
  const { fields, layout, load } = setup;
  const storageZoneCount = layout.zones.filter(({ machines }) => machines > 0).length;
  if (!layout.hasDataCenters && storageZoneCount < 3) {
    fields.topology!.fail(
      `dynamodb has one replica in each of three zones, but the topology has nodes in ${storageZoneCount}: expected at least three`,
    );
  }
  rejectSingleLinkFaults(setup);
  const settingEntries = [fields.settings, settings]
    .flatMap((each) => each?.entries("a mapping from setting names to values") ?? [])
    .map((each) => [each.key, each.text("a single value")]);
  const changes = pickQuotas(Object.fromEntries(settingEntries));
  const deployment = applyOptions({}, fields.table ?? entry, () =>
    deployTable(startTable(setup, changes), { topology: toTableTopology(layout), changes }),
  );
  const table = { ...deployment.table, workloadOptions: toPlanFlags(load, setup.table) };
  return {
    system: deployment.system,
    workload: load.workload,
    deployment: { ...deployment, table },
  };
}

/** Rejects a fault between two Regions of a strongly consistent table, which AWS may route around. */
function rejectSingleLinkFaults({ table: { strong, regions = [] }, faults }: FileSetup): void {
  for (const { spec, entry } of strong ? faults : []) {
    const sides = spec.kind === "cut" ? spec.groups : spec.kind === "bridge" ? spec.sides : [];
    const places = sides.flat();
    if (places.length !== 2 || !places.every((place) => regions.includes(place))) continue;
    entry.fail(
      `multi-Region strong consistency can route around a failed link through the third Region, which is not modeled: isolate a Region instead`,
    );
  }
}

/** The deployment of version 0.2.0, on which its stored runs replay. */
export function deploySinglePartition({ table, load }: FileSetup): DeployedSystem {
  if (!table.transactions) return { system: dynamodb(), workload: load.workload };
  const spec = { ...buildTableSpec(table), partitions: 1, indexes: [] };
  return {
    system: fleet({ tables: [spec], transactions: true }),
    workload: { ...load.workload, table: table.name },
  };
}

const rejections: Readonly<Record<string, string>> = {
  "in-use": "the previous change is still in progress",
  "too-many-decreases": "the table has used up its decreases for the day",
  "too-many-switches": "the table has switched modes too often",
};

/** Rejects a capacity change that DynamoDB would reject, or that the run would end before. */
export function validateUpdates(
  { fields, actions, load }: FileSetup,
  { table, system }: Pick<Case, "table" | "system">,
) {
  if (table?.updates === undefined) return;
  const settingEntries = system.settings
    .filter(({ name, isDefault }) => !isDefault && name !== "firstLeader")
    .map(({ name, value }) => [name, value]);
  const config = configure(parseDynamoDbSettings(configure(), Object.fromEntries(settingEntries)));
  const tables = indexTablesByName(withIndexTables(expandGlobalTables([buildTableSpec(table)])));
  for (const change of evaluateTableChanges(listTableChanges(table), tables, config)) {
    const entry =
      actions.find(({ at, kind }) => at === change.at && kind === "update-table")?.value ??
      fields.table!;
    const subject = `the capacity change at ${formatDuration(change.at)}`;
    const delay = `a change takes ${formatDuration(config.tableUpdate)} (the setting tableUpdate)`;
    if ("refused" in change) {
      const reason =
        rejections[change.refused] ??
        "it exceeds a quota (the settings tableQuota and accountQuota)";
      entry.fail(
        `DynamoDB would reject ${subject}: ${reason}${change.refused === "in-use" ? `, and ${delay}` : ""}`,
      );
    }
    if (change.at + config.tableUpdate >= load.duration)
      entry.fail(
        `${subject} has no effect before the workload ends, because ${delay}: expected a longer duration`,
      );
  }
}

function startTable(
  { table, load }: FileSetup,
  changes: Readonly<Record<string, string>>,
): DeployedTable {
  if (!hasAutoScaling(table)) return table;
  const { updates: _, ...initial } = withSharedCapacity(table);
  const demand = { load: toPlanFlags(load, table) };
  return { ...table, ...withStartingCapacity(initial, demand, changes) };
}
