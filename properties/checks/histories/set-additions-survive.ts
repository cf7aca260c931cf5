import { toSeconds } from "../../../sim/kernel/time.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { createUnknownFinding, defineHistoryCheck } from "../../contracts/property.ts";
import { findCartAdditions } from "../../history-analysis/cart-changes.ts";

export const setAdditionsSurvive = defineHistoryCheck({
  needsAudit: true,
  name: "set-additions-survive",
  label: "set additions survive",
  aspect: "loss",
  violation: { noun: "added item", predicate: "lost" },
  statement:
    "An item added to a cart is still in it after all faults have healed, unless a client removed it.",
  source: "DeCandia et al., SOSP 2007, §4.4 (an 'add to cart' is never lost); claim D2",

  check(history) {
    const { additions, lost } = findCartAdditions(history);
    const checked = additions.length;
    const reason = `lost ${lost.length} of ${counted(checked, "item")} added to carts`;
    const [first] = lost;
    if (checked === 0) return createUnknownFinding("no item was added to a cart");
    if (first === undefined) return { verdict: "holds", checked, reason };
    const { thing: cartItem, write } = first;
    return {
      verdict: "broken",
      count: lost.length,
      checked,
      reason: `${reason}; the first was ${cartItem}, added to ${write.key} at ${toSeconds(write.invoked)} s`,
      operations: lost.slice(0, 10).map((each) => each.write.request),
    };
  },
});
