/** Gives each case its capacity answer and the run the worst, and counts the limits on its tables for its verdict. */

import { hasTargets, rankAnswer } from "../../../../properties/results/capacity-result.ts";
import type {
  LimitResult,
  PropertyResult,
  RunResult,
} from "../../../../properties/results/run-result.ts";
import { worstVerdict } from "../../../../properties/results/verdict.ts";
import type { CapacityOptions, CaseCapacity } from "../../case-demand.ts";
import { createGuardResult } from "./case-verdict.ts";

const noAnswer: PropertyResult = {
  ...createGuardResult(
    "limits-checked",
    "The limits of --max-throttled and --max-cost are checked.",
    "the run has no capacity answer for --max-throttled or --max-cost",
  ),
  expectation: "unknown",
};

/** @param answers by the index of the case */
export function addCapacity(
  run: RunResult,
  answers: readonly (CaseCapacity | undefined)[],
  { targets }: CapacityOptions,
): RunResult {
  // A copy of a case would lose the properties that are not enumerable.
  for (const [at, answer] of answers.entries())
    if (answer) Object.assign(run.cases[at]!, { capacity: omitLimits(answer) });
  const [main] = answers
    .filter((each) => each !== undefined)
    .sort((one, other) => rankAnswer(one) - rankAnswer(other));
  if (main === undefined)
    return addLimits(
      run,
      hasTargets(targets) ? [{ ...noAnswer, caseName: run.cases[0]!.name }] : [],
    );
  const limits = answers.flatMap(
    (each, at) => each?.limits?.map((it) => ({ ...it, caseName: run.cases[at]!.name })) ?? [],
  );
  return addLimits({ ...run, capacity: omitLimits(main) }, limits);
}

const omitLimits = ({ limits: _, ...capacity }: CaseCapacity) => capacity;

function addLimits(run: RunResult, limits: readonly LimitResult[]): RunResult {
  const verdict = worstVerdict([run.verdict, ...limits.map((each) => each.verdict)]);
  return limits.length === 0 ? run : { ...run, verdict, limits };
}
