/**
 * Finds the defaults that decide the advice. Each default is replaced by its "opposite", a
 * plausible other value such as evenly spread keys instead of skewed ones, and the table is planned
 * again.
 */

import type { TestedOpposite } from "../../properties/capacity/capacity-answer.ts";
import { testOppositeAssumptions } from "./opposite-assumptions.ts";
import type { PlanOptions } from "./plan/plan.ts";
import type { Recommendation } from "./recommendation.ts";
import { combineChanges, fillsCollection, isCurrent, type Trial } from "./trials.ts";

/** An opposite of a default, where `changesAnswer` refers to the throttling target. */
export interface AdviceOpposite extends TestedOpposite {
  /** "unchanged-application" is the best configuration without the recommended application change. */
  readonly configuration: "recommended" | "current" | "unchanged-application";
}

export function testAdviceOpposites(
  options: PlanOptions,
  { stressRunner, trial, onDemand }: Recommendation,
): readonly AdviceOpposite[] {
  const { current, maxThrottled } = stressRunner;
  const test = (
    configuration: AdviceOpposite["configuration"],
    { load, plans }: Trial,
    plan = plans[0]!,
  ): AdviceOpposite[] =>
    testOppositeAssumptions({ ...options, load }, plan, { maxThrottled }).map((opposite) => ({
      ...opposite,
      configuration,
      // Unlike the answer of a plan, the target does not depend on the stream consumer.
      changesAnswer:
        opposite.throttledShare <= maxThrottled !== plan.throttledShare <= maxThrottled,
    }));
  if (isCurrent(trial) && current.plans[0]!.throttledShare > maxThrottled)
    return test("current", trial);
  const recommended = test("recommended", trial);
  if (isCurrent(trial)) return recommended;
  const currentOpposites =
    current.plans[0]!.throttledShare <= maxThrottled
      ? []
      : test("current", current).filter(({ changesAnswer }) => changesAnswer);
  if (!trial.changesApplication) return [...recommended, ...currentOpposites];
  // A key may become too hot only with more traffic, so the worst plan selects the opposites.
  const applicationOpposites = test("unchanged-application", onDemand, onDemand.plan).filter(
    ({ condition, load, changesAnswer, collectionFullAt }) =>
      (fillsCollection(onDemand) ? collectionFullAt === null : changesAnswer) &&
      !currentOpposites.some((other) => other.condition === condition) &&
      stressRunner.meetsTarget(
        stressRunner.run(combineChanges(onDemand, { what: condition, flags: load })),
      ),
  );
  return [...recommended, ...applicationOpposites, ...currentOpposites];
}
