import { precedes } from "../../../../sim/client/event-order.ts";
import { toSeconds } from "../../../../sim/kernel/time.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { createUnknownFinding, defineHistoryCheck } from "../../../contracts/property.ts";
import {
  getCartItems,
  isSuccessfulRead,
  listCartChanges,
} from "../../../history-analysis/cart-changes.ts";

/** Only items that were added to a cart exactly once are checked. */
export const setRemovalsSurvive = defineHistoryCheck({
  name: "set-removals-survive",
  label: "set removals survive",
  aspect: "loss",
  violation: { noun: "removed item", predicate: "came back" },
  statement: "An item removed from a cart does not reappear unless a client adds it again.",
  source: "DeCandia et al., SOSP 2007, §4.4 (deleted items can resurface); claim D2",

  check(history) {
    const removals = [...listCartChanges(history).values()].flatMap((changes) =>
      changes.filter(
        ({ thing: cartItem, isAdded }) =>
          !isAdded &&
          changes.filter((each) => each.isAdded && each.thing === cartItem).length === 1,
      ),
    );
    const reappeared = removals.flatMap(({ thing: cartItem, write }) => {
      const read = history.operations.find(
        (each) =>
          isSuccessfulRead(each) &&
          each.key === write.key &&
          precedes(write, each) &&
          getCartItems(each).has(cartItem),
      );
      return read === undefined ? [] : [{ thing: cartItem, write, read }];
    });
    const checked = removals.length;
    const reason = `${reappeared.length} of ${counted(checked, "item")} removed from carts reappeared`;
    const [first] = reappeared;
    if (checked === 0) return createUnknownFinding("no item was removed from a cart");
    if (first === undefined) return { verdict: "holds", checked, reason };
    const { thing: cartItem, write, read } = first;
    return {
      verdict: "broken",
      count: reappeared.length,
      checked,
      reason: `${reason}; the first was ${cartItem}, removed from ${write.key} at ${toSeconds(write.invoked)} s and read again at ${toSeconds(read.invoked)} s`,
      at: read.completed ?? read.invoked,
      operations: [write.request, read.request],
    };
  },
});
