/** Builds the page of a plan. It is a separate module, so that `--no-report` does not load it. */

import type { CapacityPlan } from "../../../properties/capacity-plan.ts";
import { computeBills, defaultPrices } from "../../../properties/dynamodb/billing/monthly-bill.ts";
import { renderPlan } from "../../../reports/plan/page.ts";
import { formatPlanCommand, formatWorstMomentCommand, type PlanRequest } from "./plan-request.ts";

export function renderPlanPage(request: PlanRequest, plan: CapacityPlan): string {
  const { options, targets, inputNotes } = request;
  return renderPlan(plan, {
    command: formatPlanCommand(request),
    worstMomentCommand: formatWorstMomentCommand(request, plan),
    targets,
    pricing: computeBills(
      [{ result: { name: plan.table }, usage: plan.usage }],
      options.prices ?? defaultPrices,
    ),
    notes: [...(options.table?.notes ?? []), ...inputNotes],
  });
}
