/** Builds the page of a plan. It is a separate module, so that `--no-report` does not load it. */

import type { CapacityPlan } from "../../../properties/capacity-plan.ts";
import { computeBills, defaultPrices } from "../../../properties/dynamodb/billing/monthly-bill.ts";
import { type PlanPageOptions, renderPlan } from "../../../reports/plan/page.ts";
import { searchCapacity } from "../../../scenarios/capacity/search.ts";
import { formatWorkloadArgs } from "../../options/workload/load-flags.ts";
import { shellQuote } from "../../run-store/replay-command.ts";
import { formatPlanCommand, formatWorstMomentCommand, type PlanRequest } from "./plan-request.ts";

export const renderPlanPage = (request: PlanRequest, plan: CapacityPlan): string =>
  renderPlan(plan, createPageOptions(request, plan));

export function createPageOptions(request: PlanRequest, plan: CapacityPlan): PlanPageOptions {
  const { options, targets, inputNotes } = request;
  const tried = searchCapacity(options, {
    maxThrottled: targets.maxThrottled,
    quick: true,
    current: plan,
  });
  return {
    alternatives: tried.map(({ what, flags, changesApplication, throttledShare, monthlyCost }) => ({
      what: changesApplication ? `${what} (changes the application)` : what,
      flags: formatWorkloadArgs(flags).map(shellQuote).join(" "),
      throttledShare,
      monthlyCost,
    })),
    command: formatPlanCommand(request),
    worstMomentCommand: formatWorstMomentCommand(request, plan),
    targets,
    pricing: computeBills(
      [{ result: { name: plan.table }, usage: plan.usage }],
      options.prices ?? defaultPrices,
    ),
    notes: [...(options.table?.notes ?? []), ...inputNotes],
    warnings: listWarnings(request, plan),
  };
}

/** Lists the ways in which the plan is not about the table or the traffic that the user has. */
function listWarnings({ options, skippedLines }: PlanRequest, plan: CapacityPlan): string[] {
  const rate = plan.assumptions.find(({ flag }) => flag === "--rate");
  const [ignored, ...others] = (options.table?.notes ?? []).filter((note) =>
    /^Ignored .*(?:auto scaling|resource)/.test(note),
  );
  const more = others.length === 0 ? "" : ` See “Input files” below for ${others.length} more.`;
  return [
    rate &&
      `No traffic was given, so this answer is for an assumed workload. ${rate.text} Add your CloudWatch metrics, a request log or --rate.`,
    skippedLines && `The plan leaves out ${skippedLines}`,
    ignored && `${ignored}${more}`,
  ].filter((warning) => warning !== undefined);
}
