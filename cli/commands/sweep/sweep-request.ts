import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { formatDuration, parseDuration } from "../../../sim/parts/text/duration-text.ts";
import { isDataFile, isFile } from "../../catalog/user-scenario/path.ts";
import { parseShard, type SharedOptions, type SweepPlan } from "../../formats/sweep-plan.ts";
import { type FaultFlags, readFaultFlags } from "../../options/fault-flags.ts";
import { type Parallelism, parseJobs } from "../../options/jobs.ts";
import { applyScenarioOptions, parseLength } from "../../options/scenario-options.ts";
import { type SdkFlag, sdkSetting } from "../../options/sdk-flag.ts";
import { parseSeedRange } from "../../options/seed.ts";
import { previewCases, readChanges } from "../../options/settings.ts";
import { validateRun } from "../../options/validate-run.ts";
import { isStudy, readVariation, type VaryFlags } from "../../options/vary.ts";
import { type LoadFlags, readTableAndWorkload } from "../../options/workload/load-flags.ts";
import { UsageError } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";
import type { OutputFlags } from "../command.ts";
import { parseDepth, parseLimit } from "../run/run-request.ts";
import { parseRedisUrl, type RedisAddress } from "./redis/address.ts";
import type { SweepInputs } from "./run-unit.ts";

/** The flags that determine a run, apart from its scenario and seed. */
export interface SharedFlags extends FaultFlags, LoadFlags, SdkFlag {
  /** The number of random priority orders for the servers. */
  readonly pct?: string;
  readonly bug?: string;
  readonly set?: readonly string[];
  /** The simulated duration, such as "5s". */
  readonly for?: string;
  /** Omits the control runs, which are the cases that are expected to fail. */
  readonly mainOnly?: true;
  readonly maxEvents?: string;
}

export interface SweepFlags extends SharedFlags, OutputFlags {
  readonly seeds?: string;
  readonly jobs?: string;
  readonly stopOnFailure?: true;
  readonly timeBudget?: string;
  readonly coverage?: true;
  readonly untilPlateau?: string;
  readonly guided?: true;
  readonly shard?: string;
  readonly redis?: string;
  readonly out?: string;
  /** Set to false by `--no-shrink`. */
  readonly shrink: boolean;
  /** Set to false by `--no-report`. */
  readonly report?: boolean;
  /** The value of `--report`. */
  readonly page?: string | undefined;
  readonly metrics?: readonly string[] | undefined;
  readonly verbose?: true;
}

export interface SweepRequest {
  readonly plan: SweepPlan;
  /** The plan's scenarios, with the flags applied. */
  readonly requested: readonly Scenario[];
  readonly parallelism: Parallelism;
  /** The server that distributes runs to remote workers, or undefined for a local sweep. */
  readonly redis: RedisAddress | undefined;
  /** The wall-clock time limit in ms, or undefined for no limit. */
  readonly budget: number | undefined;
  /** True if the time budget decides how many seeds run. The plan is then only an upper bound. */
  readonly isOpenEnded?: boolean;
  /** Every run is known to end soon, so a signal can wait for it. */
  readonly hasShortRuns?: boolean;
  readonly inputs?: Omit<SweepInputs, "sharedOptions">;
  readonly flags: SweepFlags;
}

/** What the scheduler and the journal need. */
export type ScheduledSweep = Pick<SweepRequest, "plan" | "requested"> &
  Partial<Pick<SweepRequest, "budget" | "isOpenEnded" | "inputs">> & {
    readonly flags: Pick<SweepFlags, "out" | "quiet" | "stopOnFailure">;
  };

/** @throws UsageError for invalid input */
export function readSweep(io: Io, scenarios: readonly Scenario[], flags: SweepFlags): SweepRequest {
  const sharedOptions = readSharedOptions(io, flags, scenarios);
  const configuredScenarios = scenarios.map((scenario) =>
    applyScenarioOptions(scenario, sharedOptions),
  );
  const warnings = new Set<string>();
  for (const scenario of configuredScenarios) {
    validateRun(scenario, sharedOptions, { skipsSize: isStudy(scenario, flags) });
    for (const { faultWarnings } of previewCases(scenario, sharedOptions.changes)) {
      if (scenario.randomFaults?.kinds !== undefined)
        for (const each of faultWarnings) warnings.add(each);
    }
  }
  for (const warning of warnings) io.err.write(`warning: ${warning}\n`);
  const generated = scenarios.find(({ generate }) => generate !== undefined);
  if (flags.guided && generated !== undefined) {
    throw new UsageError(
      `--guided varies the faults of one deployment, but ${generated.name} generates a new deployment for each seed`,
    );
  }
  // Validate the scenarios under random faults, which guided sweeps use. The call throws if a
  // scenario has no cases left.
  if (flags.guided)
    for (const each of scenarios) applyScenarioOptions(each, { weather: 1, ...sharedOptions });
  if (flags.out === "") throw new UsageError("--out is empty: expected the path of a folder");
  if (flags.redis !== undefined && flags.jobs !== undefined) {
    throw new UsageError(
      "--jobs cannot be used with --redis: pass it to each `quorate work` instead",
    );
  }
  const userScenario = scenarios.find(({ name }) => isFile(name) && !isDataFile(name));
  if (flags.redis !== undefined && userScenario !== undefined) {
    throw new UsageError(
      `${userScenario.name} is a local file with code, which remote workers do not load: --redis requires YAML or JSON files, or scenarios from \`quorate list\``,
    );
  }
  return {
    plan: {
      scenarios: scenarios.map(({ name }) => name).sort((one, other) => (one < other ? -1 : 1)),
      seeds: parseSeedRange(flags.seeds ?? chooseDefaultSeeds(scenarios)),
      manner: sharedOptions,
      ...readCoverageOptions(flags),
      ...(flags.shard === undefined ? {} : { shard: parseShard(flags.shard) }),
    },
    requested: configuredScenarios,
    // A search may run in small batches, which would never seem worth another thread.
    parallelism: { jobs: parseJobs(flags.jobs), isAutomatic: false },
    redis: flags.redis === undefined ? undefined : parseRedisUrl(flags.redis, io),
    budget:
      flags.timeBudget === undefined ? undefined : parseRealTime("--time-budget", flags.timeBudget),
    flags,
  };
}

export async function addVariants(io: Io, plan: SweepPlan, flags: VaryFlags): Promise<SweepPlan> {
  const vary = await readVariation(io, plan.scenarios, plan.manner, flags);
  const { baseline } = flags;
  const isVaried = Object.keys(vary).length > 0;
  if (plan.guided && (isVaried || baseline))
    throw new UsageError(
      "--guided chooses different faults for each run, so it cannot compare varied values or a baseline",
    );
  return { ...plan, ...(isVaried && { vary }), ...(baseline && { baseline }) };
}

/** A YAML or JSON scenario gives its own seeds. */
function chooseDefaultSeeds(scenarios: readonly Scenario[]): string {
  const [range = "1..100", other] = new Set(
    scenarios.map(({ file, seeds: { first, count } }) =>
      file?.hasSeeds ? `${first}..${first + count - 1}` : "1..100",
    ),
  );
  if (other === undefined) return range;
  throw new UsageError(
    `the scenarios have different seeds, ${range} and ${other}: choose one range with --seeds`,
  );
}

/** Reads the coverage options. `--until-plateau` and `--guided` imply `--coverage`. */
function readCoverageOptions({
  coverage,
  untilPlateau,
  guided,
  shard,
}: SweepFlags): Pick<SweepPlan, "coverage" | "untilPlateau" | "guided"> {
  const coverageFlag =
    untilPlateau !== undefined ? "--until-plateau" : guided ? "--guided" : undefined;
  if (coverageFlag !== undefined && shard !== undefined) {
    throw new UsageError(
      `${coverageFlag} cannot be used with --shard, because it depends on the results of all earlier runs`,
    );
  }
  return {
    ...(coverage || coverageFlag !== undefined ? { coverage: true } : {}),
    ...(untilPlateau === undefined ? {} : { untilPlateau: parsePlateau(untilPlateau) }),
    ...(guided ? { guided } : {}),
  };
}

function parsePlateau(text: string): number {
  const runs = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  if (runs >= 1) return runs;
  throw new UsageError(`invalid --until-plateau "${text}": expected a number of runs, at least 1`);
}

export function readSharedOptions(
  io: Io,
  flags: SharedFlags,
  scenarios: readonly Scenario[],
): SharedOptions {
  const { set = [], bug, pct: priorityDepth, mainOnly, maxEvents, for: length } = flags;
  return {
    changes: readChanges(
      [...sdkSetting(flags), ...set, ...(bug === undefined ? [] : [`bug=${bug}`])],
      ...scenarios,
    ),
    ...readTableAndWorkload(io, flags),
    ...readFaultFlags(io, flags),
    ...(priorityDepth === undefined ? {} : { pct: parseDepth(priorityDepth) }),
    ...(length === undefined ? {} : { for: formatDuration(parseLength(length)) }),
    ...(mainOnly ? { mainOnly } : {}),
    ...(maxEvents === undefined ? {} : { maxEvents: parseLimit(maxEvents) }),
  };
}

/** Parses a wall-clock duration into milliseconds. */
export function parseRealTime(flag: string, text: string): number {
  const length = parseDuration(text) ?? 0;
  if (length > 0) return length / 1_000;
  throw new UsageError(`invalid ${flag} "${text}": expected a duration such as 90s or 10min`);
}
