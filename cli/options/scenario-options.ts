import { isUserTable } from "../../scenarios/engine/case-demand.ts";
import { removeFaults, replaceFaults } from "../../scenarios/engine/overrides/fault-replacement.ts";
import { withoutControlRuns } from "../../scenarios/engine/overrides/main-cases.ts";
import { mergeIdenticalCases } from "../../scenarios/engine/overrides/merge-cases.ts";
import { shortenScenario } from "../../scenarios/engine/overrides/shorten-scenario.ts";
import {
  underRandomFaults,
  withRandomPriorities,
} from "../../scenarios/engine/overrides/under-random-faults.ts";
import { omitEdits } from "../../scenarios/engine/overrides/variants.ts";
import { applyWorkloadOverrides } from "../../scenarios/engine/overrides/workload-overrides.ts";
import { prepareForOtherWorkload } from "../../scenarios/engine/overrides/workload-replacement.ts";
import { mapScenario, type Scenario } from "../../scenarios/engine/scenario.ts";
import { tableOptions } from "../../scenarios/inputs/workload/table-options.ts";
import {
  optionsByPath,
  parseWorkloadFlags,
  selectOptions,
  toFlagName,
  type WorkloadFlagValues,
} from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import type { RunParameters } from "../formats/run-types.ts";
import { UsageError, withRangeErrorsAsUsage, withUsageErrors } from "../process/usage-error.ts";
import { noFaults } from "./fault-flags.ts";

export type ScenarioOptions = Partial<
  Pick<
    RunParameters,
    "mainOnly" | "for" | "weather" | "schedule" | "pct" | "table" | "load" | "workload" | "changes"
  >
>;

/**
 * Applies the options that do not edit a description. They can remove control runs, shorten the run,
 * add random faults, replace the faults or the workload, and give servers random priorities.
 *
 * @param scenario as `findScenario` returned it for the same options
 * @throws UsageError if an option does not apply or no case remains
 */
export function applyScenarioOptions(scenario: Scenario, options: ScenarioOptions): Scenario {
  const { schedule, table, load, workload, for: length } = options;
  if (
    scenario.generate !== undefined &&
    (schedule ?? table ?? load ?? workload ?? length) !== undefined
  ) {
    throw new UsageError(
      `${scenario.name} generates its own machines, workload and duration for each seed, so it does not accept a fault file, workload flags or --for`,
    );
  }
  return mapScenario(scenario, (each) => applyOptions(applyExtension(each, options), options));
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

function applyOptions(scenario: Scenario, options: ScenarioOptions): Scenario {
  const {
    mainOnly,
    for: length,
    weather: faultIntensity,
    schedule,
    pct: priorityDepth,
    workload,
    changes,
  } = options;
  const base = mainOnly ? withoutControlRuns(scenario) : scenario;
  let current = scenario.file?.flagEdits ? base : overrideCode(base, options);
  if (workload !== undefined) current = prepareForOtherWorkload(current);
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
  const { answer: _, ...changed } = clearReplacedControls(current, options);
  if (current.cases.length > 0)
    return mergeIdenticalCases(current === base ? base : changed, changes);
  throw new UsageError(
    `${scenario.name} has only control runs: expected at least one case that should pass`,
  );
}

/** A control has no value if another workload or other faults replace its target. */
function clearReplacedControls(scenario: Scenario, { workload, schedule }: ScenarioOptions) {
  const { file } = scenario;
  if (file?.controls === undefined) return scenario;
  const isReplaced = (path: string) =>
    (workload && /\bworkload\./.test(path)) || (schedule && /\bfaults\./.test(path));
  const controls = file.controls.map(({ targets, ...control }) => ({
    ...control,
    targets: targets.map((it) => (isReplaced(it.name) ? { ...it, value: undefined } : it)),
  }));
  return { ...scenario, file: { ...file, controls } };
}

/** A scenario in code has no description, so its workload options change it as it was built. */
function overrideCode(scenario: Scenario, options: ScenarioOptions): Scenario {
  const { name, cases } = scenario;
  const paths = omitEdits(options.changes ?? {}, scenario);
  const load = { ...withUsageErrors(() => selectOptions(paths)), ...options.load };
  const [tableOption] = options.table
    ? ["table"]
    : Object.keys(load).filter((it) => it in tableOptions);
  if (tableOption !== undefined)
    throw new UsageError(
      `${name} is written in code, so ${toFlagName(tableOption)} cannot change its tables: use a scenario file, such as my-table`,
    );
  if (Object.keys(load).length === 0) return scenario;
  if (cases.some(({ table }) => isUserTable(table) && table!.capacity.mode === "provisioned"))
    throw new UsageError(
      `the table of ${name} has started for its own workload: export the scenario as buildScenario or parseScenario returned it`,
    );
  const overrides = withUsageErrors(() => parseWorkloadFlags(load)).load;
  const appliedPaths = Object.keys(paths).filter((path) => optionsByPath.has(path));
  const changed = withRangeErrorsAsUsage(() => applyWorkloadOverrides(scenario, overrides));
  return appliedPaths.length === 0 ? changed : { ...changed, appliedPaths };
}

/** Parses the simulated duration of `--for`. */
export function parseLength(text: string): NonNullable<ReturnType<typeof parseDuration>> {
  const length = parseDuration(text);
  if (length !== undefined && length > 0) return length;
  throw new UsageError(
    `invalid --for "${text}": expected a simulated duration such as 5s or 500ms`,
  );
}
