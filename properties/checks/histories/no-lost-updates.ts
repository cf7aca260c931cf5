import { counted } from "../../../sim/parts/text/counted.ts";
import { createUnknownFinding, defineHistoryCheck } from "../../contracts/property.ts";
import {
  countLostUpdates,
  listLostTransactionUpdates,
  listReadCounters,
  sumLost,
} from "../../history-analysis/lost-updates.ts";

/**
 * Applies to counters that are incremented by one, either with an update or with a read followed
 * by a put. The final value must include every acknowledged increment since the counter was last
 * deleted or expired. An increment is lost when another client overwrites the counter without
 * having seen that increment.
 */
export const noLostUpdates = defineHistoryCheck({
  needsAudit: true,
  name: "no-lost-updates",
  label: "no lost updates",
  aspect: "consistency",
  violation: "updates lost",
  statement: "No acknowledged increment or read-modify-write is lost.",
  source: "claim U2; lost updates, Berenson et al. 1995, P4",

  check(history) {
    const counters = listReadCounters(history);
    const checked = counters.reduce((sum, each) => sum + each.checked, 0);
    const [lost, count] = [sumLost(counters), countLostUpdates(history)];
    if (count > lost) {
      const isInTransactions = count === listLostTransactionUpdates(history.operations).length;
      const reason = `${isInTransactions ? "transactions" : "clients"} overwrote ${counted(count, "update")} that they had not read`;
      return { verdict: "broken", checked: checked + count, reason, count };
    }
    if (checked === 0)
      return createUnknownFinding("no acknowledged increment was covered by a final read");
    const excess = counters.find(({ isTooHigh }) => isTooHigh);
    const summary = `lost ${lost} of ${counted(checked, "acknowledged increment")} across ${counted(counters.length, "counter")}`;
    if (excess !== undefined) {
      const { key, found, acknowledged, unknown } = excess;
      const reason = `${key} is ${found}, which exceeds its increments (${acknowledged} acknowledged and ${unknown} with unknown outcome)`;
      const anomaly = { name: "applied-twice", commonName: "updates applied twice" };
      return { verdict: "broken", checked, reason, anomaly };
    }
    if (lost === 0) return { verdict: "holds", checked, reason: summary };
    return { verdict: "broken", checked, reason: summary, count: lost };
  },
});
