/**
 * Runs one scenario's requests and faults on several systems in turn. Like a single run, it is a
 * pure function.
 */

import type {
  ComparedSetup,
  ComparedSystem,
  Comparison,
  ControlRun,
} from "../../properties/comparison-result.ts";
import { findFaultTargets } from "../../properties/generators/fault-targets.ts";
import {
  getSettingValues,
  getSystemDriver,
  type SystemUnderTest,
} from "../../properties/system-checks.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { System } from "../../sim/kernel/system.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { type OptionKeys, validateOptions } from "../../sim/parts/options.ts";
import { type Progress, runScenario } from "../engine/run.ts";
import type { Assembled } from "../engine/runner/assemble.ts";
import { describeClientSettings, resolveClientSettings } from "../engine/runner/client-settings.ts";
import { describeFaultBands } from "../engine/runner/fault-bands.ts";
import { prepare } from "../engine/runner/prepare.ts";
import { tool, version } from "../engine/runner/version.ts";
import type { Scenario } from "../engine/scenario.ts";
import { readScenario } from "../engine/scenario.ts";
import { caseKeys } from "../engine/scenario-keys.ts";
import { scriptedScenario } from "../engine/shrinking/scripted-scenario.ts";
import {
  computeSettleTime,
  describeIgnoredCases,
  isBuiltIn,
  withoutColumnLevels,
} from "./base-case.ts";
import { assignTable } from "./call-table.ts";
import { adaptColumnWorkload, type Column, setUpColumn, translateColumnFaults } from "./column.ts";
import { adaptCall } from "./consistency-level.ts";
import type { Contender } from "./contenders.ts";
import { describeShortFault, extendLeaderFault } from "./fault-duration.ts";
import { createRunMonitor, withRunMonitor } from "./run-monitor.ts";
import { buildSharedWorld, type SharedWorld } from "./shared-world.ts";
import { getComparisonProfile } from "./system-profiles.ts";
import { createEmptySummary, summarizeSystemRun } from "./system-summary.ts";
import { findZonePartitions } from "./zone-partitions.ts";

export type { Contender };

export interface CompareOptions {
  readonly seed: number;
  /**
   * Runs a built-in scenario's faults as written. By default, a fault on the leader is extended
   * until every system can fail over. The faults of a user's scenario are never extended.
   */
  readonly keepsFaults?: boolean;
  /** Extends the fault only if it then still ends before the workload does. */
  readonly keepsLength?: boolean;
  /**
   * Systems that the fault must outlast even if they are not compared, so that a column's results
   * do not depend on the other columns.
   */
  readonly references?: readonly System[];
  /** The time within which a request counts as served. Defaults to 1 s or the scenario's timeout. */
  readonly deadline?: Duration;
  onProgress?(contender: string, done: Progress): void;
}

const contenderKeys: OptionKeys<Contender> = {
  name: true,
  system: true,
  settings: true,
  table: true,
  level: { reads: true, writes: true },
  ownCase: caseKeys,
  unlisted: false,
  changes: "settings",
};

/** Number of time windows in the report's timeline. */
const windowCount = 100;

type World = SharedWorld & { readonly window: number };

/** Independent runs of columns, which may be performed in any order and on any thread. */
export interface ColumnPlan<Result> {
  readonly count: number;
  run(index: number): ComparedSystem;
  /** Combines the results of all runs, given in index order. */
  finish(columns: readonly ComparedSystem[]): Result;
}

/**
 * Runs the scenario on each contender.
 *
 * @throws RangeError with a user-facing message if the scenario cannot be deployed on a system
 */
export function compare(
  input: Scenario,
  contenders: readonly Contender[],
  options: CompareOptions,
): Comparison {
  validateOptions("compare", options, {
    seed: true,
    keepsFaults: true,
    keepsLength: true,
    references: true,
    deadline: true,
    onProgress: true,
  });
  validateOptions("compare", { contenders }, { contenders: contenderKeys });
  const { run, finish } = planComparison(readScenario(input), contenders, options);
  return finish(contenders.map((_, index) => run(index)));
}

/** Prepares the shared requests and faults for `compare`, with one run per contender. */
export function planComparison(
  input: Scenario,
  contenders: readonly Contender[],
  options: CompareOptions,
): ColumnPlan<Comparison> {
  const { seed, keepsFaults = false, onProgress } = options;
  const source = withoutColumnLevels(input);
  const columns = contenders.map((each) => inColumn(each, () => setUpColumn(source, each)));
  const systems = listTimedSystems(columns, options);
  const extension =
    isBuiltIn(source) && !keepsFaults ? extendLeaderFault(source, systems, options) : undefined;
  const scenario = extension?.scenario ?? source;
  const shared = buildSharedWorld(scenario, seed);
  const { loadEnds } = shared.assembled.phases;
  const { script } = shared;
  const settle = script.faults.length === 0 ? script.settle : computeSettleTime(scenario, systems);
  const world = {
    ...shared,
    script: { ...script, settle },
    deadline: options.deadline ?? shared.deadline,
    window: Math.ceil(loadEnds / windowCount),
  };
  const notes = [...(extension ? [extension.note] : []), ...describeIgnoredCases(source)];
  const header: Omit<Comparison, "systems"> = {
    tool,
    version,
    scenario: scenario.name,
    question: scenario.question,
    seed,
    requests: { count: script.operations.length, hash: world.hash },
    faults: describeFaultBands({ ...shared.assembled, schedule: script.faults }),
    loadEnds,
    deadline: world.deadline / 1_000,
    window: world.window,
    ...(notes.length === 0 ? {} : { notes }),
    ...(extension && { extendedBy: extension.extendedBy }),
  };
  return {
    count: contenders.length,
    run(index) {
      const contender = contenders[index]!;
      const { name } = contender;
      const run = (column: Column) =>
        runColumn(name, world, column, seed, (done) => onProgress?.(name, done));
      return inColumn(contender, () => runWithControl(columns[index]!, run));
    },
    finish: (results) => ({ ...header, systems: results }),
  };
}

/** Lists the systems whose failover and recovery times determine the length of the experiment. */
export function listTimedSystems(
  columns: readonly Column[],
  { references = [] }: Pick<CompareOptions, "references">,
): readonly System[] {
  const compared = columns.map(({ system }) => system);
  const isAbsent = ({ name }: System) => !compared.some((system) => system.name === name);
  return [...compared, ...references.filter(isAbsent)];
}

/** Names the column in an error about the user's input. */
function inColumn<Result>({ name }: Contender, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw error instanceof RangeError ? new RangeError(`${name}: ${error.message}`) : error;
  }
}

/** Runs a column, and runs it again without its assumed source of error if a check failed. */
function runWithControl(column: Column, run: (column: Column) => ComparedSystem): ComparedSystem {
  const summary = run(column);
  const { assumption } = getComparisonProfile(column.system);
  const violated = listViolated(summary);
  if (assumption === undefined || violated.length === 0) return summary;
  const { setting, control: value } = assumption;
  const system = column.system.with({ [setting]: value }) as SystemUnderTest;
  const assumed = getSettingValues(column.system)[setting]!;
  if (assumed === getSettingValues(system)[setting]) return summary;
  const rerun = run({ ...column, system });
  const passed = listChecks(rerun).filter(({ verdict }) => verdict === "holds");
  const decides = violated.filter((name) => passed.some((check) => check.name === name));
  const control: ControlRun = { setting, assumed, value, decides, figures: rerun.figures };
  return { ...summary, control };
}

const listChecks = ({ linearizable, checks }: ComparedSystem) => [
  { name: "linearizable", ...linearizable },
  ...checks,
];

const listViolated = (summary: ComparedSystem): readonly string[] =>
  listChecks(summary).flatMap(({ name, verdict }) => (verdict === "broken" ? [name] : []));

function runColumn(
  name: string,
  world: World,
  column: Column,
  seed: number,
  onProgress: (done: Progress) => void,
): ComparedSystem {
  if (column.obstacle !== undefined) return createEmptySummary(name, column.obstacle);
  const { system, clientChanges: changes } = column;
  const { faults, lacks } = translateColumnFaults(world.scenario, world.script.faults, column);
  const [prepared] = prepare(buildColumnScenario(world, column, faults), { seed, changes });
  const { assembled } = prepared!;
  const { schedule, placements, deployment, phases } = assembled;
  const roles = new Set([...placements.map(({ role }) => role), ...(deployment.hostable ?? [])]);
  const monitor = createRunMonitor(system, [...roles], {
    loadEnds: phases.loadEnds,
  });
  const monitored = { ...column, system: withRunMonitor(system, monitor) };
  const { recording } = runScenario(buildColumnScenario(world, monitored, schedule), {
    seed,
    changes,
    mode: "fast",
    record: false,
    onProgress,
  });
  const cuts = findZonePartitions(schedule, world.scenario.topology.zones);
  const result = recording.result.cases[0]!;
  const summary = summarizeSystemRun(name, { ...world, assembled, cuts }, monitor.seen(), result);
  const limit = getComparisonProfile(system).describeFailoverLimit?.(
    getSettingValues(system),
    schedule,
  );
  const notes = [
    ...column.notes,
    ...describeShortFault(assembled, summary.leadership),
    ...(limit !== undefined && (summary.leadership?.takeovers.length ?? 0) > 0 ? [limit] : []),
  ];
  return {
    ...summary,
    setup: { ...describeSetup(assembled), ...describeLevel(column), notes },
    ...(lacks.length === 0 ? {} : { lacks }),
  };
}

/** Builds a scenario that replays the shared requests on the column's system and machines. */
function buildColumnScenario(
  { scenario, like, script }: World,
  column: Column,
  faults: readonly FaultSpec[],
): Scenario {
  const { system, level, client = {}, zones, table } = column;
  const driver = getSystemDriver(system);
  const { workload = scenario.workload, tenants = scenario.tenants ?? [] } = like;
  const columnCase = {
    system,
    client,
    expect: [],
    ...(workload && { workload: adaptColumnWorkload(workload, column) }),
    tenants: tenants.map((each) => ({
      ...each,
      workload: adaptColumnWorkload(each.workload, column),
    })),
  };
  const operations = script.operations.map((operation) => ({
    ...operation,
    call: adaptCall(table ? assignTable(operation.call, table) : operation.call, level, driver),
  }));
  return scriptedScenario(scenario, columnCase, { ...script, zones, operations, faults }, "");
}

function describeLevel({ system, level }: Column): Partial<ComparedSetup> {
  const { writeLevelSetting: writeSetting } = getComparisonProfile(system);
  return { ...level, ...(level?.writes !== undefined && writeSetting && { writeSetting }) };
}

function describeSetup({
  system,
  clientSettings,
  deployment,
  schedule,
  phases,
}: Assembled): Omit<ComparedSetup, "notes"> {
  const { storage, zoneOf } = findFaultTargets(deployment.machines, []);
  const machines = new Map<string, number>();
  for (const zone of storage.map((name) => zoneOf.get(name)!))
    machines.set(zone, (machines.get(zone) ?? 0) + 1);
  const driverDefaults = describeClientSettings(system, resolveClientSettings(system, {}, {}));
  const changed = [
    ...system.settings.filter(({ isDefault }) => !isDefault),
    ...describeClientSettings(system, clientSettings).filter(
      ({ name, value }) =>
        !driverDefaults.some((each) => each.name === name && each.value === value),
    ),
  ];
  return {
    machines: Object.fromEntries(machines),
    settings: Object.fromEntries(changed.map(({ name, value }) => [name, value])),
    faults: describeFaultBands({ schedule, deployment, phases }),
  };
}
