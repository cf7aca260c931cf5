import { visitBetween } from "../../../../sim/parts/collections/ordered-map.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";

/**
 * A liveness check: after all faults have healed and recovery has had time to run, every
 * transaction has ended and released its items.
 */
export const noItemIsPreparedForever = defineFinalCheck({
  name: "no-item-is-prepared-forever",
  label: "transactions finish",
  aspect: "other",
  violation: "items locked by unfinished transactions",
  statement: "After all faults have healed, no item is still prepared for a transaction.",
  source: "ATC '23, §3.5 (recovery); claim T1",

  check(world, marks) {
    const transactionCount = marks.get("transaction-begun") ?? 0;
    if (transactionCount === 0) {
      return { verdict: "unknown", checked: 0, reason: "there was no write transaction" };
    }
    for (const { address, state } of world.instancesOf(replica)) {
      let preparedItem: string | undefined;
      visitBetween(state.items, "", undefined, (key, { extras }) => {
        if (extras?.transaction !== undefined)
          preparedItem ??= `${key} prepared for transaction ${extras.transaction.id}`;
        return preparedItem === undefined;
      });
      if (preparedItem !== undefined) {
        return {
          verdict: "broken",
          checked: transactionCount,
          reason: `${address} still has ${preparedItem}`,
        };
      }
    }
    return {
      verdict: "holds",
      checked: transactionCount,
      reason: `no item is still prepared after ${counted(transactionCount, "write transaction")}`,
    };
  },
});
