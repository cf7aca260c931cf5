/** Whether clients observed a single copy of the data, whatever their consistency levels promise. */

import type { Operation } from "../../../sim/client/history.ts";
import { defineHistoryCheck, type Finding, type HistoryCheck } from "../../contracts/property.ts";
import {
  mergeRegionalReplicas,
  onRewrittenHistory,
} from "../../history-analysis/history-rewrite.ts";
import { findCounterBounds, groupByCounter } from "../../history-analysis/repeated-increments.ts";
import { hiddenSum } from "../linearizability/models/key-value.ts";
import { linearizable, requireStrongObservation, searchLinearization } from "./linearizable.ts";

/**
 * Unlike `linearizable`, it includes the requests at weaker levels, and all Regions share an item.
 *
 * @param hidesCounterValues ignores the values in responses to increments
 */
export const allRequestsLinearizable = (hidesCounterValues = false): HistoryCheck =>
  onRewrittenHistory(
    hidesCounterValues
      ? defineHistoryCheck({
          ...linearizable,
          check: ({ operations }) => checkWithoutCounterValues(operations),
        })
      : linearizable,
    (operations) => mergeRegionalReplicas(operations).map(asStrong),
  );

/** A read below the number of acknowledged increments is found first, because that needs no search. */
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
  const changeIncrements = (changes: Partial<Operation>) =>
    operations.map((each) =>
      each.kind === "update" && each.outcome === "ok" ? { ...each, ...changes } : each,
    );
  return requireStrongObservation(
    searchLinearization(changeIncrements({ result: hiddenSum })),
    // An increment without its sum observes nothing.
    changeIncrements({ outcome: "info", result: undefined }),
  );
}

const isAnsweredRead = ({ kind, outcome }: Operation): boolean =>
  kind === "get" && outcome === "ok";

/** Removes an operation's level, so that checks treat it as linearizable. */
const asStrong = (operation: Operation): Operation => {
  const { kind, promised, consistency } = operation;
  if (kind !== "get" && promised === undefined && consistency === undefined) return operation;
  return { ...operation, promised: undefined, consistency: kind === "get" ? "strong" : undefined };
};
