/** Draws the values of a property with fast-check, and writes the calls that repeat them. */

import * as fc from "fast-check";
import type { Arbitrary } from "../../properties/generators/arbitrary.ts";
import { maxEmptyPerRun } from "../engine/search-verdict.ts";
import { shortenStack } from "../engine/testing/error-stack.ts";
import { defaultShrinkBudget } from "../engine/testing/every-seed-holds.ts";
import { type Draw, generateDraws } from "./draws.ts";
import type { GeneratedOptions } from "./generated-options.ts";
import { runSample, type Sample } from "./sample.ts";

/** What it costs to build a scenario, so that the budget also limits tiny and invalid draws. */
const eventsPerDraw = 5_000;

export const countEvents = (sample: Sample | { readonly events: number }): number =>
  eventsPerDraw +
  ("events" in sample ? sample.events : "result" in sample ? sample.result.events : 0);

/** Returns the seed that the environment sets, if any. */
export type ReadSeed = () => number | undefined;

/** `fc.pre` throws an error without a message, which only fast-check's own runner handles. */
const explainPrecondition = (error: unknown, caller: string): unknown =>
  fc.PreconditionFailure.isFailure(error)
    ? new RangeError(
        `${caller} called fc.pre(), which everyScenarioHolds does not support: filter the arbitrary instead, as in scenarios.filter((scenario) => …)`,
      )
    : error;

export class DrawSource {
  readonly options: GeneratedOptions &
    Required<Pick<GeneratedOptions, "runs" | "seed" | "path" | "checks" | "shrinkBudget">>;
  readonly hasShrinkBudget: boolean;
  /** A search ends after this many different draws, or as many repeats. */
  readonly maxDraws: number;
  private readonly scenarios: Arbitrary<unknown>;

  constructor(scenarios: Arbitrary<unknown>, options: GeneratedOptions, readSeed?: ReadSeed) {
    const {
      runs = 50,
      seed = fc.readConfigureGlobal().seed ?? readSeed?.() ?? 1,
      path = "",
      checks = [],
      shrinkBudget = defaultShrinkBudget,
    } = options;
    this.scenarios = scenarios;
    this.options = { ...options, runs, seed, path, checks, shrinkBudget };
    this.hasShrinkBudget = options.shrinkBudget !== undefined;
    this.maxDraws = (maxEmptyPerRun + 1) * runs;
  }

  run(value: unknown, seed: number): Sample {
    const sample = runSample(value, seed, this.options.checks, this.options.maxEvents);
    return sample.kind === "invalid"
      ? { ...sample, error: explainPrecondition(sample.error, "a check") }
      : sample;
  }

  *listDraws(path = this.options.path): Generator<Draw, void> {
    try {
      yield* generateDraws(this.scenarios, this.options.seed, path);
    } catch (error) {
      throw shortenStack(explainPrecondition(error, "the arbitrary"), [this.formatReplay()]);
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
