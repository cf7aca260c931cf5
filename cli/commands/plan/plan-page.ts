/** Builds the page of a plan. It is a separate module, so that `--no-report` does not load it. */

import type { PlanPageOptions } from "../../../reports/plan/page.ts";
import { searchCapacity } from "../../../scenarios/advice/search.ts";
import { createTrialRunner, hasLateConsumer } from "../../../scenarios/advice/trials.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import { formatWorkloadArgs } from "../../run-store/replay-command.ts";
import {
  formatPlanCommand,
  formatWorstMomentCommand,
  type PlanRequest,
  type PlanResult,
} from "./plan-request.ts";

export function createPageOptions(request: PlanRequest, result: PlanResult): PlanPageOptions {
  const { plan, opposites, warnings, caseSummary } = result;
  const { options, targets, inputNotes, question, cases, name } = request;
  const runner = createTrialRunner(options, { maxThrottled: targets.maxThrottled, current: plan });
  const tried = searchCapacity(runner, { isQuick: true });
  return {
    question,
    caseSummary,
    otherCases: cases.flatMap((each) => ("plan" in each && each.name !== name ? each : [])),
    alternatives: tried.map((trial) => ({
      what: [
        trial.what,
        trial.changesApplication && "(changes the application)",
        hasLateConsumer(trial.plan) &&
          !hasLateConsumer(plan) &&
          "(the stream consumer falls behind)",
      ]
        .filter(Boolean)
        .join(" "),
      flags: formatWorkloadArgs(trial.flags).map(shellQuote).join(" "),
      throttledShare: trial.plan.throttledShare,
      monthlyCost: trial.plan.monthlyCost,
    })),
    command: formatPlanCommand(request),
    worstMomentCommand: formatWorstMomentCommand(request, plan),
    targets,
    notes: [...(options.table?.notes ?? []), ...inputNotes],
    warnings,
    opposites,
  };
}
