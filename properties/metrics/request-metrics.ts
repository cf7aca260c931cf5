/** Metrics that show the effect of API choices, such as read consistency and conditional writes. */

import { countsUnits, type History, type Operation } from "../../sim/client/history.ts";
import { countLostIncrements } from "../histories/no-lost-updates.ts";
import type { Measures } from "../property.ts";

/**
 * Reports `callsThatExist` (the number of distinct request kinds) and the mean units per read at
 * each consistency level. It adds `conditionsFailed` if any condition failed, and `lostIncrements`
 * if counters had final reads.
 */
export function computeRequestMetrics(history: History): Measures {
  const operations = history.operations.filter(({ phase }) => phase === "load");
  const kinds = new Set<Operation["kind"]>();
  for (const { kind } of operations) kinds.add(kind);
  const failed = operations.filter(({ error }) => error === "condition-failed").length;
  const lost = countLostIncrements(history);
  return {
    callsThatExist: { value: kinds.size, unit: "calls" },
    ...measureMeanUnits("strongRead", listSuccessfulReads(operations, "strong")),
    ...measureMeanUnits("eventualRead", listSuccessfulReads(operations, "eventual")),
    ...(failed === 0 ? {} : { conditionsFailed: { value: failed, unit: "count" } }),
    ...(lost === undefined ? {} : { lostIncrements: { value: lost, unit: "count" } }),
  };
}

const listSuccessfulReads = (operations: readonly Operation[], level: Operation["consistency"]) =>
  operations.filter(
    ({ kind, consistency, outcome }) => kind === "get" && consistency === level && outcome === "ok",
  );

function measureMeanUnits(prefix: string, answered: readonly Operation[]): Measures {
  if (answered.length === 0 || !countsUnits(answered)) return {};
  const sum = answered.reduce((sum, { units = 0 }) => sum + units, 0);
  return { [`${prefix}UnitsEach`]: { value: sum / answered.length, unit: "units" } };
}
