import type { PreparedPart } from "../../../sim/systems/dynamodb/messages/transactions.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import { waitingParts } from "../../../sim/systems/dynamodb/replication-group/transactions/waiting-parts.ts";
import type { Invariant } from "../../property.ts";
import { withTransactions } from "../groups/replicas-with.ts";
import { followCommitted } from "../recorders/committed-records.ts";

/** Looks at logs alone: who waits for whom, record by record. Several may where the setting says so. */
export const oneTransactionPerItem: Invariant = {
  kind: "invariant",
  name: "one-transaction-per-item",
  statement:
    "An item that waits for one transaction is prepared for no other, unless each may replace it whole.",
  source: "ATC '23, §3.3, rule 4; Listings 3 and 4",
  watches: [replica],
  concerns: withTransactions,
  onOccasion: true,

  watch() {
    const committedBy = followCommitted();
    const waiting = new Map<string, readonly PreparedPart[]>();
    let checked = 0;
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const { table, records } = committedBy(step) ?? nothing;
        const together = step.by(replica)?.who.state.setup.config.transactionsWaitTogether ?? false;
        for (const { key, lsn, extras } of records) {
          const place = `${table}/${key}`;
          const before = waiting.get(place) ?? [];
          const now = waitingParts(extras);
          waiting.set(place, now);
          if (now.length > 0) checked += 1;
          const come = now.find(({ id }) => before.every((other) => other.id !== id));
          if (come === undefined || before.length === 0) continue;
          if (!together || ![...before, come].every(replacesWhole)) {
            return `${place} is prepared for ${come.id} at ${lsn}, while it waits for ${before[0]?.id}`;
          }
        }
        return undefined;
      },
    };
  },
};

/** Whatever is there: it asks for nothing and leaves nothing of it. */
const replacesWhole = ({ action: { kind, condition } }: PreparedPart): boolean =>
  condition === undefined && (kind === "put" || kind === "delete");

const nothing = { table: "", records: [] } as const;
