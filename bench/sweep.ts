/**
 * What it costs to share a sweep between two threads: the CPU time of the whole process, against that of
 * one which judges the same seeds in line. Each thread has to load the program and to warm up.
 */

import { spawnSync } from "node:child_process";
import { extname } from "node:path";
import { fileURLToPath } from "node:url";
import { type Benchmark, scaled } from "./benchmark.ts";
import { median, medianRatio } from "./measure.ts";

/** What a process took for its seeds. */
export interface Taken {
  /** CPU seconds of the whole process, from its start. */
  readonly cpu: number;
  /** s */
  readonly wall: number;
  readonly events: number;
}

/** A sweep of a minute: in a much shorter one, warming up is most of it. */
const usualRuns = 3_000;

export const sweep: Benchmark = {
  name: "sweep",
  about: "3,000 short seeds of leader-crash on two threads, and in line",
  slow: true,
  run(effort) {
    const runs = scaled(usualRuns, effort);
    const pairs = Array.from({ length: effort.repetitions }, () => {
      const inLine = judged(runs, 1);
      const byTwo = judged(runs, 2);
      if (inLine.events !== byTwo.events) throw new Error("two threads judged other runs");
      return { inLine, byTwo };
    });
    const rate = ({ cpu }: Taken): number => runs / cpu;
    const rates = pairs.map(({ byTwo }) => rate(byTwo));
    const efficiencies = pairs.map(({ inLine, byTwo }) => inLine.cpu / (2 * byTwo.wall));
    const extra = pairs.map(({ inLine, byTwo }) => byTwo.cpu - inLine.cpu);
    return [
      {
        name: "a sweep on two threads",
        value: median(rates),
        unit: "runs per CPU second",
        ratio: medianRatio(
          rates,
          pairs.map(({ inLine }) => rate(inLine)),
        ),
        ratioTo: "in line",
        goal: { of: "ratio", atLeast: 0.85 },
        repetitions: effort.repetitions,
        notes: [
          `a second thread takes ${median(extra).toFixed(1)} CPU seconds to load and to warm up`,
          `${(100 * median(efficiencies)).toFixed(0)} % of two cores did what one would have done in line; on a busy machine the others' share is missing`,
        ],
      },
    ];
  },
};

function judged(runs: number, jobs: number): Taken {
  const extension = extname(import.meta.url);
  const program = fileURLToPath(new URL(`sweep-process${extension}`, import.meta.url));
  const loader =
    extension === ".ts"
      ? ["--import", new URL("../scripts/register.js", import.meta.url).href]
      : [];
  const { stdout, status } = spawnSync(
    process.execPath,
    [...loader, program, `${runs}`, `${jobs}`],
    { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] },
  );
  if (status !== 0) throw new Error(`a sweep of ${runs} seeds ended with exit code ${status}`);
  return JSON.parse(stdout) as Taken;
}
