import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { withTransactions } from "../groups/replica-filters.ts";
import { commitSteps, followCommitted } from "../recorders/committed-records.ts";

/**
 * Transactions and single-item writes are applied to each item in timestamp order, so the write of
 * a late transaction is dropped. The check reads only committed logs, in which a write has its
 * timestamp in `extras.stamp` and a delete in `deleteStamp`.
 */
export const timestampsIncrease = defineInvariant({
  name: "timestamps-increase",
  label: "item timestamps increase",
  aspect: "other",
  violation: "an item's timestamp went back",
  statement:
    "An item is never written with an earlier timestamp than that of its last write or delete.",
  source: "ATC '23, §3.2, §3.3 (timestamp ordering; maximum delete timestamp)",
  watches: [replica],
  subscriptions: [commitSteps],
  appliesTo: withTransactions,
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const readCommitted = followCommitted();
    const timestamps = new Map<string, number>();
    return (step) => {
      const committed = readCommitted(step);
      if (committed === undefined) return undefined;
      for (const { key, lsn, extras, deleteStamp } of committed.records) {
        const timestamp = deleteStamp ?? extras?.stamp;
        if (timestamp === undefined) continue;
        const item = `${committed.table}/${key}`;
        const last = timestamps.get(item) ?? 0;
        count();
        if (timestamp < last)
          return `${item} was written at position ${lsn} with timestamp ${timestamp}, after a write with the later timestamp ${last}`;
        timestamps.set(item, timestamp);
      }
      return undefined;
    };
  },
});
