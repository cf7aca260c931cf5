/** Draws the values of a property with fast-check, and writes the calls that repeat them. */

import fc from "fast-check";
import { type Arbitrary, adoptArbitrary } from "../../properties/generators/arbitrary.ts";
import { maxEmptyPerRun } from "../engine/search-verdict.ts";
import { shortenStack } from "../engine/testing/error-stack.ts";
import { defaultShrinkBudget } from "../engine/testing/every-seed-holds.ts";
import type { GeneratedOptions } from "./generated-options.ts";
import { runSample, type Sample } from "./sample.ts";

/** Seeds are not shrunk, because a small seed is no simpler than a large one. */
const runSeeds = fc.noShrink(fc.integer({ min: 1, max: 0x7fff_ffff }));

/** What it costs to build a scenario, so that the budget also limits tiny and invalid draws. */
const eventsPerDraw = 5_000;

export const countEvents = (sample: Sample | { readonly events: number }): number =>
  eventsPerDraw +
  ("events" in sample ? sample.events : "result" in sample ? sample.result.events : 0);

export class DrawSource {
  readonly options: GeneratedOptions &
    Required<Pick<GeneratedOptions, "runs" | "seed" | "path" | "checks" | "shrinkBudget">>;
  readonly hasShrinkBudget: boolean;
  /** A search ends after this many different draws, or as many repeats. */
  readonly maxDraws: number;
  private readonly scenarios: fc.Arbitrary<unknown>;

  constructor(scenarios: Arbitrary<unknown>, options: GeneratedOptions) {
    const {
      runs = 50,
      seed = fc.readConfigureGlobal().seed ?? 1,
      path = "",
      checks = [],
      shrinkBudget = defaultShrinkBudget,
    } = options;
    this.scenarios = adoptArbitrary(scenarios);
    this.options = { ...options, runs, seed, path, checks, shrinkBudget };
    this.hasShrinkBudget = options.shrinkBudget !== undefined;
    this.maxDraws = (maxEmptyPerRun + 1) * runs;
  }

  run(value: unknown, seed: number): Sample {
    return runSample(value, seed, this.options.checks, this.options.maxEvents);
  }

  /** Draws from `path` on until `passes` returns false, and then shrinks unless `endOnFailure` is set. */
  check(path: string, endOnFailure: boolean, passes: (value: unknown, seed: number) => boolean) {
    const property = fc.property(this.scenarios, runSeeds, passes);
    try {
      return fc.check(property, {
        numRuns: 2 * this.maxDraws,
        seed: this.options.seed,
        path,
        endOnFailure,
      });
    } catch (error) {
      // fast-check does not report the seed if an arbitrary throws.
      throw shortenStack(error, [this.formatReplay()]);
    }
  }

  /** Draws are numbered as in fast-check's paths, so a search with a `path` does not start at 0. */
  get firstId(): number {
    return Number(this.options.path.split(":").at(-1));
  }

  toPath(id: number): string {
    return this.options.path.replace(/\d*$/, String(id));
  }

  formatReplay(file = "", path?: string): string {
    return `replay: ${this.formatCall(path)}${file}`;
  }

  /** @param added further options, such as ", runs: 1" */
  formatCall(path = this.options.path, added = ""): string {
    const { seed, runs, checks, maxEvents } = this.options;
    // A replay shrinks a draw whose path has only one step.
    const budget = this.hasShrinkBudget && !path.includes(":") ? ", shrinkBudget: 0" : "";
    const draws = path ? `path: "${path}"${added}${budget}` : `runs: ${runs}`;
    const limit = maxEvents === undefined ? "" : `, maxEvents: ${maxEvents}`;
    return `everyScenarioHolds(scenarios, { seed: ${seed}, ${draws}${limit}${checks.length > 0 ? ", checks" : ""} })`;
  }
}
