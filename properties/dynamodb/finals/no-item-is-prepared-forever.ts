import { counted } from "../../../sim/parts/counted.ts";
import { visitBetween } from "../../../sim/parts/ordered-map.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { FinalProperty } from "../../property.ts";

/**
 * A liveness check: after all faults have healed and recovery has had time to run, every
 * transaction has ended and released its items.
 */
export const noItemIsPreparedForever: FinalProperty = {
  kind: "final",
  name: "no-item-is-prepared-forever",
  statement: "After all faults have healed, no item is still prepared for a transaction.",
  source: "ATC '23, §3.5 (recovery); claim T1",

  judge(world, marks) {
    const begun = marks.get("transaction-begun") ?? 0;
    if (begun === 0) {
      return { verdict: "unknown", checked: 0, reason: "there was no write transaction" };
    }
    for (const { address, state } of world.playing(replica)) {
      let waiting: string | undefined;
      visitBetween(state.items, "", undefined, (key, { extras }) => {
        if (extras?.transaction !== undefined)
          waiting ??= `${key} prepared for transaction ${extras.transaction.id}`;
        return waiting === undefined;
      });
      if (waiting !== undefined) {
        return { verdict: "broken", checked: begun, reason: `${address} still has ${waiting}` };
      }
    }
    return {
      verdict: "holds",
      checked: begun,
      reason: `no item is still prepared after ${counted(begun, "write transaction")}`,
    };
  },
};
