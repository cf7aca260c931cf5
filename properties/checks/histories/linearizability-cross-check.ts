/**
 * Cross-checks the two linearizability checkers: a search that uses only what clients observed, and
 * a replay of the log's order.
 */

import type { Finding, HistoryCheck } from "../../contracts/property.ts";
import { type LogOrderResult, logOrderIsLinearizable } from "./log-order-is-linearizable.ts";

/** A valid log order proves that a linearization exists, so a search that finds none has a bug. */
export const linearizabilityCheckersAgree: Omit<HistoryCheck, "check"> = {
  kind: "history",
  name: "linearizability-checkers-agree",
  label: "linearizability checkers agree",
  aspect: "other",
  violation: "the two linearizability checkers disagree",
  statement:
    "If the log's order is a valid linearization, the search over all orders also finds one.",
  source: "the definition of linearizability",
};

/**
 * Combines the result of the search (`searched`) with the result of the log check. Returns
 * undefined if the log check is inconclusive, or if it skipped some items and therefore cannot
 * contradict a violation that the search found.
 */
export function crossCheckLinearizability(
  searched: Finding,
  { finding, isComplete }: LogOrderResult,
): { readonly property: Omit<HistoryCheck, "check">; readonly finding: Finding } | undefined {
  if (finding.verdict === "unknown") return undefined;
  if (finding.verdict === "broken") {
    const isHidden = searched.verdict === "holds";
    const reason = isHidden ? `${finding.reason}; ${undetectableNote}` : finding.reason;
    return { property: logOrderIsLinearizable, finding: { ...finding, reason } };
  }
  // Both checks need the same evidence for a pass.
  if (searched.verdict === "unknown" && searched.checked === 0) return undefined;
  if (searched.verdict !== "broken") return { property: logOrderIsLinearizable, finding };
  if (!isComplete) return undefined;
  const reason = `${checkerBugNote}: ${finding.reason}, but the search reports that ${searched.reason}`;
  return { property: linearizabilityCheckersAgree, finding: { ...searched, reason } };
}

const undetectableNote =
  "clients cannot detect this, because another order of the same responses is valid";
const checkerBugNote =
  "this is a bug in Quorate's checkers or recorder, not in the simulated system";
