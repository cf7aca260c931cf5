/** Makes an expectation unknown if a value that the table's file does not resolve could change it. */

import type { RunConditions } from "../../../../properties/contracts/guarantee.ts";
import type { Property } from "../../../../properties/contracts/property.ts";
import { findMetricRecord } from "../../../../properties/metrics/metric-labels.ts";
import { isImplicit } from "../../../../properties/results/verdict.ts";
import { isWrite } from "../../../../sim/client/history.ts";
import { isThrottled, mayWrite } from "../../../../sim/client/request-classes.ts";
import { getCapacityModel, isUserTable } from "../../case-demand.ts";
import type { Case, Expectation } from "../../scenario.ts";
import { listMissingValues, type TableEffect } from "../../unresolved-values.ts";
import { createUndecided } from "./required-expectations.ts";

export function guardUnresolvedTable(
  expectations: readonly Expectation[],
  { table }: Pick<Case, "table">,
  run: RunConditions,
): readonly Expectation[] {
  if (!isUserTable(table) || !table?.noteDetails?.some(({ missing }) => missing))
    return expectations;
  const requests = run.history.operations.filter(({ phase }) => phase === "load");
  const access = {
    reads: !requests.every(isWrite),
    writes: requests.some(mayWrite),
    ...(!requests.some(isThrottled) && { throttled: [] }),
    stream: getCapacityModel(table)!.describeStream(run),
  };
  return expectations.map((each) => {
    const { name, label, statement } = each.property;
    const effects = each.isRequired ? listEffects(each.property) : [];
    const missing = listMissingValues(table, access, effects);
    if (missing.length === 0) return each;
    const reason = `it depends on ${missing.join(", and ")}`;
    return createUndecided({ name, statement, ...(label && { label }) }, reason);
  });
}

/** Consistency and durability hold with any table, and the guard only requires one response. */
function listEffects(check: Property): readonly TableEffect[] {
  if (check.kind === "invariant" || isImplicit(check)) return [];
  if (check.kind === "sometimes" || check.name === "throttling-errors-are-correct")
    return ["requests"];
  if (check.kind !== "figure")
    return check.isNumeric || check.aspect === "availability" ? ["requests"] : [];
  const metric = findMetricRecord(check.metric?.split(".").at(-1) ?? "");
  const own: TableEffect[] =
    metric?.needs === "stream" || metric?.needs === "ttl" ? [metric.needs] : [];
  if (metric?.worsenedBy === "stream-backlog") own.push("backlog");
  if (metric?.isDamage) return own.filter((effect) => effect !== "ttl");
  return metric?.unit === "dollars" ? ["requests", "prices"] : ["requests", ...own];
}
