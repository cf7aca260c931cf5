import type { PreparedPart } from "../../../../sim/systems/dynamodb/messages/transactions.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { listPreparedParts } from "../../../../sim/systems/dynamodb/replication-group/transactions/prepared-parts.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { withTransactions } from "../groups/replica-filters.ts";
import { commitSteps, followCommitted } from "../recorders/committed-records.ts";

/**
 * Follows the prepared transactions of each item in the committed log. The setting
 * `concurrentPrepares` allows several transactions to be prepared on one item at once.
 */
export const oneTransactionPerItem = defineInvariant({
  name: "one-transaction-per-item",
  label: "one transaction per item",
  aspect: "other",
  violation: "conflicting transactions prepared one item",
  statement:
    "An item is prepared for at most one transaction at a time, unless all of them unconditionally overwrite or delete it.",
  source: "ATC '23, §3.3, rule 4; Listings 3 and 4",
  watches: [replica],
  subscriptions: [commitSteps],
  appliesTo: withTransactions,
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const readCommitted = followCommitted();
    const prepared = new Map<string, readonly PreparedPart[]>();
    return (step) => {
      const committed = readCommitted(step);
      if (committed === undefined) return undefined;
      const allowsSeveral = step.actor.state.setup.config.concurrentPrepares ?? false;
      for (const { key, lsn, extras } of committed.records) {
        const item = `${committed.table}/${key}`;
        const before = prepared.get(item) ?? [];
        const current = listPreparedParts(extras);
        prepared.set(item, current);
        if (current.length > 0) count();
        const added = current.find(({ id }) => before.every((other) => other.id !== id));
        if (added === undefined || before.length === 0) continue;
        if (!allowsSeveral || ![...before, added].every(isBlindWrite)) {
          return `${item} was prepared for transaction ${added.id} at position ${lsn} while still prepared for ${before[0]?.id}`;
        }
      }
      return undefined;
    };
  },
});

/**
 * Whether the action is an unconditional put or delete, which does not depend on the current item.
 */
const isBlindWrite = ({ action: { kind, condition } }: PreparedPart): boolean =>
  condition === undefined && (kind === "put" || kind === "delete");
