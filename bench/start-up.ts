/**
 * Measures CLI startup: the CPU time of commands that run no simulation, compared with an empty
 * Node.js process.
 */

import { spawnSync } from "node:child_process";
import { extname } from "node:path";
import { fileURLToPath } from "node:url";
import type { Benchmark, BenchmarkResult } from "./benchmark.ts";
import { median } from "./measure.ts";

/** Locates the compiled CLI, whether the benchmarks run from source or compiled. */
const root = extname(import.meta.url) === ".ts" ? "../" : "../../";
const program = fileURLToPath(new URL(`${root}dist/cli/main.js`, import.meta.url));

/**
 * The child reports its own CPU time, because Node.js cannot query the CPU time of a single child.
 */
const reportCpuHook = `process.on("exit", () => {
  const { user, system } = process.cpuUsage();
  process.stderr.write("cpu " + (user + system) / 1000 + "\\n");
})`;

/**
 * Each command may take twice the CPU time of an empty Node.js process, plus `more` milliseconds.
 * `words` holds its arguments.
 */
const commands = [
  { name: "quorate --version", words: ["--version"], more: 60 },
  { name: "quorate list", words: ["list"], more: 150 },
];

export const startUp: Benchmark = {
  name: "start-up",
  about: "startup time of commands that load no simulated system",
  run({ repetitions }) {
    const rounds = Array.from({ length: repetitions + 1 }, () => ({
      bare: measureCpuMs(["--eval", "0"]),
      taken: commands.map(({ words }) => measureCpuMs([program, ...words])),
    })).slice(1); // The first round is discarded because it reads the files from disk.
    return commands.map(({ name, more }, index): BenchmarkResult => {
      const values = rounds.map(({ taken }) => taken[index]!);
      const allowed = rounds.map(({ bare }) => 2 * bare + more);
      return {
        name,
        value: median(values),
        unit: "ms of CPU time",
        ratio: median(values.map((value, round) => value / allowed[round]!)),
        ratioTo: `twice \`node -e 0\` plus ${more} ms`,
        goal: { of: "ratio", atMost: 1 },
        repetitions,
      };
    });
  },
};

/** Returns the CPU time of a Node.js process in milliseconds. */
function measureCpuMs(words: readonly string[]): number {
  const { stderr } = spawnSync(
    process.execPath,
    ["--import", `data:text/javascript,${encodeURIComponent(reportCpuHook)}`, ...words],
    { encoding: "utf8" },
  );
  const [, cpuMsText] = /^cpu ([\d.]+)$/m.exec(stderr) ?? [];
  if (cpuMsText === undefined)
    throw new Error(`the child process did not report its CPU time: ${stderr}`);
  return Number(cpuMsText);
}
