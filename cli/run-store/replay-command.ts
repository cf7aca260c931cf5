import type { SeedRange } from "../options/seed.ts";
import { loadWords } from "../options/workload/load-flags.ts";
import type { RunFile } from "./run-file.ts";

/** What of a run decides what happens in it. */
export type Asked = Pick<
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

type ReplayOptions = Omit<Asked, "scenario" | "seed" | "mode" | "workload">;

/** The one line that runs this run again, for a POSIX shell. */
export const replayCommand = ({ scenario, seed, ...options }: Asked): string =>
  ["npx quorate run", quoted(scenario), "--seed", String(seed), ...textsOf(options)].join(" ");

/** What stands behind the seed in that line: all that was asked for beside the scenario. */
export const optionText = (options: RunOptions): string => textsOf(options).join(" ");

type RunOptions = ReplayOptions & Partial<Pick<Asked, "mode" | "workload">>;

function textsOf({ mode, workload, ...options }: RunOptions): readonly string[] {
  const words = [...settingWords(options)];
  if (workload !== undefined) words.push("--workload", workload.from);
  if (workload !== undefined && workload.scale !== 1) words.push("--scale", String(workload.scale));
  words.push(...optionWords(options));
  if (mode === "check") words.push("--check");
  return words.map(quoted);
}

/** The one line that searches these seeds again: what it does on the last follows from the others. */
export function searchCommand(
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
  return [...words, ...settingWords(options), ...optionWords(options)].map(quoted).join(" ");
}

/** What a sweep was asked for, but for where it puts its results and how many runs it does at a time. */
interface AskedSweep {
  readonly scenarios: readonly string[];
  readonly seeds: SeedRange;
  readonly manner: ReplayOptions;
  readonly coverage?: true;
  readonly untilPlateau?: number;
  readonly guided?: true;
  readonly shard?: { readonly index: number; readonly of: number };
}

/** The one line that judges the same runs again. */
export function sweepCommand({ scenarios, seeds, manner, ...plan }: AskedSweep): string {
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
  return [...words, ...settingWords(manner), ...optionWords(manner)].map(quoted).join(" ");
}

const settingWords = ({ changes }: ReplayOptions): readonly string[] =>
  Object.entries(changes).flatMap(([name, value]) => ["--set", `${name}=${value}`]);

function optionWords({
  table,
  load,
  weather,
  schedule,
  pct,
  for: length,
  mainOnly,
  maxEvents,
}: ReplayOptions): readonly string[] {
  const words = [...(table === undefined ? [] : ["--table", table.from]), ...loadWords(load)];
  if (schedule !== undefined) words.push("--faults", schedule.from);
  if (weather !== undefined) words.push("--weather", String(weather));
  if (pct !== undefined) words.push("--pct", String(pct));
  if (length !== undefined) words.push("--for", length);
  if (mainOnly) words.push("--main-only");
  if (maxEvents !== undefined) words.push("--max-events", String(maxEvents));
  return words;
}

/** A word for a POSIX shell. */
export const quoted = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
