import type { PlanDemand } from "../../scenarios/capacity/plan/options.ts";
import { withStartingCapacity } from "../../scenarios/capacity/plan/starting-capacity.ts";
import { restartTables } from "../../scenarios/capacity/table-capacity.ts";
import { coreScenarios } from "../../scenarios/catalog/core-scenarios.ts";
import { pathListers } from "../../scenarios/engine/overrides/edit-scenario.ts";
import { removeFaults, replaceFaults } from "../../scenarios/engine/overrides/fault-replacement.ts";
import { withoutControlRuns } from "../../scenarios/engine/overrides/main-cases.ts";
import { mergeIdenticalCases } from "../../scenarios/engine/overrides/merge-cases.ts";
import { shortenScenario } from "../../scenarios/engine/overrides/shorten-scenario.ts";
import {
  underRandomFaults,
  withRandomPriorities,
} from "../../scenarios/engine/overrides/under-random-faults.ts";
import { applyWorkloadOverrides } from "../../scenarios/engine/overrides/workload-overrides.ts";
import { prepareForOtherWorkload } from "../../scenarios/engine/overrides/workload-replacement.ts";
import { mapScenario, type Scenario } from "../../scenarios/engine/scenario.ts";
import {
  applyTableOverrides,
  type TableOverrides,
} from "../../scenarios/inputs/workload/table-overrides.ts";
import {
  optionsByPath,
  parseWorkloadFlags,
  toFlagName,
  type WorkloadFlagValues,
} from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { findNearestName } from "../../sim/parts/text/nearest.ts";
import { shellQuote } from "../../sim/parts/text/shell-quote.ts";
import { UsageError, withRangeErrorsAsUsage, withUsageErrors } from "../process/usage-error.ts";
import type { RunParameters } from "../run-store/replay-command.ts";
import { formatWorkloadArgs } from "../run-store/replay-command.ts";
import type { UserTable } from "../tables/stored-table.ts";
import { noFaults } from "./fault-flags.ts";

export type ScenarioOptions = Partial<
  Pick<
    RunParameters,
    "mainOnly" | "for" | "weather" | "schedule" | "pct" | "table" | "load" | "workload" | "changes"
  >
>;

/**
 * Applies command-line options to a scenario. They can remove control runs, shorten the run, add
 * random faults, replace the faults, give servers random priorities, and change the table or
 * workload.
 *
 * @param recorded the contents of `options.workload`
 * @throws UsageError if an option does not apply or no case remains
 */
export function applyScenarioOptions(
  scenario: Scenario,
  options: ScenarioOptions,
  recorded?: Workload,
): Scenario {
  const { schedule, table, load, workload, for: length } = options;
  if (
    scenario.generate !== undefined &&
    (schedule ?? table ?? load ?? workload ?? length) !== undefined
  ) {
    throw new UsageError(
      `${scenario.name} generates its own machines, workload and duration for each seed, so it does not accept a fault file, workload flags or --for`,
    );
  }
  return mapScenario(scenario, (each) =>
    applyOptions(applyExtension(each, options), options, recorded),
  );
}

/** True if the workload flags set the length of the workload. */
export function hasFixedLength(flags: WorkloadFlagValues = {}): boolean {
  const { length, rate = [] } = withUsageErrors(() => parseWorkloadFlags(flags).load);
  return length !== undefined || rate.some((segment) => segment.length !== undefined);
}

/** The result keeps `extension` only if its faults run. */
function applyExtension(scenario: Scenario, options: ScenarioOptions): Scenario {
  if (scenario.extension === undefined) return scenario;
  const { extension, ...rest } = scenario;
  const { faults, duration } = extension;
  const { schedule, weather, workload, for: length, load } = options;
  const hasOwnTimes = (weather ?? workload ?? length) !== undefined || hasFixedLength(load);
  if (hasOwnTimes) return rest;
  if (schedule === undefined) return { ...scenario, faults, duration };
  // A baseline is as long as the run that it is compared with.
  return schedule.from === noFaults.from ? { ...rest, duration } : rest;
}

function applyOptions(
  scenario: Scenario,
  options: ScenarioOptions,
  recorded: Workload | undefined,
): Scenario {
  const {
    mainOnly,
    for: length,
    weather: faultIntensity,
    schedule,
    pct: priorityDepth,
    table,
    load,
    workload,
    changes,
  } = options;
  const base = mainOnly ? withoutControlRuns(scenario) : scenario;
  let current = base;
  const overrides = withUsageErrors(() => parseWorkloadFlags(load ?? {}));
  if (table !== undefined || hasAny(overrides.table))
    current = applyTableOptions(current, table, overrides.table, toDemand(load, recorded), changes);
  if (hasAny(overrides.load))
    current = withRangeErrorsAsUsage(() =>
      applyWorkloadOverrides(current, overrides.load, suggestScenario(scenario, load!)),
    );
  if (workload !== undefined) current = prepareForOtherWorkload(current);
  // A scenario that is built for the user's table already has the start of its new workload.
  if (scenario.about === undefined && (hasAny(overrides.load) || recorded))
    current = restartTables(current, recorded);
  if (schedule?.from === noFaults.from && schedule.faults.length === 0)
    current = removeFaults(current);
  else if (schedule !== undefined)
    current = replaceFaults(current, schedule.faults, schedule.lateHeals);
  // Apply the duration first, because random faults are generated within it.
  if (length !== undefined) current = shortenScenario(current, parseLength(length));
  if (faultIntensity !== undefined) current = underRandomFaults(current, faultIntensity);
  if (priorityDepth !== undefined) current = withRandomPriorities(current, priorityDepth);
  // Drop the scenario's prepared answer to its question, because it applies only to the original
  // workload and faults.
  const { answer: _, ...changed } = withFlagValues(current, options);
  if (current.cases.length > 0)
    return mergeIdenticalCases(current === base ? base : changed, changes);
  throw new UsageError(
    `${scenario.name} has only control runs: expected at least one case that should pass`,
  );
}

/** Updates the values of the controls whose targets a flag has replaced. */
function withFlagValues(scenario: Scenario, { load = {}, workload, schedule }: ScenarioOptions) {
  const { file } = scenario;
  if (file?.controls === undefined) return scenario;
  const controls = file.controls.map((control) => ({
    ...control,
    targets: control.targets.map((target) => {
      const path = target.name.replace(/^cases\.\d+\./, "");
      const flag = optionsByPath.get(path);
      const isReplaced =
        (workload && path.startsWith("workload.")) || (schedule && path.startsWith("faults."));
      return { ...target, value: (flag && load[flag]) ?? (isReplaced ? undefined : target.value) };
    }),
  }));
  return { ...scenario, file: { ...file, controls } };
}

/** Names a scenario that takes workload flags: the topic with a similar name, if there is one. */
function suggestScenario({ name }: Scenario, load: WorkloadFlagValues): string {
  const other = findNearestName(name, coreScenarios) ?? "my-table";
  return `${other}, as in \`quorate run ${[other, ...formatWorkloadArgs(load)].map(shellQuote).join(" ")}\``;
}

/** A recorded workload already reflects the workload flags, so only the table flags remain. */
function toDemand(load: WorkloadFlagValues = {}, workload?: Workload): PlanDemand {
  if (workload === undefined) return { load };
  const workloadOverrides = parseWorkloadFlags(load).load;
  const tableFlags = Object.entries(load).filter(([name]) => !(name in workloadOverrides));
  return { load: Object.fromEntries(tableFlags), workload };
}

const hasAny = (overrides: object): boolean => Object.keys(overrides).length > 0;

/** Only a scenario without tables of its own can be rebuilt for the user's table. */
function applyTableOptions(
  current: Scenario,
  table: UserTable | undefined,
  tableOverrides: TableOverrides,
  demand: PlanDemand,
  changes: ScenarioOptions["changes"],
): Scenario {
  const { name, about: rebuildForTable } = current;
  if (rebuildForTable !== undefined) {
    return withRangeErrorsAsUsage(() =>
      rebuildForTable(
        withStartingCapacity(
          applyTableOverrides(table?.described ?? {}, tableOverrides),
          demand,
          changes,
        ),
        changes,
      ),
    );
  }
  // A scenario with its own tables decides for itself whether they support transactions.
  if (table === undefined && Object.keys(tableOverrides).join() === "transactions") {
    const lacksCoordinators = current.cases.some(
      (each) => each.column && each.table && !each.table.transactions,
    );
    if (!lacksCoordinators) return current;
    throw new UsageError(
      `the workload in ${name} has no transactions, so its table has no coordinators: use --set workload.requests=${demand.load?.requests} instead of --requests`,
    );
  }
  const flag = table === undefined ? toFlagName(Object.keys(tableOverrides)[0]!) : "--table";
  const path = table === undefined ? findTablePath(current, Object.keys(tableOverrides)[0]!) : "";
  if (path) {
    const value = demand.load?.[Object.keys(tableOverrides)[0] as keyof WorkloadFlagValues];
    throw new UsageError(
      `${flag} works only with my-table: in ${name}, use --set ${shellQuote(`${path}=${value || "true"}`)}`,
    );
  }
  const isFile = current.cases.some(({ column }) => column !== undefined);
  const reason = isFile
    ? `describe the table under the key table in ${name}`
    : `${name} defines its own tables`;
  throw new UsageError(`${flag} works only with my-table: ${reason}`);
}

/** Returns the control or the path that does in a scenario file what a table flag does. */
function findTablePath({ file, cases }: Scenario, option: string): string | undefined {
  if (!file || !cases.some(({ table }) => table)) return undefined;
  const [, indexKey] = /^index([A-Z].*)/.exec(option) ?? [];
  const key = indexKey
    ? `table.indexes.0.${indexKey[0]!.toLowerCase()}${indexKey.slice(1)}`
    : `table.${option}`;
  const isSame = (path: string) => path.replace(/^cases\.\d+\./, "") === key;
  const control = file.controls?.find(({ targets }) => targets.some(({ name }) => isSame(name)));
  const path = pathListers.get(file)?.().find(isSame);
  return control?.name ?? path ?? (optionsByPath.has(key) ? key : undefined);
}

/** Parses the simulated duration of `--for`. */
export function parseLength(text: string): NonNullable<ReturnType<typeof parseDuration>> {
  const length = parseDuration(text);
  if (length !== undefined && length > 0) return length;
  throw new UsageError(
    `invalid --for "${text}": expected a simulated duration such as 5s or 500ms`,
  );
}
