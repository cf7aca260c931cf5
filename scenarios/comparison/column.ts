/**
 * Sets up a column of a comparison: one database (the "contender") at one consistency level, under
 * the scenario's faults. The base case supplies the workload, unless the database has its own case.
 */

import {
  getSettingValues,
  getSystemDriver,
  type SystemUnderTest,
} from "../../properties/contracts/system-checks.ts";
import { isRecorded, type Workload, withDefaultTable } from "../../sim/client/workload/workload.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { System } from "../../sim/kernel/system.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import type { DeployedTable } from "../engine/described-table.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import { adaptWorkload, type ConsistencyLevel } from "../systems/registry/consistency-level.ts";
import { getComparisonProfile } from "../systems/registry/databases.ts";
import {
  applyChanges,
  supportWorkloadLevels,
  withWriteLevel,
} from "../systems/registry/level-settings.ts";
import { findBaseCase, findLeaderZone, listWorkloads } from "./base-case.ts";
import { type ClientLayout, getClientLayout, mapLayoutWorkloads } from "./client-layout.ts";
import type { Contender } from "./contenders.ts";
import { type TranslatedFaults, translateFaults } from "./fault-translation.ts";
import { findCaseForSystem } from "./shared-world.ts";

export interface Column {
  /** The system with its final settings. */
  readonly system: SystemUnderTest;
  readonly level: ConsistencyLevel;
  /** The scenario's case for this system, if it has one. */
  readonly ownCase: Case | undefined;
  /** The client settings of the contender's case, or else those of the base case. */
  readonly client: Case["client"];
  readonly changes: Readonly<Record<string, string>>;
  /** Overrides of client settings, without their prefix. */
  readonly clientChanges: Readonly<Record<string, string>>;
  /** The machines and clients, whose workloads have the column's levels and table. */
  readonly layout: ClientLayout;
  /** The fields of the contender's case that describe its table. */
  readonly setup: Pick<Case, "table" | "lacks" | "drain" | "readsBackWrites">;
  /** How the column departs from the scenario, as lowercase phrases. */
  readonly notes: readonly string[];
  /** Those of the notes that only describe the table or the nodes. */
  readonly deploymentNotes: readonly string[];
  /** Why the system cannot run the workload. Absent if it can. */
  readonly obstacle?: string;
}

/** @throws RangeError with a user-facing message for an invalid setting */
export function setUpColumn(scenario: Scenario, contender: Contender): Column {
  const { level = {}, settings: changes = {} } = contender;
  const ownCase =
    contender.ownCase ??
    (contender.deployment ? undefined : findCaseIfDefault(scenario, contender.system));
  const workloads = listWorkloads(ownCase?.column ? { ...scenario, compared: ownCase } : scenario);
  const entries = Object.entries(changes);
  const isClientSetting = ([name]: readonly [string, string]) => name.startsWith("client.");
  const systemAtLevel = withColumnLevel(scenario, contender, ownCase);
  const system = applyChanges(
    systemAtLevel,
    Object.fromEntries(entries.filter((entry) => !isClientSetting(entry))),
  );
  const deployed: Partial<Case> = ownCase ?? contender.deployment ?? {};
  // A scenario file's case, or a deployment of the user's table, has its own clients.
  const hasOwnClients =
    ownCase === undefined ? (deployed.workload ?? deployed.tenants) : ownCase.column;
  const shared = getClientLayout(scenario, hasOwnClients ? deployed : findBaseCase(scenario));
  const { zones } = shared.topology;
  const resized =
    scenario.isDemonstration && ownCase === undefined
      ? getComparisonProfile(system).fitZones?.(zones, getSettingValues(system))
      : undefined;
  const { topology: deployedTopology = shared.topology } = deployed;
  const { timerPhases, placement, warmStart } = scenario.topology;
  const placed = ownCase ?? findBaseCase(scenario);
  const { probePlacement } = getClientLayout(scenario, placed).topology;
  const topology = {
    ...deployedTopology,
    ...(probePlacement && {
      probePlacement: (limit?: number) => probePlacement(limit, placed.name),
    }),
    ...(placement && { placement }),
    ...(timerPhases && { timerPhases }),
    ...(warmStart !== undefined && { warmStart }),
    zones: resized?.zones ?? deployedTopology.zones,
  };
  const layout = mapLayoutWorkloads({ ...shared, topology }, (each) =>
    withDefaultTable(adaptWorkload(each, level, getSystemDriver(system)), contender.table),
  );
  const setup = pickTableSetup(deployed);
  const fitted = contender.unlisted?.fitted;
  const tableNotes = setup.table === undefined ? [] : [describeTable(setup.table)];
  const nodeNotes = resized === undefined ? [] : [resized.reason];
  const obstacle =
    contender.obstacle ?? workloads.flatMap((each) => explainUnsupported(each, system) ?? [])[0];
  return {
    system: system as SystemUnderTest,
    level,
    client: ownCase ? ownCase.client : (deployed.client ?? findBaseCase(scenario).client),
    changes,
    clientChanges: Object.fromEntries(
      entries.filter(isClientSetting).map(([name, text]) => [name.slice("client.".length), text]),
    ),
    layout,
    ownCase,
    setup,
    notes: [
      ...tableNotes,
      ...(fitted ? [`${fitted}, because the default does not fit the file's nodes`] : []),
      ...(contender.unlisted?.lacksSettings
        ? ["the file's settings are not applied, because it does not list this system"]
        : []),
      ...nodeNotes,
      ...new Set(workloads.flatMap((each) => describeReplacedLevels(each, system, level))),
    ],
    deploymentNotes: [...tableNotes, ...nodeNotes],
    ...(obstacle === undefined ? {} : { obstacle }),
  };
}

function withColumnLevel(scenario: Scenario, contender: Contender, ownCase?: Case): System {
  const { level = {} } = contender;
  const system =
    ownCase?.system ??
    supportWorkloadLevels(withLeaderZone(contender.system, scenario), listWorkloads(scenario));
  // The case of a scenario file already has its write level, and the user's settings on top of it.
  const writes = level === ownCase?.column?.level ? undefined : level.writes;
  const leveled = withWriteLevel(system, writes);
  return scenario.isDemonstration ? replaceReadSetting(leveled, level) : leveled;
}

/** A demonstration's case may select its read level with a setting, which the column's level replaces. */
function replaceReadSetting(system: System, { reads = "strong" }: ConsistencyLevel): System {
  const { readLevelSetting = "" } = getComparisonProfile(system);
  const isSet = system.settings.some((each) => hasName(each, readLevelSetting) && !each.isDefault);
  if (!isSet || reads === "strong") return system;
  const level = reads === "eventual" ? getSettingValues(system).eventualReadLevel! : reads;
  return system.with({ [readLevelSetting]: level });
}

function describeTable({ name, isImplicit, regions, capacity }: DeployedTable): string {
  const noun = `${capacity.mode} ${regions === undefined ? "table" : "global table"}`;
  const table = isImplicit
    ? `an ${noun} with as many partitions as the workload needs`
    : `the ${noun} ${name}`;
  return `${table}, with DynamoDB's limits, splits and replica replacement`;
}

const pickTableSetup = ({ table, lacks, drain, readsBackWrites }: Column["setup"]) => ({
  ...(table && { table }),
  ...(lacks?.length && { lacks }),
  ...(drain !== undefined && { drain }),
  ...(readsBackWrites && { readsBackWrites }),
});

/** Finds the scenario's case for a system, which replaces a system with default settings. */
const findCaseIfDefault = (scenario: Scenario, { name, settings }: System) =>
  settings.every(({ isDefault }) => isDefault) ? findCaseForSystem(scenario, name) : undefined;

/** Starts the leader in the same zone as the base case's, so that a fault hits the same role. */
function withLeaderZone(system: System, scenario: Scenario): System {
  const zone = findLeaderZone(scenario);
  const firstZone = scenario.topology.zones.find(({ machines }) => machines > 0)?.name;
  const isFree = system.settings.some(({ name, isDefault }) => name === "firstLeader" && isDefault);
  return isFree && zone !== undefined && zone !== firstZone
    ? system.with({ firstLeader: zone })
    : system;
}

function explainUnsupported(workload: Workload, system: System): string | undefined {
  const { isolation, locksReads } = getSystemDriver(system);
  const isInteractive = isRecorded(workload)
    ? workload.arrivals.log.calls?.some(({ kind }) => kind === "transaction")
    : workload.mix.transaction;
  if (!isInteractive) return undefined;
  if (isolation === undefined) return "it has no interactive transactions";
  const locks = !isRecorded(workload) && workload.transactions?.locks;
  return locks && !locksReads ? "it has no locking reads" : undefined;
}

function describeReplacedLevels(
  workload: Workload,
  system: System,
  level: ConsistencyLevel,
): readonly string[] {
  const { reads, writes = {}, isolation } = getSystemDriver(system);
  const notes: string[] = [];
  if (level.reads === undefined && typeof workload.reads === "string" && !(workload.reads in reads))
    notes.push(`strong reads instead of ${workload.reads}`);
  if (isRecorded(workload)) return notes;
  const { writeConsistency, transactions, mix } = workload;
  if (level.writes === undefined && writeConsistency && !(writeConsistency in writes))
    notes.push(`its default write level instead of ${writeConsistency}`);
  const requested = transactions?.isolation;
  if (mix.transaction && isolation !== undefined && requested !== undefined) {
    const names = Object.keys(isolation);
    const replacement = names.length === 1 ? names[0] : "its default";
    notes.push(
      requested in isolation
        ? `isolation level ${requested}`
        : `${replacement} isolation instead of ${requested}`,
    );
  }
  return notes;
}

/** Translates faults that name the base case's machines to the machines of a column. */
export function translateColumnFaults(
  scenario: Scenario,
  faults: readonly FaultSpec[],
  { system, layout }: Column,
): TranslatedFaults {
  const base = findBaseCase(scenario);
  const deploy = (each: System, { topology: { zones } }: ClientLayout) =>
    each.deploy({ zones, clients: 1 });
  return translateFaults(
    faults,
    deploy(base.system, getClientLayout(scenario, base)),
    deploy(system, layout),
  );
}
