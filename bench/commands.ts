/** Measures the commands that users type, as whole processes with default options. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Benchmark, type BenchmarkResult, type Effort, scaled } from "./benchmark.ts";
import { crashStandbys, orders, smallPages } from "./growth-cases.ts";
import { measureInitialItems } from "./initial-items.ts";
import { median } from "./measure.ts";
import { measureEmptyProcess, measureInEmptyFolder, program } from "./process-usage.ts";

const toArguments = (line: string): readonly string[] => [program, ...line.split(" ")];

const named = (line: string) => ({ name: line, args: toArguments(line) });

const busyTable = (seconds: number, effort: Effort): readonly string[] =>
  toArguments(
    `run my-table --seed 1 --rate ${scaled(5_000, effort)}/s --writes 0.3 --item-bytes 2KB --duration ${seconds}s`,
  );

/** A named scenario cannot be scaled, so a reduced effort takes a small one with several cases. */
const runLargeScenario = ({ share }: Effort): string =>
  `run ${share < 1 ? "write-skew" : "hot-partition"} --seed 3`;

interface MeasuredCommand {
  readonly name: string;
  readonly args: readonly string[];
  /** The goal, as a multiple of `node -e 0`. */
  readonly atMost?: number;
  /** The arguments for the baseline, if they differ in more than the program. */
  readonly baselineArgs?: readonly string[] | undefined;
  /** Derives further results from the same rounds. */
  listDetails?(rounds: readonly Round[]): readonly BenchmarkResult[];
}

type Usage = ReturnType<typeof measureInEmptyFolder>;
type Round = Usage & { readonly earlier: Usage | undefined };

/** Each checkout runs its own script, without the build. */
function readStartArguments(cli: string): readonly string[] {
  const file = new URL("../../package.json", pathToFileURL(cli));
  const { start } = JSON.parse(readFileSync(file, "utf8")).scripts;
  return [cli, ...start.split("dist/cli/main.js ")[1].split(" ")];
}

/** Nothing is printed before the first answer. */
const listStartDetails = (rounds: readonly Round[]): readonly BenchmarkResult[] =>
  (
    [
      ["wall time", "ms", (usage: Usage) => usage.wallMs],
      ["first answer", "ms", (usage: Usage) => usage.firstOutputMs],
      ["files", "MB written", (usage: Usage) => usage.writtenBytes / 1e6],
    ] as const
  ).map(([name, unit, read]) => ({
    name: `npm start: ${name}`,
    value: median(rounds.map(read)),
    unit,
    ...(rounds[0]!.earlier && {
      ratio: median(rounds.map((round) => read(round) / read(round.earlier!))),
      ratioTo: "the baseline",
    }),
    ...(name === "files" && { goal: { of: "value", atMost: 12 } }),
    repetitions: rounds.length,
  }));

function listCommands(effort: Effort): readonly MeasuredCommand[] {
  const library = new URL("../api/index.js", pathToFileURL(program));
  const largeTable = `--rate ${scaled(2_000, effort)}/s --duration 5s --keys 1e6 --stored ${scaled(5_000, effort)}GB`;
  return [
    { ...named("--version"), atMost: 3 },
    { ...named("list"), atMost: 4 },
    { name: 'import "quorate"', args: ["--eval", `import(${JSON.stringify(library.href)})`] },
    { ...named("run leader-crash --seed 7"), atMost: 12 },
    { ...named("run leader-zone-outage --seed 7"), atMost: 30 },
    {
      name: "npm start",
      args: readStartArguments(program),
      baselineArgs: effort.baseline === undefined ? undefined : readStartArguments(effort.baseline),
      atMost: 90,
      listDetails: listStartDetails,
    },
    { ...named(runLargeScenario(effort)), atMost: 100 },
    named(`compare leader-crash --seed 1${effort.share < 1 ? " --rate 5/s" : ""}`),
    { name: "15 s at 5,000 requests per second", args: busyTable(15, effort), atMost: 140 },
    { name: "a 5 TB table", args: toArguments(`run my-table --seed 1 ${largeTable}`), atMost: 70 },
    {
      ...named(`run my-table --seed 1 --rate 1/s --duration ${scaled(30, effort)}min`),
      atMost: 50,
    },
    { ...named(`fuzz dynamodb --seeds 1..${scaled(120, effort)} --jobs 1`), atMost: 170 },
  ];
}

const readVersion = (node: string, ...script: readonly string[]): string =>
  execFileSync(node, [...script, "--version"], { encoding: "utf8" }).trim();

function measureCommand(
  { name, args, atMost, baselineArgs, listDetails }: MeasuredCommand,
  { repetitions, otherNode, baseline }: Omit<Effort, "share">,
): readonly BenchmarkResult[] {
  const earlierArgs =
    baselineArgs ?? (baseline && args[0] === program ? args.with(0, baseline) : undefined);
  const rounds = Array.from({ length: repetitions }, () => ({
    ...measureInEmptyFolder(args),
    earlier: earlierArgs && measureInEmptyFolder(earlierArgs),
    emptyMs: measureEmptyProcess(),
    other: otherNode === undefined ? undefined : measureInEmptyFolder(args, otherNode),
  }));
  const getMedian = (read: (round: (typeof rounds)[number]) => number) => median(rounds.map(read));
  const notes = [`peak memory ${Math.round(getMedian(({ megabytes }) => megabytes))} MB`];
  if (earlierArgs !== undefined) {
    const share = getMedian(({ cpuMs, earlier }) => cpuMs / earlier!.cpuMs).toFixed(2);
    const megabytes = Math.round(getMedian(({ earlier }) => earlier!.megabytes));
    notes.push(`${share} × ${readVersion(process.execPath, baseline!)} (${megabytes} MB)`);
  }
  if (otherNode !== undefined) {
    const share = getMedian(({ cpuMs, other }) => other!.cpuMs / cpuMs).toFixed(2);
    const megabytes = Math.round(getMedian(({ other }) => other!.megabytes));
    notes.push(`Node ${readVersion(otherNode)}: ${share} of the time, ${megabytes} MB`);
  }
  const cpuTime: BenchmarkResult = {
    name,
    value: getMedian(({ cpuMs }) => cpuMs),
    unit: "ms of CPU time",
    ratio: getMedian(({ cpuMs, emptyMs }) => cpuMs / emptyMs),
    ratioTo: "`node -e 0`",
    ...(atMost !== undefined && { goal: { of: "ratio", atMost } }),
    repetitions,
    notes,
  };
  return [cpuTime, ...(listDetails?.(rounds) ?? [])];
}

export const commands: Benchmark = {
  name: "commands",
  about: "whole commands with default options, from a cold start",
  run: (effort) => listCommands(effort).flatMap((command) => measureCommand(command, effort)),
};

export const faultMatrix: Benchmark = {
  name: "fault-matrix",
  about: "the generated faults of a DynamoDB table with three replicas",
  run: (effort) =>
    Object.entries({ each: 15, pairs: 50 }).map(([faults, atMost]) => {
      const { repetitions, share } = effort;
      const line = `run my-table --wcu 100 --rcu 100 --faults ${faults}${share < 1 ? " --rate 1/s --items 0" : ""}`;
      const rounds = Array.from({ length: repetitions }, () =>
        [line, "run leader-crash --seed 7"].map(
          (each) => measureInEmptyFolder(toArguments(each)).cpuMs,
        ),
      );
      return {
        name: line,
        value: median(rounds.map(([matrix]) => matrix!)),
        unit: "ms of CPU time",
        ratio: median(rounds.map(([matrix, single]) => matrix! / single!)),
        ratioTo: "`run leader-crash`",
        goal: { of: "ratio", atMost },
        repetitions,
      };
    }),
};

export const searches: Benchmark = {
  name: "searches",
  about: "whole searches on one thread, including startup and warm-up",
  run: (effort) =>
    [
      ...["dynamo", "cassandra", "mongodb", "relational"].map(
        (database) => `fuzz ${database} --seeds 1..${scaled(40, effort)} --jobs 1`,
      ),
      `sweep leader-crash --seeds 1..${scaled(40, effort)} --jobs 1`,
    ].flatMap((line) => measureCommand(named(line), { ...effort, otherNode: undefined })),
};

export const growth: Benchmark = {
  name: "growth",
  about: "scenario files with a large table or a long backlog",
  run(effort) {
    const rate = scaled(200, effort);
    const files = {
      "small pages on PostgreSQL": {
        systems: "postgres",
        table: orders,
        workload: { ...smallPages, ...(effort.share < 1 && { keys: 10 }) },
        duration: "2s",
      },
      "a hot row without standbys": {
        systems: "postgres:on",
        workload: { rate: rate / 2, keys: 1 },
        ...crashStandbys(20),
      },
      "many rows without standbys": {
        systems: "postgres:on",
        workload: { rate },
        ...crashStandbys(30),
      },
    };
    const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
    const path = join(folder, "scenario.json");
    try {
      const results = Object.entries(files).flatMap(([name, file]) => {
        writeFileSync(path, JSON.stringify(file));
        return measureCommand(
          { name, args: [...toArguments("run --seed 1 --jobs 1"), path] },
          effort,
        );
      });
      return [...results, ...measureInitialItems(effort)];
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
};

export const jobs: Benchmark = {
  name: "jobs",
  about: "wall time with one thread per core, which is the default, and with one thread",
  slow: true,
  run: (effort) =>
    [
      runLargeScenario(effort),
      `compare leader-crash --seeds 1..${Math.max(2, scaled(12, effort))}`,
      "run leader-crash --seeds 100",
      "site leader-zone-outage hot-partition global-table network-partition --out site",
    ]
      .slice(0, scaled(4, effort))
      .map((line) => compareJobs(line, effort.repetitions)),
};

function compareJobs(line: string, repetitions: number): BenchmarkResult {
  const rounds = Array.from({ length: repetitions }, () => ({
    ...measureInEmptyFolder(toArguments(line)),
    serial: measureInEmptyFolder(toArguments(`${line} --jobs 1`)),
  }));
  const cpuRatio = median(rounds.map(({ cpuMs, serial }) => cpuMs / serial.cpuMs));
  return {
    name: line,
    value: median(rounds.map(({ wallMs }) => wallMs)),
    unit: "ms of wall time",
    ratio: median(rounds.map(({ wallMs, serial }) => wallMs / serial.wallMs)),
    ratioTo: "`--jobs 1`",
    repetitions,
    notes: [`${cpuRatio.toFixed(2)} times the CPU time`],
  };
}

export const longRun: Benchmark = {
  name: "long-run",
  about: "a busy table for ten times as long",
  slow: true,
  run(effort) {
    const [short, long] = [15, 150].flatMap((seconds) =>
      measureCommand(
        { name: `${seconds} s at 5,000 requests per second`, args: busyTable(seconds, effort) },
        { repetitions: 1 },
      ),
    );
    const ratio = long!.value / short!.value;
    return [{ ...long!, ratio, ratioTo: "15 s", goal: { of: "ratio", atMost: 10 } }];
  },
};

export const study: Benchmark = {
  name: "study",
  about: "a study with its page, compared with one run and with ten times the seeds",
  run(effort) {
    const { repetitions } = effort;
    const seeds = scaled(20, effort);
    const leases = ["1s", "1.5s", "2s", "2.5s", "3s"].slice(0, Math.max(2, scaled(5, effort)));
    const format = (count: number) =>
      `run leader-crash --vary leaderLease=${leases.join(",")} --seeds 1..${count}`;
    const measure = (line: string) => measureInEmptyFolder(toArguments(line));
    const rounds = Array.from({ length: repetitions }, () => ({
      ...measure(format(seeds)),
      single: measure("run leader-crash --seed 7"),
    }));
    const { megabytes } = measure(format(10 * seeds));
    return [
      {
        name: format(seeds),
        value: median(rounds.map(({ cpuMs }) => cpuMs)),
        unit: "ms of CPU time",
        ratio: median(rounds.map(({ cpuMs, single }) => cpuMs / single.cpuMs)),
        ratioTo: "one run",
        goal: { of: "ratio", atMost: 11 },
        repetitions,
      },
      {
        name: `the same study with ${10 * seeds} seeds`,
        value: megabytes,
        unit: "MB of peak memory",
        ratio: megabytes / median(rounds.map((round) => round.megabytes)),
        ratioTo: `${seeds} seeds`,
        goal: { of: "ratio", atMost: 1.3 },
        repetitions: 1,
      },
    ];
  },
};
