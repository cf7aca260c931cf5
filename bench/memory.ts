/**
 * Measures memory over 100 simulated minutes of the healthy-day workload at its full rate, without
 * a trace or a history. Memory use must not grow with the length of a run.
 */

import { at, seconds } from "../sim/kernel/time.ts";
import { type Benchmark, type BenchmarkResult, type Effort, scaled } from "./benchmark.ts";
import { createHealthyRun } from "./healthy-run.ts";
import { collectGarbage, median } from "./measure.ts";

/** Simulated seconds between samples. */
const interval = 600;
const sampleCount = 10;
/**
 * Logs grow until a checkpoint truncates them every 40 s, so each sample is the median of several
 * readings across that period.
 */
const betweenCheckpoints = 40;
const readingsPerSample = 8;

interface Sample {
  readonly minutes: number;
  /** Heap size in MB after a garbage collection. */
  readonly heap: number;
  readonly resident: number;
}

export const memory: Benchmark = {
  name: "memory",
  about: "heap and resident memory over 100 simulated minutes, without a trace or a history",
  slow: true,
  run(effort) {
    const samples = collectSamples(effort);
    const notes = samples.map(
      ({ minutes, heap, resident }) =>
        `after ${minutes.toFixed(0)} min: heap ${heap.toFixed(1)} MB, resident ${resident.toFixed(1)} MB`,
    );
    return [
      {
        ...computeGrowth(
          "heap",
          samples.map(({ heap }) => heap),
        ),
        notes,
      },
      computeGrowth(
        "resident memory",
        samples.map(({ resident }) => resident),
      ),
    ];
  },
};

function collectSamples(effort: Effort): Sample[] {
  const step = scaled(interval, effort);
  const load = seconds(step * sampleCount);
  const { simulation, assertSound } = createHealthyRun(load, { invariants: true });
  const samples: Sample[] = [];
  for (let sample = 1; sample <= sampleCount; sample += 1) {
    const readings = Array.from({ length: readingsPerSample }, (_, reading) => {
      const secondsBeforeSample =
        scaled(betweenCheckpoints, effort) * (1 - (reading + 1) / readingsPerSample);
      simulation.runUntil(at(seconds(step * sample - secondsBeforeSample)));
      collectGarbage();
      return process.memoryUsage();
    });
    samples.push({
      minutes: (step * sample) / 60,
      heap: median(readings.map(({ heapUsed }) => heapUsed)) / 1e6,
      resident: median(readings.map(({ rss }) => rss)) / 1e6,
    });
  }
  assertSound(simulation.world);
  return samples;
}

function computeGrowth(label: string, sizes: readonly number[]): BenchmarkResult {
  const half = sizes.length / 2;
  return {
    name: `${label} over a long run`,
    value: median(sizes),
    unit: "MB",
    ratio: median(sizes.slice(half)) / median(sizes.slice(0, half)),
    ratioTo: "the first half of the run",
    goal: { of: "ratio", atMost: 1.1 },
    repetitions: 1,
  };
}
