import { counted } from "../../../sim/parts/counted.ts";
import type { LogRecord } from "../../../sim/systems/dynamodb/messages/records.ts";
import type { PreparedPart } from "../../../sim/systems/dynamodb/messages/transactions.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import { waitingParts } from "../../../sim/systems/dynamodb/replication-group/transactions/waiting-parts.ts";
import { entryOf, isLedger } from "../../../sim/systems/dynamodb/transactions/ledger.ts";
import { isOfTransaction } from "../../../sim/systems/dynamodb/transactions/timestamps.ts";
import type { Invariant } from "../../property.ts";
import { withTransactionsOrLedger } from "../groups/replicas-with.ts";
import { type Committed, followCommitted } from "../recorders/committed-records.ts";

/** What became of a transaction's items, as the logs of their partitions have it. */
interface Seen {
  readonly written: Set<string>;
  /** Items that a single write has written since, with a later timestamp: they count as written. */
  readonly overtaken: Set<string>;
  readonly released: Set<string>;
}

/**
 * Looks at the logs of partitions, not at what coordinators believe: a transaction is known by its
 * timestamp, and an item that waited for it is written with that timestamp, or not. A completed entry in
 * the ledger says that all is done.
 */
export const transactionsAreAtomic: Invariant = {
  kind: "invariant",
  name: "transactions-are-atomic",
  statement:
    "Of a transaction's items all are written or none, and all are when the ledger says that it is completed.",
  source: "ATC '23, §3.3 (atomicity); claim T1",
  watches: [replica],
  concerns: withTransactionsOrLedger,
  onOccasion: true,

  watch() {
    const committedBy = followCommitted();
    const waiting = new Map<string, readonly PreparedPart[]>();
    /** Of the last write of each item. */
    const stamps = new Map<string, number>();
    const transactions = new Map<number, Seen>();
    /** By partition: what must come next in its log. */
    const next = new Map<string, string>();
    let checked = 0;

    const seenOf = (stamp: number): Seen => {
      let seen = transactions.get(stamp);
      if (seen === undefined) {
        seen = { written: new Set(), overtaken: new Set(), released: new Set() };
        transactions.set(stamp, seen);
      }
      return seen;
    };

    const whyNotItem = (place: string, record: LogRecord): string | undefined => {
      const before = waiting.get(place) ?? [];
      const now = waitingParts(record.extras);
      if (now.length > 0) waiting.set(place, now);
      else waiting.delete(place);
      const stamp = record.deleteStamp ?? record.extras?.stamp;
      if (stamp !== undefined && stamp !== stamps.get(place)) {
        stamps.set(place, stamp);
        if (isOfTransaction(stamp)) seenOf(stamp).written.add(place);
      }
      for (const part of before) {
        if (now.some(({ id }) => id === part.id)) continue;
        const reason = whyNotEnd(place, part, stamps.get(place) ?? 0);
        if (reason !== undefined) return reason;
      }
      return undefined;
    };

    /** @param last timestamp of what stands now that the item waits for this transaction no more */
    const whyNotEnd = (place: string, part: PreparedPart, last: number): string | undefined => {
      checked += 1;
      const seen = seenOf(part.stamp);
      // With `olderTransactionsPass`, a late copy of a prepare can make an item wait again after its commit.
      if (last > part.stamp && !seen.written.has(place)) seen.overtaken.add(place);
      if (last < part.stamp) seen.released.add(place);
      const [written] = seen.written;
      const [released] = seen.released;
      if (written === undefined || released === undefined) return undefined;
      return `${part.id} is written at ${written}, and cancelled at ${released}`;
    };

    const whyNotEntry = (id: string, { value }: LogRecord): string | undefined => {
      if (value === undefined) return undefined;
      const { stage, stamp, reasons, actions } = entryOf(value);
      if (stage !== "completed") return undefined;
      const { written, overtaken } = seenOf(stamp);
      const wanted = reasons === undefined ? actions.length - overtaken.size : 0;
      checked += 1;
      transactions.delete(stamp);
      if (written.size === wanted) return undefined;
      return `${id} is completed, and of its ${counted(actions.length, "item")} ${written.size} are written, not ${wanted}`;
    };

    /** One that is written at once is in the log in one piece. */
    const whyNotWhole = (partition: string, { records }: Committed): string | undefined => {
      for (const { key, lsn, rest = [] } of records) {
        const awaited = next.get(partition);
        if (awaited !== undefined && awaited !== key) {
          return `${partition} has "${key}" at ${lsn}, where its transaction should write ${awaited}`;
        }
        const [following] = rest;
        if (following === undefined) next.delete(partition);
        else next.set(partition, following.key);
        if (awaited !== undefined) checked += 1;
      }
      return undefined;
    };

    const whyNot = ({ table, records }: Committed): string | undefined => {
      for (const record of records) {
        const place = `${table}/${record.key}`;
        const reason = isLedger(table)
          ? whyNotEntry(record.key, record)
          : whyNotItem(place, record);
        if (reason !== undefined) return reason;
      }
      return undefined;
    };

    return {
      get checked() {
        return checked;
      },
      after(step) {
        const committed = committedBy(step);
        if (committed === undefined) return undefined;
        const { partition = "" } = step.by(replica)?.who.state.setup ?? {};
        return whyNotWhole(partition, committed) ?? whyNot(committed);
      },
    };
  },
};
