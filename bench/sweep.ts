/**
 * Measures the overhead of running a sweep on two threads, by comparing the process's total CPU
 * time with that of a single-threaded sweep of the same seeds. Each thread must load the program
 * and warm up.
 */

import { spawnSync } from "node:child_process";
import { extname } from "node:path";
import { fileURLToPath } from "node:url";
import { type Benchmark, scaled } from "./benchmark.ts";
import { median, medianRatio } from "./measure.ts";

export interface SweepTiming {
  /** CPU seconds of the whole process since it started. */
  readonly cpu: number;
  /** Wall-clock seconds. */
  readonly wall: number;
  readonly events: number;
}

/** Enough runs for about a minute. Warm-up would dominate a much shorter sweep. */
const defaultRuns = 3_000;

export const sweep: Benchmark = {
  name: "sweep",
  about: "3,000 short seeds of leader-crash on two threads and on one",
  slow: true,
  run(effort) {
    const runs = scaled(defaultRuns, effort);
    const pairs = Array.from({ length: effort.repetitions }, () => {
      const oneThread = measureSweep(runs, 1);
      const twoThreads = measureSweep(runs, 2);
      if (oneThread.events !== twoThreads.events)
        throw new Error("the sweeps on one and two threads ran different numbers of events");
      return { inLine: oneThread, byTwo: twoThreads };
    });
    const rate = ({ cpu }: SweepTiming): number => runs / cpu;
    const rates = pairs.map(({ byTwo: twoThreads }) => rate(twoThreads));
    const efficiencies = pairs.map(
      ({ inLine: oneThread, byTwo: twoThreads }) => oneThread.cpu / (2 * twoThreads.wall),
    );
    const extra = pairs.map(
      ({ inLine: oneThread, byTwo: twoThreads }) => twoThreads.cpu - oneThread.cpu,
    );
    return [
      {
        name: "a sweep on two threads",
        value: median(rates),
        unit: "runs per CPU second",
        ratio: medianRatio(
          rates,
          pairs.map(({ inLine: oneThread }) => rate(oneThread)),
        ),
        ratioTo: "one thread",
        goal: { of: "ratio", atLeast: 0.85 },
        repetitions: effort.repetitions,
        notes: [
          `a second thread takes ${median(extra).toFixed(1)} CPU seconds to load and to warm up`,
          `parallel efficiency on two cores: ${(100 * median(efficiencies)).toFixed(0)} % (lower on a busy machine)`,
        ],
      },
    ];
  },
};

function measureSweep(runs: number, jobs: number): SweepTiming {
  const program = fileURLToPath(
    new URL(`sweep-process${extname(import.meta.url)}`, import.meta.url),
  );
  const { stdout, status } = spawnSync(process.execPath, [program, `${runs}`, `${jobs}`], {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
  if (status !== 0) throw new Error(`a sweep of ${runs} seeds exited with code ${status}`);
  return JSON.parse(stdout) as SweepTiming;
}
