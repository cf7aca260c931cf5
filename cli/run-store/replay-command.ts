import type { SeedRange } from "../options/seed.ts";
import { formatWorkloadArgs } from "../options/workload/load-flags.ts";
import type { RunFile } from "./run-file.ts";

/** The parameters that determine what happens in a run. */
export type RunParameters = Pick<
  RunFile,
  | "scenario"
  | "seed"
  | "mode"
  | "changes"
  | "workload"
  | "weather"
  | "schedule"
  | "pct"
  | "table"
  | "load"
  | "for"
  | "mainOnly"
  | "maxEvents"
>;

type ReplayOptions = Omit<RunParameters, "scenario" | "seed" | "mode" | "workload">;

/** Returns the POSIX shell command that reproduces a run. */
export const replayCommand = ({ scenario, seed, ...options }: RunParameters): string =>
  [
    "npx quorate run",
    shellQuote(scenario),
    "--seed",
    String(seed),
    ...listQuotedOptions(options),
  ].join(" ");

/** Returns the options that follow the seed in a replay command. */
export const formatRunOptions = (options: RunOptions): string =>
  listQuotedOptions(options).join(" ");

type RunOptions = ReplayOptions & Partial<Pick<RunParameters, "mode" | "workload">>;

function listQuotedOptions({ mode, workload, ...options }: RunOptions): readonly string[] {
  const words = [...settingArgs(options)];
  if (workload !== undefined) words.push("--workload", workload.from);
  if (workload !== undefined && workload.scale !== 1) words.push("--scale", String(workload.scale));
  words.push(...optionArgs(options));
  if (mode === "check") words.push("--check");
  return words.map(shellQuote);
}

/**
 * Returns the command that repeats a guided search. The whole range is needed, because the last
 * run's faults depend on the earlier runs.
 */
export function formatSearchCommand(
  scenarios: readonly string[],
  { first, last }: SeedRange,
  options: ReplayOptions,
): string {
  const words = [
    "npx",
    "quorate",
    "sweep",
    ...scenarios,
    "--guided",
    "--seeds",
    `${first}..${last}`,
  ];
  return [...words, ...settingArgs(options), ...optionArgs(options)].map(shellQuote).join(" ");
}

/** The parameters of a sweep, excluding its output folder and number of jobs. */
interface SweepParameters {
  readonly scenarios: readonly string[];
  readonly seeds: SeedRange;
  readonly manner: ReplayOptions;
  readonly coverage?: true;
  readonly untilPlateau?: number;
  readonly guided?: true;
  readonly shard?: { readonly index: number; readonly of: number };
}

/** Returns the command that repeats a sweep. */
export function formatSweepCommand({ scenarios, seeds, manner, ...plan }: SweepParameters): string {
  const { coverage, untilPlateau, guided, shard } = plan;
  const words = [
    "npx",
    "quorate",
    "sweep",
    ...scenarios,
    "--seeds",
    `${seeds.first}..${seeds.last}`,
  ];
  if (guided) words.push("--guided");
  else if (untilPlateau === undefined && coverage) words.push("--coverage");
  if (untilPlateau !== undefined) words.push("--until-plateau", String(untilPlateau));
  if (shard !== undefined) words.push("--shard", `${shard.index}/${shard.of}`);
  return [...words, ...settingArgs(manner), ...optionArgs(manner)].map(shellQuote).join(" ");
}

const settingArgs = ({ changes }: ReplayOptions): readonly string[] =>
  Object.entries(changes).flatMap(([name, value]) => ["--set", `${name}=${value}`]);

function optionArgs({
  table,
  load,
  weather,
  schedule,
  pct,
  for: length,
  mainOnly,
  maxEvents,
}: ReplayOptions): readonly string[] {
  const words = [
    ...(table === undefined ? [] : ["--table", table.from]),
    ...formatWorkloadArgs(load),
  ];
  if (schedule !== undefined) words.push("--faults", schedule.from);
  if (weather !== undefined) words.push("--weather", String(weather));
  if (pct !== undefined) words.push("--pct", String(pct));
  if (length !== undefined) words.push("--for", length);
  if (mainOnly) words.push("--main-only");
  if (maxEvents !== undefined) words.push("--max-events", String(maxEvents));
  return words;
}

/** Quotes an argument for a POSIX shell, if necessary. */
export const shellQuote = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
