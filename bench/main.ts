/**
 * `npm run bench`: reports performance as median CPU times and as ratios measured within one
 * process. If several benchmarks are selected, each runs in its own process. A single benchmark
 * runs in this process.
 */

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { createPaint, getOutputWidth } from "../cli/terminal/terminal.ts";
import { didYouMean } from "../sim/parts/text/nearest.ts";
import type { Benchmark, BenchmarkResult, Effort } from "./benchmark.ts";
import { benchmarks } from "./benchmarks.ts";
import { type BenchmarkRun, replaceFigures } from "./manual-page.ts";
import {
  formatResultsJson,
  formatResultsTable,
  parseResultsJson,
  readMachineInfo,
} from "./show.ts";

const help = `Usage: npm run bench -- [options]

Options:
  --only <name>        run only this benchmark; may be repeated
  --full               include the benchmarks that take minutes
  --repetitions <n>    number of times to repeat each measurement; default 7
  --node <path>        also run the whole commands with this Node.js, and compare
  --baseline <folder>  also run the whole commands with this built checkout, and compare
  --json               print only one JSON document on standard output
  --page               replace the figures in docs/performance.md
  -h, --help           show this help

Benchmarks:
${benchmarks.map(({ name, about, slow }) => `  ${name.padEnd(20)} ${about}${slow ? " (--full)" : ""}`).join("\n")}
`;

const values = parseOptions();

if (values.help) {
  process.stdout.write(help);
} else {
  const effort = {
    repetitions: parseRepetitions(values.repetitions),
    share: 1,
    otherNode: values.node,
    baseline: values.baseline === undefined ? undefined : findProgram(values.baseline),
  };
  if (values.node !== undefined && !existsSync(values.node))
    fail(`invalid --node "${values.node}": there is no such file`);
  const runs: BenchmarkRun[] = [];
  const selected = selectBenchmarks(values.only, values.full);
  for (const benchmark of selected) {
    if (!values.json) process.stderr.write(`${benchmark.name}: ${benchmark.about}\n`);
    const isOnlyBenchmark = selected.length === 1;
    runs.push([
      benchmark,
      isOnlyBenchmark ? await benchmark.run(effort) : measureInChildProcess(benchmark, effort),
    ]);
  }
  if (values.page) writePage(runs);
  const results = runs.flatMap(([, each]) => each);
  process.stdout.write(
    values.json ? formatResultsJson(readMachineInfo(), results) : renderResults(results),
  );
}

function findProgram(checkout: string): string {
  const path = resolve(checkout, "dist/cli/main.js");
  return existsSync(path) ? path : fail(`invalid --baseline "${checkout}": there is no ${path}`);
}

function writePage(runs: readonly BenchmarkRun[]): void {
  const path = "docs/performance.md";
  const options = process.argv
    .slice(2)
    .join(" ")
    .replace(/(?<=--(?:node|baseline)[ =])\S+/g, "PATH");
  writeFileSync(path, replaceFigures(readFileSync(path, "utf8"), readMachineInfo(), options, runs));
}

function parseOptions() {
  try {
    return parseArgs({
      options: {
        only: { type: "string", multiple: true },
        full: { type: "boolean", default: false },
        repetitions: { type: "string", default: "7" },
        node: { type: "string" },
        baseline: { type: "string" },
        json: { type: "boolean", default: false },
        page: { type: "boolean", default: false },
        help: { type: "boolean", short: "h", default: false },
      },
    }).values;
  } catch (error) {
    return fail(`${(error as Error).message} (--help shows the options)`);
  }
}

function selectBenchmarks(
  only: readonly string[] | undefined,
  full: boolean,
): readonly Benchmark[] {
  if (only === undefined) return benchmarks.filter(({ slow }) => full || slow !== true);
  const names = benchmarks.map(({ name }) => name);
  for (const name of only) {
    if (!names.includes(name)) fail(`unknown benchmark "${name}"${didYouMean(name, names)}`);
  }
  return benchmarks.filter(({ name }) => only.includes(name));
}

function parseRepetitions(text: string): number {
  const count = Number(text);
  if (Number.isInteger(count) && count >= 1) return count;
  return fail(`invalid --repetitions "${text}": expected an integer of at least 1`);
}

function renderResults(results: readonly BenchmarkResult[]): string {
  const { stdout, env } = process;
  const screen = {
    write: (text: string) => void stdout.write(text),
    isTerminal: stdout.isTTY === true,
    columns: stdout.columns,
  };
  const paint = createPaint(screen, { environment: env });
  return formatResultsTable(
    readMachineInfo(),
    results,
    paint,
    Math.max(120, getOutputWidth(screen)),
  );
}

function fail(message: string): never {
  process.stderr.write(`bench: ${message}\n`);
  process.exit(254);
}

/**
 * Runs a benchmark in a child process and returns its results. If the child fails, it prints the
 * reason on standard error, and this process exits with the same code.
 */
function measureInChildProcess(
  { name }: Benchmark,
  { repetitions, otherNode }: Effort,
): readonly BenchmarkResult[] {
  const main = process.argv[1]!;
  const options = ["--only", name, "--repetitions", `${repetitions}`, "--json"];
  if (otherNode !== undefined) options.push("--node", otherNode);
  if (values.baseline !== undefined) options.push("--baseline", values.baseline);
  const { stdout, status, signal, error } = spawnSync(
    process.execPath,
    [...process.execArgv, main, ...options],
    { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"], maxBuffer: Number.POSITIVE_INFINITY },
  );
  if (error !== undefined) throw error;
  if (status === 0) return parseResultsJson(stdout);
  const end = status === null ? `was terminated by ${signal}` : `exited with code ${status}`;
  process.stderr.write(`bench: the process for benchmark "${name}" ${end}\n`);
  process.exit(status ?? 1);
}
