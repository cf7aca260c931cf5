import type { Measures } from "../../../../properties/results/measure.ts";

/** The metrics of a scenario's earlier cases, by case name. */
export type EarlierMetrics = ReadonlyMap<string, Measures>;

/**
 * A case that pauses several times during its workload, and once more when it has been measured.
 * It must resume from that last pause with the earlier cases' metrics, which its checks may read.
 * Nothing before that pause depends on another case, so cases can be simulated in any order.
 */
export type CaseSteps<Result> = Generator<
  { readonly workloadDone: number } | { readonly measures: Measures },
  Result,
  EarlierMetrics | undefined
>;

/** Runs all steps without pausing. */
export function finishCase<Result>(steps: CaseSteps<Result>, others: EarlierMetrics): Result {
  for (;;) {
    const step = steps.next(others);
    if (step.done) return step.value;
  }
}
