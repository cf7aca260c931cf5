import type { Step } from "../../../../sim/kernel/observer.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { PreparedPart } from "../../../../sim/systems/dynamodb/messages/transactions.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { listPreparedParts } from "../../../../sim/systems/dynamodb/replication-group/transactions/prepared-parts.ts";
import {
  isLedger,
  parseLedgerEntry,
} from "../../../../sim/systems/dynamodb/transactions/ledger.ts";
import { isTransactionTimestamp } from "../../../../sim/systems/dynamodb/transactions/timestamps.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { withTransactionsOrLedger } from "../groups/replica-filters.ts";
import {
  type CommittedRecords,
  commitSteps,
  followCommitted,
} from "../recorders/committed-records.ts";

/** The outcome of each of a transaction's items, according to the partitions' logs. */
interface ItemOutcomes {
  readonly written: Set<string>;
  /** Items overwritten by a single-item write with a later timestamp. They count as written. */
  readonly overwritten: Set<string>;
  /** Items on which the transaction was canceled without a write. */
  readonly released: Set<string>;
}

/**
 * Reads the partitions' logs rather than coordinator state. A transaction is identified by its
 * timestamp, and each prepared item is either written with that timestamp or released. A completed
 * ledger entry means that all items are finished.
 */
export const transactionsAreAtomic = defineInvariant({
  name: "transactions-are-atomic",
  label: "transactions are atomic",
  aspect: "consistency",
  violation: "transactions not atomic",
  statement:
    "A transaction writes all of its items or none, and has finished all of them when its ledger entry is marked completed.",
  source: "ATC '23, §3.3 (atomicity); claim T1",
  watches: [replica],
  subscriptions: [commitSteps],
  appliesTo: withTransactionsOrLedger,
  skipIfNothingChecked: true,
  createCheck: ({ count }) => new AtomicityChecker(count),
});

class AtomicityChecker {
  private readonly count: () => void;
  private readonly readCommitted = followCommitted();
  /** The actions (parts) of the transactions that are prepared on each item. */
  private readonly prepared = new Map<string, readonly PreparedPart[]>();
  /** The timestamp of each item's last write. */
  private readonly timestamps = new Map<string, number>();
  private readonly transactions = new Map<number, ItemOutcomes>();
  private readonly nextKeyByPartition = new Map<string, string>();

  constructor(count: () => void) {
    this.count = count;
  }

  afterStep(step: Step): string | undefined {
    const committed = this.readCommitted(step);
    if (committed === undefined) return undefined;
    const { partition = "" } = step.by(replica)!.actor.state.setup;
    return this.checkContiguous(partition, committed) ?? this.checkRecords(committed);
  }

  private getOutcomes(stamp: number): ItemOutcomes {
    let outcomes = this.transactions.get(stamp);
    if (outcomes === undefined) {
      outcomes = { written: new Set(), overwritten: new Set(), released: new Set() };
      this.transactions.set(stamp, outcomes);
    }
    return outcomes;
  }

  private checkItemRecord(item: string, record: LogRecord): string | undefined {
    const before = this.prepared.get(item) ?? [];
    const current = listPreparedParts(record.extras);
    if (current.length > 0) this.prepared.set(item, current);
    else this.prepared.delete(item);
    const stamp = record.deleteStamp ?? record.extras?.stamp;
    if (stamp !== undefined && stamp !== this.timestamps.get(item)) {
      this.timestamps.set(item, stamp);
      if (isTransactionTimestamp(stamp)) this.getOutcomes(stamp).written.add(item);
    }
    for (const part of before) {
      if (current.some(({ id }) => id === part.id)) continue;
      const reason = this.checkRelease(item, part, this.timestamps.get(item) ?? 0);
      if (reason !== undefined) return reason;
    }
    return undefined;
  }

  /**
   * Records a transaction's outcome on an item that is no longer prepared for it, and reports a
   * mix of committed and canceled items.
   *
   * @param last the item's timestamp at that moment
   */
  private checkRelease(item: string, part: PreparedPart, last: number): string | undefined {
    this.count();
    const outcomes = this.getOutcomes(part.stamp);
    // An item that was already written does not count as overwritten. With the setting
    // `thomasWriteRule`, a late duplicate of a prepare can prepare an item again after its
    // commit.
    if (last > part.stamp && !outcomes.written.has(item)) outcomes.overwritten.add(item);
    if (last < part.stamp) outcomes.released.add(item);
    const [written] = outcomes.written;
    const [released] = outcomes.released;
    if (written === undefined || released === undefined) return undefined;
    return `transaction ${part.id} was committed on ${written} but canceled on ${released}`;
  }

  private checkLedgerEntry(id: string, { value }: LogRecord): string | undefined {
    if (value === undefined) return undefined;
    const { stage, stamp, reasons, actions } = parseLedgerEntry(value);
    if (stage !== "completed") return undefined;
    const { written, overwritten } = this.getOutcomes(stamp);
    // Only a canceled transaction has `reasons`.
    const expected = reasons === undefined ? actions.length - overwritten.size : 0;
    this.count();
    this.transactions.delete(stamp);
    if (written.size === expected) return undefined;
    return `transaction ${id} is marked completed with ${written.size} of ${counted(actions.length, "item")} written, expected ${expected}`;
  }

  /**
   * Checks that the records of a single-partition transaction are contiguous in the log. A
   * record's `rest` lists the transaction's remaining writes.
   */
  private checkContiguous(partition: string, { records }: CommittedRecords): string | undefined {
    for (const { key, lsn, rest = [] } of records) {
      const expectedKey = this.nextKeyByPartition.get(partition);
      if (expectedKey !== undefined && expectedKey !== key) {
        return `${partition} has "${key}" at position ${lsn}, where a single-partition transaction should have written ${expectedKey}`;
      }
      const [following] = rest;
      if (following === undefined) this.nextKeyByPartition.delete(partition);
      else this.nextKeyByPartition.set(partition, following.key);
      if (expectedKey !== undefined) this.count();
    }
    return undefined;
  }

  private checkRecords({ table, records }: CommittedRecords): string | undefined {
    for (const record of records) {
      const item = `${table}/${record.key}`;
      const reason = isLedger(table)
        ? this.checkLedgerEntry(record.key, record)
        : this.checkItemRecord(item, record);
      if (reason !== undefined) return reason;
    }
    return undefined;
  }
}
