import { counted } from "../../../sim/parts/text/counted.ts";
import { createUnknownFinding, defineHistoryCheck } from "../../contracts/property.ts";
import { findFinalReads } from "../../history-analysis/final-values.ts";

/**
 * Checks the common but false assumption that a timed-out write has no effect. No database
 * guarantees this. It requires every put to write a unique value.
 */
export const timedOutWritesAreAbsent = defineHistoryCheck({
  // `isNumeric` restricts this check to the scenario's own faults and workload, because the result
  // depends on how long the fault lasts.
  isNumeric: true,
  needsAudit: true,
  name: "timed-out-writes-are-absent",
  label: "timed-out writes are absent at the end",
  aspect: "other",
  violation: { noun: "timed-out write", predicate: "found by the final reads" },
  statement: "A write that was never acknowledged is absent after all faults have healed.",
  source: "MongoDB's manual, write concern: a timeout does not roll back the write",

  check(history) {
    const finalByKey = findFinalReads(history);
    const unanswered = history.operations.filter(
      ({ phase, kind, outcome, key }) =>
        phase === "load" && kind === "put" && outcome === "info" && finalByKey.has(key),
    );
    if (unanswered.length === 0)
      return createUnknownFinding("no unacknowledged write was covered by a final read");
    const applied = unanswered.filter(
      ({ key, argument }) => finalByKey.get(key)?.result === argument,
    );
    const checked = unanswered.length;
    const countText = counted(checked, "unacknowledged write", "unacknowledged writes");
    const [first] = applied;
    if (first === undefined)
      return { verdict: "holds", checked, reason: `checked ${countText}; none took effect` };
    return {
      verdict: "broken",
      count: applied.length,
      checked,
      reason: `${applied.length} of ${countText} took effect; the first was r${first.request} to ${first.key}`,
      operations: applied.slice(0, 10).map(({ request }) => request),
    };
  },
});
