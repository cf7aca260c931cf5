import fc from "fast-check";
import type { Property } from "../../properties/contracts/property.ts";
import { type Arbitrary, adoptArbitrary } from "../../properties/generators/arbitrary.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import type { Scenario } from "../engine/scenario.ts";
import { CheckFailure } from "../engine/testing/check-failure.ts";
import { shortenStack, withShortStack } from "../engine/testing/error-stack.ts";
import { defaultShrinkBudget } from "../engine/testing/every-seed-holds.ts";
import type { DrawnDescription } from "../scenario-file/schema/description-type.ts";
import { runSample, type Sample } from "./sample.ts";
import { maxEmptyPerRun, SampleTotals } from "./sample-totals.ts";
import { repeatWithReadBack, UnguaranteedPasses } from "./unguaranteed-passes.ts";

export interface GeneratedOptions {
  /** The minimum number of scenarios to test. Default 50. */
  readonly runs?: number;
  /**
   * The fast-check seed. The default of 1 makes the test deterministic. Pass another seed to try
   * other scenarios.
   */
  readonly seed?: number;
  /** The fast-check path from a failure's replay line, which jumps to the failing scenario. */
  readonly path?: string;
  /** Checks of your own that every run must also pass. */
  readonly checks?: readonly Property[];
  /** Event budget for shrinking, or 0 to disable it. Default 5 million. */
  readonly shrinkBudget?: number;
}

/**
 * Asserts that every drawn scenario meets its `expect` and its systems' guarantees. A description has
 * the keys of a scenario file, and gets a `seed` and a `duration` if it has none. A pass that the
 * system does not guarantee is repeated with `readBack`, and prints a line if it still passes.
 *
 * @throws CheckFailure with the shrunk scenario file, and the seed and path that reproduce it
 * @throws InputError with the same details for an invalid description
 * @throws Error if a run may hide a failure, or if the runs tested nothing
 */
export function everyScenarioHolds(
  scenarios: Arbitrary<Scenario | DrawnDescription>,
  options: GeneratedOptions = {},
): void {
  withShortStack(() => {
    validateInput(scenarios, options);
    const search = new PropertySearch(scenarios, options);
    const failure = search.findFailure();
    if (failure) throw search.createError(search.shrink(failure));
  });
}

function validateInput(scenarios: unknown, options: GeneratedOptions): void {
  const keys = { runs: true, seed: true, path: true, checks: true, shrinkBudget: true };
  validateOptions("everyScenarioHolds", options, keys);
  const { runs = 1, checks = [] } = options;
  if (typeof Object(scenarios).generate !== "function")
    throw new RangeError(
      "everyScenarioHolds() got no arbitrary: expected one such as fc.record({ … }) or fc.constant(description)",
    );
  if (!Number.isInteger(runs) || runs < 1)
    throw new RangeError(`invalid runs ${JSON.stringify(runs)}: expected a whole number above 0`);
  if (!Array.isArray(checks) || checks.some((check) => typeof check?.kind !== "string"))
    throw new RangeError(
      "invalid checks: expected a list such as [defineHistoryCheck({ … })]; names belong in expect.holds",
    );
}

interface Failure {
  readonly sample: Extract<Sample, { kind: "broken" | "invalid" }>;
  readonly path: string;
}

/** Seeds are not shrunk, because a small seed is no simpler than a large one. */
const runSeeds = fc.noShrink(fc.integer({ min: 1, max: 0x7fff_ffff }));

/** What it costs to build a scenario, so that the budget also limits tiny and invalid draws. */
const eventsPerDraw = 5_000;

const addedReadBackNote =
  "# The draw passed without a guarantee, so it was repeated with readBack and new keys.\n";

class PropertySearch {
  private readonly scenarios: fc.Arbitrary<unknown>;
  private readonly options: Required<GeneratedOptions>;

  constructor(scenarios: Arbitrary<unknown>, options: GeneratedOptions) {
    const {
      runs = 50,
      seed = 1,
      path = "",
      checks = [],
      shrinkBudget = defaultShrinkBudget,
    } = options;
    this.scenarios = adoptArbitrary(scenarios);
    this.options = { runs, seed, path, checks, shrinkBudget };
  }

  /** @throws Error if no draw fails, but the runs do not show that the property holds */
  findFailure(): Failure | undefined {
    const totals = new SampleTotals();
    const passes = new UnguaranteedPasses();
    let failed: Failure["sample"] | undefined;
    let isFinished = false;
    const found = this.check(this.options.path, true, (run) => {
      const sample = passes.challenge(run());
      if (sample.kind === "broken" || sample.kind === "invalid") failed = sample;
      else totals.add(sample);
      isFinished = failed !== undefined || totals.hasEnoughDraws(this.options.runs);
      return !isFinished;
    });
    if (failed) return { sample: failed, path: found.counterexamplePath! };
    const doubt = totals.findDoubt();
    if (doubt) throw new Error([doubt.message, ...this.formatReplay(doubt.sample)].join("\n"));
    if (found.failed && !isFinished)
      throw new Error(fc.defaultReportMessage(found), { cause: found.errorInstance });
    for (const line of passes.describe()) console.warn(line);
    return undefined;
  }

  /** Moves only to draws that fail in the same way, so never to an unknown run. */
  shrink(failure: Failure): Failure {
    let { sample } = failure;
    let budget = this.options.shrinkBudget;
    const needsReadBack = sample.kind === "broken" && sample.hasAddedReadBack;
    // `CheckFailure` shrinks a scenario in code. A path with several steps has been shrunk.
    if (budget === 0 || !sample.formatFile() || failure.path.includes(":")) return failure;
    try {
      const { counterexamplePath } = this.check(failure.path, false, (run) => {
        if (budget <= 0) return true;
        const drawn = run();
        const repeated = needsReadBack ? repeatWithReadBack(drawn) : undefined;
        const candidate = repeated ?? drawn;
        for (const each of repeated ? [drawn, repeated] : [drawn])
          budget -= eventsPerDraw + (each.kind === "invalid" ? 0 : each.result.events);
        if (candidate.kind === sample.kind) sample = candidate as Failure["sample"];
        return candidate !== sample;
      });
      return { sample, path: counterexamplePath ?? failure.path };
    } catch {
      // The caller's arbitrary threw for a smaller value, which must not lose the failure.
      return { sample, path: failure.path };
    }
  }

  createError({ sample, path }: Failure): unknown {
    if (sample.kind === "invalid")
      return shortenStack(sample.error, this.formatReplay(sample, path));
    const { scenario, result, failed } = sample;
    const isOwn = this.options.checks.some(({ name }) => name === failed.row.name);
    const file = sample
      .formatFile()
      ?.concat(isOwn ? "# The command repeats the run without your checks.\n" : "")
      .concat(sample.hasAddedReadBack ? addedReadBackNote : "");
    const { descriptionHash } = result;
    const replay = [this.formatCall(path) + (file ?? "")];
    const budget = this.options.shrinkBudget;
    return new CheckFailure(
      {
        scenario,
        seed: result.seed,
        changes: {},
        result,
        replay,
        hasShrunkFile: descriptionHash !== undefined && file !== undefined,
        budget,
      },
      failed,
    );
  }

  private check(path: string, endOnFailure: boolean, passes: (run: () => Sample) => boolean) {
    const { runs, seed, checks } = this.options;
    // `passes` ends the search, because it draws again for what the first runs did not test.
    const numRuns = (maxEmptyPerRun + 1) * runs;
    const property = fc.property(this.scenarios, runSeeds, (value, runSeed) =>
      passes(() => runSample(value, runSeed, checks)),
    );
    try {
      return fc.check(property, { numRuns, seed, path, endOnFailure });
    } catch (error) {
      // fast-check does not report the seed if an arbitrary throws.
      throw shortenStack(error, this.formatReplay());
    }
  }

  private formatReplay(sample?: Sample, path?: string): readonly string[] {
    return [`replay: ${this.formatCall(path)}${sample?.formatFile() ?? ""}`];
  }

  private formatCall(path = this.options.path): string {
    const { seed, runs, checks } = this.options;
    const draws = path ? `path: "${path}"` : `runs: ${runs}`;
    return `everyScenarioHolds(scenarios, { seed: ${seed}, ${draws}${checks.length > 0 ? ", checks" : ""} })`;
  }
}
