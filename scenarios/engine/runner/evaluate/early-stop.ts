import type { Finding, Property } from "../../../../properties/contracts/property.ts";
import type { PropertyResult } from "../../../../properties/results/run-result.ts";
import type { InvariantViolation } from "../../../../sim/kernel/assert.ts";
import { BudgetExceeded } from "../../../../sim/kernel/engine.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import { toPropertyResult } from "./check-result.ts";
import type { ExplainNoGuarantee } from "./standing.ts";

export const finishesWithinEventLimit: Property = {
  kind: "sometimes",
  name: "runs to its end",
  statement: "The run finishes within the event limit.",
  source: "the run's event limit",
  mark: "",
  times: 1,
};

/** Distinguishes the budget of `fuzz` or of a property test from the limit of a single run. */
export const staysWithinEventBudget: Property = {
  ...finishesWithinEventLimit,
  name: "stays within its event budget",
  statement: "The generated run has at most a few times the events of a run without faults.",
};

const assertions: Property = {
  name: "assertions",
  label: "protocol assertions hold",
  aspect: "other",
  violation: "a protocol assertion failed",
  kind: "invariant",
  statement: "No assertion in the protocol's own code fails.",
  source: "assertions in the protocol code",
  // The kernel reports a failed assertion, so there is nothing to watch.
  watch: () => ({ checked: 0, after: () => undefined }),
};

/** A failed assertion or the event limit ends the run, and is reported as a separate result row. */
export function reportEarlyStop(
  stopped: InvariantViolation | undefined,
  cutShort: boolean,
  explainNoGuarantee?: ExplainNoGuarantee,
): PropertyResult[] {
  if (stopped === undefined) return [];
  const checks = stopped instanceof BudgetExceeded ? [staysWithinEventBudget] : [];
  if (cutShort || checks.length > 0) {
    const finding: Finding = { verdict: "unknown", checked: 0, reason: stopped.message };
    return [finishesWithinEventLimit, ...checks].map((check) =>
      toPropertyResult(check, finding, "holds", undefined),
    );
  }
  const { where } = stopped;
  const location =
    where === undefined ? "" : ` (${where.role}, event ${where.event}: ${where.doing})`;
  const failure: Finding = {
    verdict: "broken",
    checked: 1,
    reason: `${stopped.message}${location}`,
    ...(where && { at: where.time as SimTime }),
  };
  const exemption = explainNoGuarantee?.(assertions, failure);
  if (exemption === undefined) return [toPropertyResult(assertions, failure, "holds", undefined)];
  const reason = `the protocol cannot continue, because ${exemption}: ${stopped.message}`;
  return [
    toPropertyResult(
      finishesWithinEventLimit,
      { verdict: "unknown", checked: 0, reason },
      "holds",
      undefined,
    ),
  ];
}
