/**
 * Measures CLI startup: the CPU time of commands that run no simulation, compared with an empty
 * Node.js process.
 */

import type { Benchmark, BenchmarkResult } from "./benchmark.ts";
import { median } from "./measure.ts";
import { measureProcess, program } from "./process-usage.ts";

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
      bare: measureProcess(["--eval", "0"]).cpuMs,
      taken: commands.map(({ words }) => measureProcess([program, ...words]).cpuMs),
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
