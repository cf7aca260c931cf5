import { counted } from "../../../sim/parts/text/counted.ts";
import { createUnknownFinding, defineHistoryCheck } from "../../contracts/property.ts";
import { computeExpectedUnits } from "../../history-analysis/expected-units.ts";

/**
 * Checks that the base table capacity reported in each response follows from the item sizes (claim
 * H7). If the item's size before a write is uncertain, the reported units must be one of the
 * possible values, and the response is counted as uncertain. Scans are also uncertain, because they
 * may be charged for every partition that they touch. Indexes are excluded, because the history
 * does not show their contents.
 */
export const unitsAgree = defineHistoryCheck({
  name: "consumed-capacity-is-correct",
  label: "consumed capacity matches item sizes",
  aspect: "other",
  violation: "wrong consumed capacity",
  statement:
    "Each response's consumed capacity matches the item size: reads in 4 KB steps, and writes in 1 KB steps of the larger of the old and new item.",
  source: "claim H7; developer guide, read and write operations",

  check(history) {
    const expected = computeExpectedUnits(history);
    let certain = 0;
    for (const [operation, units] of expected) {
      // An initial item is in the history as a put that no client sent or paid for.
      if (operation.phase === "service" && operation.kind === "put") continue;
      const { request, kind, key, completed, invoked } = operation;
      if (units.length === 1) certain += 1;
      const consumed = (operation.units ?? 0) - (operation.localIndexUnits ?? 0);
      if (units.length === 0 || units.includes(consumed)) continue;
      return {
        verdict: "broken",
        checked: expected.size,
        reason: `r${request} (${kind} ${key}) consumed ${consumed} units, expected ${units.join(" or ")}`,
        at: completed ?? invoked,
        operations: [request],
      };
    }
    const uncertain = expected.size - certain;
    if (certain === 0)
      return createUnknownFinding(`the item size is unknown for ${counted(uncertain, "response")}`);
    return {
      verdict: "holds",
      checked: certain,
      reason: `consumed capacity is correct in ${counted(certain, "response")}; responses with an uncertain item size: ${uncertain}`,
    };
  },
});
