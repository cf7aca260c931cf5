/**
 * Deploys a database for which the scenario has no case of its own. Each database is one column of
 * the comparison. `listed` is its entry in the list of built-in systems.
 */

import type { SystemUnderTest } from "../../properties/contracts/system-checks.ts";
import { isRecorded, type Workload } from "../../sim/client/workload/workload.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
import type { DeployedTable } from "../engine/described-table.ts";
import { resolveClientOverrides } from "../engine/runner/prepare/client-settings.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import { assignClients } from "../engine/table-topology.ts";
import { describeImplicitTable } from "../inputs/tables/implicit-table.ts";
import { adaptTable, listPortableIndexes } from "../inputs/tables/other-databases.ts";
import { fitDefault } from "../scenario-file/deployment/fitted-default.ts";
import type { FileColumn } from "../scenario-file/system-case.ts";
import type { ListedSystem, QueriedIndex } from "../systems/registry/database-entry.ts";
import { findTopologyObstacle } from "../systems/registry/databases.ts";
import { findBaseCase, listWorkloads } from "./base-case.ts";
import { getClientLayout } from "./client-layout.ts";

export interface DeployedSystem {
  readonly system: SystemUnderTest;
  /** The table for requests that name none, if the system requires one. */
  readonly table?: string;
  /**
   * The system's own machines, clients and table. It is set for every system that `loadContenders`
   * deployed, so that no case of the scenario replaces that system.
   */
  readonly deployment?: Omit<Case, "system" | "expect">;
  /** Why the system cannot run the scenario. Its column then has dashes. */
  readonly obstacle?: string;
  /** Set if the scenario is a file that does not list this system. */
  readonly unlisted?: {
    readonly lacksSettings: boolean;

    /** A default that gave way to the file's nodes, such as "replicationFactor=2". */
    readonly fitted?: string | undefined;
  };
}

export async function deploySystem(
  scenario: Scenario,
  listed: ListedSystem,
): Promise<DeployedSystem> {
  const { forOthers: fileDefaults } = (scenario.cases[0]?.column ?? {}) as Partial<FileColumn>;
  if (fileDefaults && scenario.tenants) {
    const obstacle = "a file with tenants or phases must list it under systems";
    return { system: await listed.load([]), deployment: {}, obstacle };
  }
  const { topology = scenario.topology } = scenario.cases[0] ?? {};
  const obstacle = findTopologyObstacle(listed.name, topology);
  if (obstacle !== undefined) return { system: await listed.load([]), deployment: {}, obstacle };
  const deployed =
    listed.name === "dynamodb"
      ? await deployDynamoDb(scenario, listed, fileDefaults)
      : await deployOtherDatabase(scenario, listed, fileDefaults?.table);
  if (fileDefaults === undefined) return deployed;
  // The file's replication, leader and member options apply to every system that has them.
  const { system } = deployed;
  const topologySettings = fileDefaults.layout
    .filter(
      ({ systems, name }) =>
        systems.includes(getSystemFamily(system.name)) && hasSetting(system, name),
    )
    .map(({ name, value }) => [name, value]);
  const configure = (defaults = {}) =>
    system.with({ ...defaults, ...Object.fromEntries(topologySettings) });
  const fitted = fitDefault(system, topology, configure);
  const texts = fileDefaults.readClient(system);
  return {
    ...deployed,
    system: configure(fitted && { [fitted.name]: fitted.value }) as SystemUnderTest,
    deployment: {
      ...deployed.deployment,
      client: Object.keys(texts).length === 0 ? {} : resolveClientOverrides(system, texts),
    },
    unlisted: {
      lacksSettings: fileDefaults.hasSettings,
      fitted: fitted && `${fitted.name}=${fitted.value}`,
    },
  };
}

const hasSetting = ({ settings }: SystemUnderTest, name: string): boolean =>
  settings.some((each) => hasName(each, name));

async function deployDynamoDb(
  scenario: Scenario,
  listed: ListedSystem,
  file: FileColumn["forOthers"] | undefined,
): Promise<DeployedSystem> {
  const sharedTopology = getClientLayout(scenario, findBaseCase(scenario)).topology;
  const storageZones = sharedTopology.zones.filter(({ machines }) => machines > 0);
  if (storageZones.length < 3 && (file === undefined || sharedTopology.regions === undefined)) {
    const obstacle = "it needs three zones with storage nodes";
    return { system: await listed.load([]), deployment: {}, obstacle };
  }
  const { workload } = scenario;
  if (file !== undefined && workload !== undefined && !isRecorded(workload)) {
    const { system, ...deployment } = await file.deployTable();
    const clients = assignClients(deployment.table, deployment.topology, workload);
    return { system, deployment: { ...deployment, ...clients } };
  }
  const { deployTable, withSpareNodes } = await import("../systems/dynamodb/table-deployment.ts");
  const topology = { ...sharedTopology, zones: sharedTopology.zones.map(withSpareNodes) };
  const table = describeImplicitTable(listWorkloads(scenario));
  const { system } = deployTable(table, { topology });
  return { system, table: table.name, deployment: { table, topology } };
}

/** Deploys the user's table, if there is one, with the features that this database supports. */
async function deployOtherDatabase(
  scenario: Scenario,
  listed: ListedSystem,
  fileTable: DeployedTable | undefined,
): Promise<DeployedSystem> {
  const table = fileTable ?? findBaseCase(scenario).table;
  // The compared case of a demonstration file may have its own workload and machines.
  const { topology, workload } =
    scenario.isDemonstration && scenario.file
      ? getClientLayout(scenario, findBaseCase(scenario))
      : scenario;
  if (fileTable === undefined && table?.regions !== undefined) {
    const obstacle = "its data centers must be described in a scenario file";
    return { system: await listed.load([]), deployment: {}, obstacle };
  }
  if (table === undefined || workload === undefined || isRecorded(workload))
    return { system: await listed.load(listQueriedIndexes(scenario)), deployment: {} };
  const { table: _, ...withoutTable } = workload;
  const loaded = await listed.load(listPortableIndexes(table));
  const { system, obstacle, ...adapted } = adaptTable(listed, loaded, table, withoutTable);
  return { system, deployment: { topology, ...adapted }, ...(obstacle && { obstacle }) };
}

const listQueriedIndexes = (scenario: Scenario): readonly QueriedIndex[] =>
  listWorkloads(scenario).flatMap((workload: Workload) => {
    const index = isRecorded(workload) ? undefined : workload.queries?.index;
    if (typeof index?.by !== "string") return [];
    const { table } = workload;
    return [{ name: index.name, key: index.by, ...(table === undefined ? {} : { table }) }];
  });
