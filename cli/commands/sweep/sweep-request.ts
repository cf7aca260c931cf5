import { availableParallelism } from "node:os";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { formatDuration, parseDuration } from "../../../sim/parts/duration-text.ts";
import { isFile } from "../../catalog/user-scenario/path.ts";
import type { Io } from "../../io.ts";
import { chosenFaults, type FaultFlags, refuseLateFaults } from "../../options/chosen-faults.ts";
import { parseLength, scenarioAsked } from "../../options/scenario-asked.ts";
import { type SdkFlag, sdkSetting } from "../../options/sdk-flag.ts";
import { parseSeedRange } from "../../options/seed.ts";
import { checkChanges, parseChanges } from "../../options/settings.ts";
import { type LoadFlags, tableAndLoad } from "../../options/workload/load-flags.ts";
import { UsageError } from "../../usage-error.ts";
import { parseDepth, parseLimit } from "../run/run-request.ts";
import { type Plan, parseShard, type SharedOptions } from "./plan.ts";
import { parseRedisUrl, type RedisAddress } from "./redis/address.ts";

/** Flags that decide a run, but for its scenario and seed. */
export interface SharedFlags extends FaultFlags, LoadFlags, SdkFlag {
  readonly pct?: string;
  readonly bug?: string;
  readonly set?: readonly string[];
  readonly for?: string;
  readonly mainOnly?: true;
  readonly maxEvents?: string;
}

/** The flags of `quorate sweep`, as commander hands them over. */
export interface SweepFlags extends SharedFlags {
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
  /** False: `--no-shrink`. */
  readonly shrink: boolean;
  readonly json?: true;
  readonly quiet?: true;
  readonly color: boolean;
}

/** A sweep that was asked for, with every word of it checked. */
export interface SweepRequest {
  readonly plan: Plan;
  /** The scenarios of the plan, as they are to be run. */
  readonly asked: readonly Scenario[];
  readonly jobs: number;
  /** Where workers take runs from; undefined: this process does them. */
  readonly redis: RedisAddress | undefined;
  /** Real time in ms; undefined: as long as it takes. */
  readonly budget: number | undefined;
  /** The time budget decides how many seeds run. The plan is only an upper bound. */
  readonly isOpenEnded?: boolean;
  readonly flags: SweepFlags;
}

/** Throws a UsageError for whatever cannot be. */
export function readSweep(io: Io, scenarios: readonly Scenario[], flags: SweepFlags): SweepRequest {
  const manner = sharedOptionsOf(io, flags);
  const asked = scenarios.map((scenario) => scenarioAsked(scenario, manner));
  for (const scenario of asked) {
    const loadEnds = checkChanges(scenario, manner.changes);
    if (manner.schedule !== undefined) refuseLateFaults(manner.schedule, loadEnds);
  }
  const generated = scenarios.find(({ generate }) => generate !== undefined);
  if (flags.guided && generated !== undefined) {
    throw new UsageError(
      `--guided varies the faults of one deployment, but ${generated.name} draws a new one for each seed`,
    );
  }
  // Refuses those of which random faults leave nothing.
  if (flags.guided) for (const each of scenarios) scenarioAsked(each, { weather: 1, ...manner });
  if (flags.out === "") throw new UsageError('--out is "": expected the path of a folder');
  if (flags.redis !== undefined && flags.jobs !== undefined) {
    throw new UsageError("--jobs does not go with --redis: expected it of each `quorate work`");
  }
  const own = scenarios.find(({ name }) => isFile(name));
  if (flags.redis !== undefined && own !== undefined) {
    throw new UsageError(
      `${own.name} is on this machine alone: expected scenarios of \`quorate list\` with --redis`,
    );
  }
  return {
    plan: {
      scenarios: scenarios.map(({ name }) => name).sort((one, other) => (one < other ? -1 : 1)),
      seeds: parseSeedRange(flags.seeds ?? "1..100"),
      manner,
      ...explorationOf(flags),
      ...(flags.shard === undefined ? {} : { shard: parseShard(flags.shard) }),
    },
    asked,
    jobs: parseJobs(flags.jobs),
    redis: flags.redis === undefined ? undefined : parseRedisUrl(flags.redis, io),
    budget:
      flags.timeBudget === undefined ? undefined : parseRealTime("--time-budget", flags.timeBudget),
    flags,
  };
}

/** What runs have to tell of what they came to, and what follows from it. */
function explorationOf({
  coverage,
  untilPlateau,
  guided,
  shard,
}: SweepFlags): Pick<Plan, "coverage" | "untilPlateau" | "guided"> {
  const wanted = untilPlateau !== undefined ? "--until-plateau" : guided ? "--guided" : undefined;
  if (wanted !== undefined && shard !== undefined) {
    throw new UsageError(`${wanted} goes by what all runs before came to: expected no --shard`);
  }
  return {
    ...(coverage || wanted !== undefined ? { coverage: true } : {}),
    ...(untilPlateau === undefined ? {} : { untilPlateau: parsePlateau(untilPlateau) }),
    ...(guided ? { guided } : {}),
  };
}

function parsePlateau(text: string): number {
  const runs = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  if (runs >= 1) return runs;
  throw new UsageError(`--until-plateau is "${text}": expected a number of runs, from 1`);
}

export function sharedOptionsOf(io: Io, flags: SharedFlags): SharedOptions {
  const { set = [], bug, pct, mainOnly, maxEvents, for: length } = flags;
  return {
    changes: parseChanges([
      ...sdkSetting(flags),
      ...set,
      ...(bug === undefined ? [] : [`bug=${bug}`]),
    ]),
    ...tableAndLoad(io, flags),
    ...chosenFaults(io, flags),
    ...(pct === undefined ? {} : { pct: parseDepth(pct) }),
    ...(length === undefined ? {} : { for: formatDuration(parseLength(length)) }),
    ...(mainOnly ? { mainOnly } : {}),
    ...(maxEvents === undefined ? {} : { maxEvents: parseLimit(maxEvents) }),
  };
}

/** Each takes some 100 MB of memory. */
const mostJobs = 1_024;

/** One for each core, unless somebody knows better. */
export function parseJobs(text: string | undefined): number {
  if (text === undefined) return availableParallelism();
  const jobs = /^\d{1,4}$/.test(text) ? Number(text) : 0;
  if (jobs >= 1 && jobs <= mostJobs) return jobs;
  throw new UsageError(`--jobs is "${text}": expected a whole number from 1 to ${mostJobs}`);
}

/** Real time, in ms. */
export function parseRealTime(flag: string, text: string): number {
  const length = parseDuration(text) ?? 0;
  if (length > 0) return length / 1_000;
  throw new UsageError(`${flag} is "${text}": expected a length of time such as 90s or 10min`);
}
