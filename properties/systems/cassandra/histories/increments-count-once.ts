import { counted } from "../../../../sim/parts/text/counted.ts";
import { defineHistoryCheck } from "../../../contracts/property.ts";
import { findFinalReads } from "../../../history-analysis/final-values.ts";

/**
 * Checks the assumption that retrying a timed-out increment is safe. Applies to workloads that only
 * increment counters.
 */
export const incrementsCountOnce = defineHistoryCheck({
  needsAudit: true,
  name: "increments-count-once",
  label: "increments apply once",
  aspect: "consistency",
  violation: "increments applied twice",
  statement: "No counter exceeds the sum of the requested increments, with retries counted once.",
  source: "scalar-labs/scalar-jepsen #29; Cassandra's manual, counters",

  check(history) {
    const requested = new Map<string, number>();
    for (const { kind, phase, key, argument, attempt } of history.operations) {
      if (kind !== "update" || phase !== "load" || attempt > 0) continue;
      requested.set(key, (requested.get(key) ?? 0) + Number(argument));
    }
    const counters = [...findFinalReads(history)].flatMap(([key, { result }]) => {
      const sum = requested.get(key);
      return sum === undefined ? [] : [{ key, sum, result: Number(result ?? 0) }];
    });
    const checked = counters.length;
    if (checked === 0) return { verdict: "unknown", checked, reason: "no counter was read" };
    const tooHigh = counters.filter(({ sum, result }) => result > sum);
    const [first] = tooHigh;
    if (first === undefined) {
      return {
        verdict: "holds",
        checked,
        reason: `checked ${counted(checked, "counter")}; none is too high`,
      };
    }
    const excess = tooHigh.reduce((sum, each) => sum + each.result - each.sum, 0);
    const reason = `${tooHigh.length} of ${counted(checked, "counter")} exceeded the requested increments, by ${excess} in total: ${first.key} is ${first.result}, expected at most ${first.sum}`;
    return { verdict: "broken", checked, reason };
  },
});
