/**
 * A log of ten million requests replayed as users do it, in a process of its own: what it holds in
 * memory at most must hardly grow with the log, and the CPU time no faster than it.
 */

import { spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { exitCode } from "../cli/exit-code.ts";
import { streamsOf } from "../sim/kernel/random/random.ts";
import { type Benchmark, type Effort, type Figure, scaled } from "./benchmark.ts";

const requests = 10_000_000;
const perSecond = 2_000;
const keys = 100_000;

interface Taken {
  /** MB, resident, at most. */
  readonly memory: number;
  /** s */
  readonly cpu: number;
}

export const longLog: Benchmark = {
  name: "long-log",
  about: "a log of 10,000,000 requests, replayed, judged and priced, and a tenth of it",
  slow: true,
  run(effort) {
    const [long, short] = [replayed(requests, effort), replayed(requests / 10, effort)];
    const figure = (name: string, unit: string, of: (taken: Taken) => number): Figure => ({
      ...{ name, unit, value: of(long), ratio: of(long) / of(short) },
      ratioTo: "a tenth of the log",
      repetitions: 1,
    });
    return [
      {
        ...figure("memory for a long log, at most", "MB", ({ memory }) => memory),
        goal: { of: "value", atMost: 500 },
      },
      {
        ...figure("a long log", "CPU s", ({ cpu }) => cpu),
        goal: { of: "ratio", atMost: 11 },
      },
    ];
  },
};

function replayed(usual: number, effort: Effort): Taken {
  const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
  try {
    const log = join(folder, "log.csv");
    // With a share of the work goes a share of the log: a hundredth of ten million takes a minute.
    writeLog(log, scaled(usual * effort.share, effort));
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

/** Four reads to a write, and keys of which the first are asked for most. */
function writeLog(path: string, count: number): void {
  const random = streamsOf(1)("long-log");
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

/** Tells on standard error, as it ends, what the process took. */
const tell = `data:text/javascript,process.on("exit", () => {
  const { maxRSS, userCPUTime, systemCPUTime } = process.resourceUsage();
  const taken = { memory: maxRSS / 1e3, cpu: (userCPUTime + systemCPUTime) / 1e6 };
  process.stderr.write("taken " + JSON.stringify(taken));
})`;

function run(words: readonly string[]): Taken {
  // Run from its sources, this file still starts the program as it was built.
  const main = extname(import.meta.url) === ".ts" ? "../dist/cli/main.js" : "../cli/main.js";
  const program = fileURLToPath(new URL(main, import.meta.url));
  const { stderr, status } = spawnSync(process.execPath, ["--import", tell, program, ...words], {
    encoding: "utf8",
    stdio: ["ignore", "ignore", "pipe"],
  });
  const found = /taken (\{.*\})$/.exec(stderr)?.[1];
  if (status === null || status > exitCode.unknown || found === undefined)
    throw new Error(`the run failed: ${stderr}`);
  return JSON.parse(found) as Taken;
}
