/** Describes the runs of `everySeedHolds` to its page. */

import type { RunRecording, RunResult } from "../../../properties/results/run-result.ts";
import type { Variant } from "../../../properties/results/study-result.ts";
import { formatValues } from "../overrides/variants.ts";
import { skipFaultGuards } from "../runner/evaluate/fault-effects.ts";
import type { Scenario } from "../scenario.ts";
import { PropertyLog } from "./property-log.ts";
import { createRunRecord } from "./run-record.ts";
import { collectSettings, type SimulateOptions } from "./simulate.ts";

/** One combination of a file's `vary`. */
export interface SeedPoint<Options> {
  readonly scenario: Scenario;
  readonly options: Options;
  readonly variant: Variant | undefined;
}

export interface CheckedSeed {
  readonly scenario: Scenario;
  readonly result: RunResult;
  readonly hasFailed: boolean;
  /** Repeats the run for its report. */
  record(replay: string): RunRecording;
}

type FormatSeed<Options> = (
  seed: number,
  options: Options,
) => { call: string; file: string | undefined };

export class SeedLog<Options extends SimulateOptions> {
  readonly runs: PropertyLog;
  private readonly seeds: (Pick<CheckedSeed, "hasFailed" | "record"> & {
    seed: number;
    point: SeedPoint<Options>;
  })[] = [];

  constructor(points: readonly SeedPoint<Options>[], format: FormatSeed<Options>) {
    const variants = points.map(({ variant }) => variant?.values ?? {});
    const vary = Object.keys(variants[0]!).map((name) => [
      name,
      [...new Set(variants.map((each) => each[name]!))],
    ]);
    this.runs = new PropertyLog({
      noun: points.length > 1 ? "run" : "seed",
      vary: Object.fromEntries(vary),
      formatReplay: ({ values }, seed) => {
        const index = variants.map(formatValues).indexOf(formatValues(values));
        return format(seed, points[index]!.options).call;
      },
      findShownRun: (worst = -1) => {
        const run = this.seeds.find(({ hasFailed }) => hasFailed) ?? this.seeds[worst];
        if (run === undefined) return undefined;
        const { call, file } = format(run.seed, run.point.options);
        const name = `the ${run.hasFailed ? "failing" : "worst"} run (seed ${run.seed})`;
        return { name, replay: call, file, recording: run.record(call) };
      },
    });
  }

  /** Returns the function that takes the runs of this point. */
  watch(point: SeedPoint<Options>): (run: CheckedSeed) => void {
    return ({ scenario, result, hasFailed, record }) => {
      const { seed } = result;
      const values = { seed, ...collectSettings(point.options) };
      const id = this.seeds.push({ seed, point, hasFailed, record }) - 1;
      if (!hasFailed) skipFaultGuards(result);
      this.runs.add(id, createRunRecord({ scenario, result, values }), seed, point.variant);
    };
  }
}
