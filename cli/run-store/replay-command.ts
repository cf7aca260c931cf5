import type { Variation } from "../../properties/results/study-result.ts";
import type { ParameterValues } from "../../scenarios/inputs/tables/parameters.ts";
import {
  toFlagName,
  type WorkloadFlagValues,
} from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import { shellQuote } from "../../sim/parts/text/shell-quote.ts";
import { splitSystemSuffix } from "../catalog/system-suffix.ts";
import { filePath, isCodeFile } from "../catalog/user-scenario/path.ts";
import type { RunFile, RunParameters, SeedRange } from "../formats/run-types.ts";

type ReplayOptions = Omit<RunParameters, "scenario" | "seed" | "mode" | "workload">;

/** Returns the POSIX shell command that reproduces a run. */
export const replayCommand = ({
  scenario,
  seed,
  fileTables = [],
  ...options
}: RunParameters): string =>
  [
    "npx quorate run",
    ...(options.shrunk
      ? [options.shrunk.from]
      : [...scenarioArgs(scenario), "--seed", String(seed)]
    ).map(shellQuote),
    // The other scenarios of an overview or a sweep can have other parameters.
    ...listQuotedOptions({
      ...options,
      fileTables: fileTables.filter((each) => each.scenario === filePath(scenario)),
    }),
  ].join(" ");

/** Returns the command that replays the run or shrunk file at `path`, which cannot load code by itself. */
export function formatStoredReplay(path: string, { scenario }: Pick<RunFile, "scenario">): string {
  const code = filePath(scenario);
  const args = [path, ...(isCodeFile(code) ? ["--scenario", code] : [])];
  return ["npx quorate replay", ...args.map(shellQuote)].join(" ");
}

function scenarioArgs(name: string): readonly string[] {
  const { base, system } = splitSystemSuffix(name);
  return system === undefined ? [base] : [base, "--system", system];
}

/** Returns the options that follow the seed in a replay command. */
export const formatRunOptions = (options: RunOptions): string =>
  listQuotedOptions(options).join(" ");

type RunOptions = ReplayOptions & Partial<Pick<RunParameters, "mode" | "workload">>;

function listQuotedOptions({ mode, workload, shrunk, ...given }: RunOptions): readonly string[] {
  // A shrunk file has its own settings, table and workload.
  const { maxEvents } = given;
  const options = shrunk ? { changes: {}, ...(maxEvents && { maxEvents }) } : given;
  const args = [...settingArgs(options)];
  if (workload !== undefined) args.push("--workload", workload.from);
  if (workload !== undefined && workload.scale !== 1) args.push("--scale", String(workload.scale));
  args.push(...optionArgs(options));
  if (shrunk?.scenario !== undefined) args.push("--scenario", shrunk.scenario);
  if (mode === "check") args.push("--check");
  return args.map(shellQuote);
}

/**
 * Returns the command that repeats a guided search. The command includes the whole seed range,
 * because the last run's faults depend on the earlier runs.
 */
export function formatSearchCommand(
  scenarios: readonly string[],
  { first, last }: SeedRange,
  options: ReplayOptions,
): string {
  const args = [
    "npx",
    "quorate",
    "sweep",
    ...scenarios,
    "--guided",
    "--seeds",
    `${first}..${last}`,
  ];
  return [...args, ...settingArgs(options), ...optionArgs(options)].map(shellQuote).join(" ");
}

interface SweepParameters {
  readonly scenarios: readonly string[];
  readonly seeds: SeedRange;
  /** The options that apply to every run of the sweep. */
  readonly manner: RunOptions;
  readonly vary?: Variation;
  readonly baseline?: true;
  readonly coverage?: true;
  readonly untilPlateau?: number;
  readonly guided?: true;
  /** Selects one of `of` shards of the sweep. */
  readonly shard?: { readonly index: number; readonly of: number };
}

export function formatSweepCommand({
  scenarios,
  seeds,
  manner: sharedOptions,
  ...plan
}: SweepParameters): string {
  const { coverage, untilPlateau, guided, shard, vary = {}, baseline } = plan;
  // Only `run` has --workload and --check.
  const command = (sharedOptions.workload ?? sharedOptions.mode) ? "run" : "sweep";
  const args = [
    "npx",
    "quorate",
    command,
    ...scenarios,
    "--seeds",
    `${seeds.first}..${seeds.last}`,
  ];
  if (guided) args.push("--guided");
  else if (untilPlateau === undefined && coverage) args.push("--coverage");
  if (untilPlateau !== undefined) args.push("--until-plateau", String(untilPlateau));
  if (shard !== undefined) args.push("--shard", `${shard.index}/${shard.of}`);
  for (const [name, values] of Object.entries(vary)) {
    const quoted = values.map((value) => (/^[^[{].*,/.test(value) ? `"${value}"` : value));
    args.push("--vary", `${name}=${quoted.join(",")}`);
  }
  if (baseline) args.push("--baseline");
  return [...args.map(shellQuote), ...listQuotedOptions(sharedOptions)].join(" ");
}

const settingArgs = ({ changes }: ReplayOptions): readonly string[] =>
  Object.entries(changes).flatMap(([name, value]) => ["--set", `${name}=${value}`]);

function optionArgs({
  table,
  fileTables,
  load,
  weather: faultIntensity,
  schedule,
  pct: priorityDepth,
  for: length,
  mainOnly,
  maxEvents,
}: ReplayOptions): readonly string[] {
  const args = [...formatTableArgs({ table, fileTables }), ...formatWorkloadArgs(load)];
  if (schedule !== undefined) args.push("--faults", schedule.from);
  // `--faults` takes one value, so only the alias can add random faults to a file's.
  if (faultIntensity !== undefined && schedule !== undefined)
    args.push("--weather", String(faultIntensity));
  else if (faultIntensity !== undefined) args.push("--faults", `random:${faultIntensity}`);
  if (priorityDepth !== undefined) args.push("--pct", String(priorityDepth));
  if (length !== undefined) args.push("--for", length);
  if (mainOnly) args.push("--main-only");
  if (maxEvents !== undefined) args.push("--max-events", String(maxEvents));
  return args;
}

export function formatTableArgs({
  table,
  fileTables = [],
}: {
  readonly [Name in "table" | "fileTables"]?: RunFile[Name] | undefined;
}): readonly string[] {
  const parameters = Object.fromEntries(
    [table, ...fileTables].flatMap((each) => Object.entries(each?.parameters ?? {})),
  );
  return [
    ...(table === undefined ? [] : ["--table", table.from]),
    ...formatParameterArgs(parameters),
  ];
}

export const formatParameterArgs = (values: ParameterValues = {}): readonly string[] =>
  Object.entries(values).flatMap((entry) => ["--parameter", entry.join("=")]);

export const formatWorkloadArgs = (load: WorkloadFlagValues = {}): readonly string[] =>
  Object.entries(load).flatMap(([name, text]) =>
    text === "" ? [toFlagName(name)] : [toFlagName(name), text],
  );
