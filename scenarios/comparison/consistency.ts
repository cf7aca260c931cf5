/**
 * Checks whether clients observed a single copy of the data, regardless of what the system
 * guarantees.
 */

import { linearizable } from "../../properties/checks/histories/linearizable.ts";
import {
  findCounterBounds,
  groupByCounter,
} from "../../properties/checks/histories/repeated-increments.ts";
import type { Finding } from "../../properties/property.ts";
import type { LinearizabilityResult } from "../../properties/results/comparison-result.ts";
import type { Operation } from "../../sim/client/history.ts";
import { buildCounterexample } from "./counterexample.ts";
import { hasWritten } from "./requests.ts";

/**
 * Checks all requests as if the system guaranteed linearizability for each of them.
 *
 * @param stale the stale reads, which serve as a counterexample if the checker finds no small one
 * @param hidesCounterValues ignores the values in responses to increments
 */
export function checkLinearizable(
  operations: readonly Operation[],
  stale: readonly Operation[],
  hidesCounterValues = false,
): LinearizabilityResult {
  if (!hasWritten(operations)) {
    return { verdict: "unknown", reason: "no write was acknowledged", operations: [] };
  }
  const strong = operations.map(asStrong);
  const result = hidesCounterValues
    ? checkWithoutCounterValues(strong)
    : linearizable.check({ operations: strong });
  const { verdict, reason } = result;
  if (verdict !== "broken") return { verdict, reason, operations: [] };
  return { verdict, reason, ...buildCounterexample(operations, result, stale) };
}

/**
 * The checker accepts an increment without a value only if its outcome is unknown. Reads that miss
 * an acknowledged increment are therefore found separately.
 */
function checkWithoutCounterValues(operations: readonly Operation[]): Finding {
  for (const [key, counter] of groupByCounter(operations)) {
    const read = counter.find(
      (each) =>
        isAnsweredRead(each) && Number(each.result ?? 0) < findCounterBounds(each, counter).min,
    );
    if (read === undefined) continue;
    const reason = `the history of ${key} is not linearizable: read r${read.request} missed an acknowledged increment`;
    return { verdict: "broken", checked: counter.length, reason, operations: [read.request] };
  }
  const hideValue = (each: Operation): Operation =>
    each.kind === "update" && each.outcome === "ok"
      ? { ...each, outcome: "info", result: undefined }
      : each;
  return linearizable.check({ operations: operations.map(hideValue) });
}

export const isAnsweredRead = ({ kind, outcome }: Operation): boolean =>
  kind === "get" && outcome === "ok";

/** Removes an operation's level, so that checks treat it as linearizable. */
export const asStrong = (operation: Operation): Operation => {
  const { promised: _, consistency: __, ...rest } = operation;
  return { ...rest, consistency: operation.kind === "get" ? "strong" : undefined };
};
