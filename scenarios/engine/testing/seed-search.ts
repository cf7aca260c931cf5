import type { SearchEvidence } from "../../../properties/outcome/evidence.ts";
import { describeUnchecked } from "../../../properties/outcome/unchecked-expectations.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import type { Variant } from "../../../properties/results/study-result.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { skipFaultGuards } from "../runner/evaluate/fault-effects.ts";
import type { Scenario } from "../scenario.ts";
import { SearchTotals, seedOutcome } from "../search-verdict.ts";
import { Progress } from "./progress.ts";
import { UnusedInput } from "./unused-input.ts";

/** The seed loop of `study`, `everySeedHolds` and `fuzz`. It has the verdict rule of the commands. */
export class SeedSearch {
  readonly totals = new SearchTotals();
  readonly unused = new UnusedInput();
  readonly seeds: readonly number[];
  private readonly name: string;
  /** For each undecided check, a sentence about its first occurrence. */
  private readonly undecided = new Map<string, string>();

  /** @param seeds the number of seeds, starting at the scenario's first, or a list of seeds */
  constructor({ name, seeds: { first } }: Scenario, seeds: number | readonly number[]) {
    if (typeof seeds !== "number" && !Array.isArray(seeds))
      throw new RangeError(`expected seeds to be a count or a list, got ${JSON.stringify(seeds)}`);
    this.name = name;
    this.seeds =
      typeof seeds === "number"
        ? Array.from({ length: seeds }, (_, index) => first + index)
        : seeds;
    if (this.seeds.length === 0)
      throw new RangeError(`expected at least one seed for ${name}, got 0`);
  }

  /** Yields each result, and keeps only the totals. */
  *run<Result extends RunResult>(
    runSeed: (seed: number) => Result,
    variant?: Variant,
  ): Generator<Result> {
    const progress = new Progress(this.name);
    for (const [index, seed] of this.seeds.entries()) {
      progress.report(`${index} of ${counted(this.seeds.length, "seed")} done`);
      const result = skipFaultGuards(runSeed(seed));
      this.unused.addResult(result);
      this.totals.add({ ...seedOutcome(result), variant });
      for (const each of result.cases) {
        for (const { name, expected, verdict, reason } of each.properties) {
          if (expected !== "holds" || verdict !== "unknown" || this.undecided.has(name)) continue;
          const place = `seed ${seed} of ${this.name} (${each.name})`;
          this.undecided.set(name, `The result of ${name} is unknown on ${place}: ${reason}.`);
        }
      }
      yield result;
    }
  }

  /** @throws Error if the verdict is unknown */
  requireConclusive(): SearchEvidence {
    const { verdict, evidence, blocked, idle, emptyReason } = this.totals.decide();
    this.unused.warn(this.name);
    if (verdict !== "unknown") {
      warnOfUnchecked(this.name, evidence);
      return evidence;
    }
    for (const [check, sentence] of this.undecided)
      if (blocked === 0 || check !== "system-checked") throw new Error(sentence);
    const [neverFailed] = idle;
    throw new Error(
      neverFailed === undefined
        ? `The result of ${this.name} is unknown: ${emptyReason ?? "no check was expected to pass."}${describeUnchecked(evidence.unchecked)}`
        : `${neverFailed.property} (${neverFailed.case}) of ${this.name} was expected to fail on one of ${counted(this.seeds.length, "seed")}, and did not.`,
    );
  }
}

/** A passing test shows no result, so the expectations that it skipped must be printed. */
export function warnOfUnchecked(subject: string, { unchecked }: SearchEvidence): void {
  if (unchecked) console.warn(`quorate: ${subject}:${describeUnchecked(unchecked)}`);
}

/** Returns the warnings of a test as the notes of its page. */
export const listWarnings = (
  unused: UnusedInput,
  { unchecked }: SearchEvidence,
): readonly string[] => [
  ...unused.list(),
  ...(unchecked ? [describeUnchecked(unchecked).trim()] : []),
];
