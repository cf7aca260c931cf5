/**
 * Replays a log of ten million requests through the CLI in a separate process. Peak memory must be
 * nearly independent of the log's length, and CPU time must grow at most linearly.
 */

import { spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { exitCode } from "../cli/process/exit-code.ts";
import { createStreams } from "../sim/kernel/random/random.ts";
import { type Benchmark, type BenchmarkResult, type Effort, scaled } from "./benchmark.ts";

const requests = 10_000_000;
const perSecond = 2_000;
const keys = 100_000;

interface ResourceUsage {
  /** Peak resident memory in MB. */
  readonly memory: number;
  /** CPU seconds. */
  readonly cpu: number;
}

export const longLog: Benchmark = {
  name: "long-log",
  about: "replay, check and price a log of 10,000,000 requests, compared with a tenth of it",
  slow: true,
  run(effort) {
    const [long, short] = [measureReplay(requests, effort), measureReplay(requests / 10, effort)];
    const createResult = (
      name: string,
      unit: string,
      of: (usage: ResourceUsage) => number,
    ): BenchmarkResult => ({
      ...{ name, unit, value: of(long), ratio: of(long) / of(short) },
      ratioTo: "a tenth of the log",
      repetitions: 1,
    });
    return [
      {
        ...createResult("peak memory for a long log", "MB", ({ memory }) => memory),
        goal: { of: "value", atMost: 1_000 },
      },
      {
        ...createResult("CPU time for a long log", "CPU s", ({ cpu }) => cpu),
        goal: { of: "ratio", atMost: 11 },
      },
    ];
  },
};

function measureReplay(requestCount: number, effort: Effort): ResourceUsage {
  const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
  try {
    const log = join(folder, "log.csv");
    // The effort share is applied twice, because even 1% of ten million requests takes a minute.
    writeLog(log, scaled(requestCount * effort.share, effort));
    return run([
      "run",
      "request-log-replay",
      "--seed",
      "1",
      "--workload",
      log,
      "--no-report",
      "--json",
    ]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Writes a log with four reads per write and a key distribution skewed toward the first keys. */
function writeLog(path: string, count: number): void {
  const random = createStreams(1)("long-log");
  const file = openSync(path, "w");
  let text = "time_us,operation,key,bytes\n";
  for (let request = 0; request < count; request += 1) {
    const key = Math.floor(keys ** (random.below(1_000_000) / 1_000_000));
    const operation = random.below(5) === 0 ? "put" : "get";
    text += `${request * (1_000_000 / perSecond)},${operation},user-${key},${200 + (key % 900)}\n`;
    if (text.length < 1 << 16 && request < count - 1) continue;
    writeSync(file, text);
    text = "";
  }
  closeSync(file);
}

/** Makes the child process report its resource usage on standard error when it exits. */
const reportUsageHook = `data:text/javascript,process.on("exit", () => {
  const { maxRSS, userCPUTime, systemCPUTime } = process.resourceUsage();
  const taken = { memory: maxRSS / 1e3, cpu: (userCPUTime + systemCPUTime) / 1e6 };
  process.stderr.write("taken " + JSON.stringify(taken));
})`;

function run(args: readonly string[]): ResourceUsage {
  // Always start the compiled CLI, even when this file runs from source.
  const main = extname(import.meta.url) === ".ts" ? "../dist/cli/main.js" : "../cli/main.js";
  const program = fileURLToPath(new URL(main, import.meta.url));
  const { stderr, status } = spawnSync(
    process.execPath,
    ["--import", reportUsageHook, program, ...args],
    {
      encoding: "utf8",
      stdio: ["ignore", "ignore", "pipe"],
    },
  );
  const usageJson = /taken (\{.*\})$/.exec(stderr)?.[1];
  if (status === null || status > exitCode.unknown || usageJson === undefined)
    throw new Error(`the run failed: ${stderr}`);
  return JSON.parse(usageJson) as ResourceUsage;
}
