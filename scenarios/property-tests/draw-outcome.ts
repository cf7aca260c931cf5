/** Reduces a draw to plain data, which any thread can compute, and words the verdict over the draws. */

import { countEvidence } from "../../properties/outcome/evidence.ts";
import type { CaseResult, PropertyResult } from "../../properties/results/run-result.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import {
  checkFaultEffects,
  getFaultEffects,
  isFaultGuard,
  replaceChecks,
  skipFaultGuards,
} from "../engine/runner/evaluate/fault-effects.ts";
import { type SearchVerdict, type SeedOutcome, toSeedOutcome } from "../engine/search-verdict.ts";
import { createRunRecord, type RunRecord } from "../engine/testing/run-record.ts";
import { UnusedInput } from "../engine/testing/unused-input.ts";
import { asObject } from "../inputs/parsing.ts";
import { descriptionSources } from "../scenario-file/build-scenario.ts";
import { isScenario, type Sample, type SampleRun } from "./sample.ts";
import { type DrawPasses, describePasses } from "./unguaranteed-passes.ts";

export type PassedSample = Exclude<Sample, { kind: "invalid" | "broken" | "over-budget" }>;

export const isPassed = (sample: Sample): sample is PassedSample =>
  sample.kind !== "invalid" && sample.kind !== "broken" && sample.kind !== "over-budget";

/** A draw in which a check reached no verdict. */
export interface UnknownDraw {
  readonly sentence: string;
  readonly file: string | undefined;
  /** The search adds the number of the draw. */
  readonly id?: number;
}

export interface DrawSummary {
  readonly outcome: SeedOutcome<UnknownDraw>;
  readonly events: number;
  /** The sentences about its unused input. */
  readonly unused: readonly string[];
  readonly cases: readonly Pick<CaseResult, "name" | "identicalTo">[];
  readonly passes: DrawPasses;
  readonly wasLengthened: boolean;
  /** Present if the test writes a page, and the draw counts as a run. */
  readonly record: RunRecord | undefined;
}

export function summarizeDraw(sample: PassedSample, value: unknown, hasPage: boolean): DrawSummary {
  const { scenario, result } = sample;
  const longerRuns = (sample.kind === "holds" && sample.longerRuns) || [];
  return {
    outcome: toDrawOutcome(sample),
    events: result.events,
    unused: new UnusedInput().addScenario(scenario).addSeeds(scenario).list(),
    cases: result.cases.map(({ name, identicalTo }) => ({
      name,
      ...(identicalTo && { identicalTo }),
    })),
    passes: describePasses(sample),
    wasLengthened: longerRuns.length > 0,
    record:
      hasPage && sample.kind !== "empty"
        ? recordDraw(applySearchRules(sample, longerRuns), value)
        : undefined,
  };
}

/** Changes the result in place, so that it has the verdicts that the search took from it. */
function applySearchRules(sample: SampleRun, longerRuns: readonly SampleRun[]): SampleRun {
  for (const [index, each] of skipFaultGuards(sample.result).cases.entries()) {
    const decided = longerRuns
      .flatMap(({ result }) => result.cases[index]!.properties)
      .filter(({ verdict }) => verdict !== "unknown");
    const decide = (row: PropertyResult) =>
      (row.verdict === "unknown" && decided.find(({ name }) => name === row.name)) || row;
    if (decided.length > 0) replaceChecks(each, each.properties.map(decide));
  }
  return sample;
}

export const recordDraw = ({ scenario, result }: SampleRun, value: unknown): RunRecord =>
  createRunRecord({
    scenario,
    result,
    values: isScenario(value) ? descriptionSources.get(value)?.data : asObject(value),
  });

function describeUnknown({
  result,
  check,
  formatFile,
}: Extract<Sample, { check: unknown }>): UnknownDraw {
  const { row, caseIndex } = check;
  return {
    sentence: `The result of ${row.name} is unknown on seed ${result.seed} (${result.cases[caseIndex]!.name}): ${row.reason}.`,
    file: formatFile(),
  };
}

function toDrawOutcome(sample: PassedSample): SeedOutcome<UnknownDraw> {
  const { cases } = sample.result;
  const guards = cases.flatMap(({ properties }) => properties.filter(isFaultGuard));
  const effects = cases.flatMap(getFaultEffects);
  const faults = effects.map((effect) => {
    // A run has a guard only if it required the effects.
    const reason = guards[0] && checkFaultEffects([effect], effects)?.reason;
    const unusedReason = reason && `${reason}. To give it an effect, ${effect.advice}`;
    return { kind: effect.kind!, unusedReason };
  });
  const unusedPositions = new Map<number | "random", string>();
  const random = guards.find(({ name }) => name === "faults-injected")?.reason;
  if (random) unusedPositions.set("random", random);
  // A fault after a drawn array keeps its position only from the end.
  for (const [index, { unusedReason: reason }] of faults.entries())
    if (reason) unusedPositions.set(index, reason).set(index - faults.length, reason);
  const hasFaults = random || faults.length > 0 || cases.some((each) => each.faults.length > 0);
  return {
    // The caveats need the facts, and only a page shows them.
    ...toSeedOutcome(sample.result, countEvidence(cases)),
    verdict: sample.kind === "holds" ? "holds" : "unknown",
    draw: {
      system: cases.map(({ name }) => name).join("; "),
      isEmpty: sample.kind === "empty",
      example: sample.kind === "holds" ? undefined : describeUnknown(sample),
      faults,
      unusedPositions: hasFaults ? unusedPositions : undefined,
    },
  };
}

/** Returns undefined if the property holds. */
export function findDoubt(verdict: SearchVerdict<UnknownDraw>): string | undefined {
  const { example, undecided, emptyReason, idle } = verdict;
  const runs = countOf(verdict.runs, "run");
  if (example)
    return `${emptyReason ?? `No run failed, but ${undecided} of ${runs} may hide a failure.`} ${example.sentence}`;
  if (emptyReason) return emptyReason;
  return (
    idle[0] &&
    `${idle[0].property} (${idle[0].case}) was expected to fail in one of ${runs}, and did not.`
  );
}
