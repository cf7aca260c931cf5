import { shareText } from "../../sim/parts/text/number-text.ts";
import { lowerFirst } from "../outcome/findings.ts";
import {
  describeFullCollection,
  describeMainLimit,
  isCollectionFull,
  type RunOutcome,
  selectLaterThrottling,
} from "./capacity-answer.ts";
import { formatLongTime, formatStart } from "./capacity-limit-text.ts";
import type { CapacityPlan } from "./capacity-plan.ts";
import { describeLateConsumer } from "./stream-text.ts";

/**
 * Returns a clause about the first reason that a table fails its workload after the end of a run.
 *
 * @param hasBegun the run itself shows when and why throttling starts
 */
export function describeLaterFailure(
  plan: CapacityPlan,
  { length, overloads = [] }: Pick<RunOutcome, "length" | "overloads">,
  hasBegun: boolean,
): string | undefined {
  const { throttledShare, limits, stream } = plan;
  if (selectLaterThrottling(plan, length)) {
    // The outcome names an overload, with its demand and supply.
    const cause =
      overloads.length > 0
        ? `, starting ${formatStart(Math.min(...limits.map(({ from }) => from)))}`
        : describeMainLimit(limits);
    return `${shareText(throttledShare)} of requests would be throttled in ${formatLongTime(plan.length)}${hasBegun ? "" : cause}`;
  }
  if (isCollectionFull(plan)) return describeFullCollection(plan.fullCollection!);
  return stream?.fallsBehindAt === undefined || overloads.length > 0
    ? undefined
    : lowerFirst(describeLateConsumer(stream)).slice(0, -1);
}
