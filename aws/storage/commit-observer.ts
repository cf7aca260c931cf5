/**
 * Reports the writes that a Region commits, by reading the replicas' logs. A write is reported in
 * the step in which the first replica applies it, so before any client can read it.
 *
 * A part is a transaction's action on one item. A transaction is reported whole when its first part
 * commits. All parts are prepared by then and cannot be canceled, so the results of the other parts
 * are computed in advance.
 */

import type { Observer } from "../../sim/kernel/observer.ts";
import { recordAt } from "../../sim/parts/replication/replicated-log.ts";
import type { Value } from "../../sim/parts/requests/condition.ts";
import type { LogRecord } from "../../sim/systems/dynamodb/messages/records.ts";
import type { PreparedPart, Timestamp } from "../../sim/systems/dynamodb/messages/transactions.ts";
import { evaluateDocumentChange } from "../../sim/systems/dynamodb/replication-group/document-writes.ts";
import { replica } from "../../sim/systems/dynamodb/replication-group/replica.ts";
import { listPreparedParts } from "../../sim/systems/dynamodb/replication-group/transactions/prepared-parts.ts";
import { isIndexTable } from "../../sim/systems/dynamodb/tables.ts";
import { isLedger } from "../../sim/systems/dynamodb/transactions/ledger.ts";

export interface CommittedWrite {
  /** The table's internal name. */
  readonly table: string;
  /** The item's B-tree key. */
  readonly key: string;
  /** The item's JSON text, or undefined if the item does not exist after the write. */
  readonly value: Value | undefined;
  /** Set if TTL deleted the item. */
  readonly byService?: true | undefined;
}

interface PreparedItem {
  readonly table: string;
  readonly part: PreparedPart;
  /** The item's latest committed record. */
  readonly record: LogRecord;
}

interface OpenTransaction {
  /** The items that are still prepared, by table and key. */
  readonly items: Map<string, PreparedItem>;
  isReported: boolean;
}

/**
 * @param onCommit receives writes that take effect together. A write may repeat the value that was
 * last reported for its item.
 */
export function observeCommits(onCommit: (writes: readonly CommittedWrite[]) => void): Observer {
  const lastReadLsnByPartition = new Map<string, number>();
  /** Keyed by timestamp, which is unique, whereas a client can reuse a token. */
  const transactions = new Map<Timestamp, OpenTransaction>();
  /** The transactions that have prepared each item, by table and key. */
  const partsByItem = new Map<string, readonly PreparedPart[]>();

  /** Removes a finished part. The first part to commit returns the other parts' writes. */
  const finishPart = (
    id: string,
    { stamp }: PreparedPart,
    record: LogRecord,
  ): readonly CommittedWrite[] => {
    const transaction = transactions.get(stamp);
    if (transaction === undefined) return [];
    transaction.items.delete(id);
    if (transaction.items.size === 0) transactions.delete(stamp);
    // A commit stamps the item (or its deletion) with the transaction's timestamp.
    const isCommit = record.extras?.stamp === stamp || record.deleteStamp === stamp;
    if (!isCommit || transaction.isReported) return [];
    transaction.isReported = true;
    return [...transaction.items.values()].flatMap(predictCommit);
  };

  const readRecord = (table: string, record: LogRecord): void => {
    const id = `${table} ${record.key}`;
    const preparedParts = listPreparedParts(record.extras);
    // `rest` holds the remaining writes of a single-partition transaction.
    const writes: CommittedWrite[] = [record, ...(record.rest ?? [])].map(
      ({ key, value, byService }) => ({
        table,
        key,
        value,
        byService,
      }),
    );
    const previousParts = partsByItem.get(id) ?? [];
    if (preparedParts.length > 0) partsByItem.set(id, preparedParts);
    else partsByItem.delete(id);
    for (const part of previousParts) {
      if (preparedParts.some(({ stamp }) => stamp === part.stamp)) continue;
      writes.push(...finishPart(id, part, record));
    }
    for (const part of preparedParts) {
      const transaction = transactions.get(part.stamp) ?? { items: new Map(), isReported: false };
      transactions.set(part.stamp, transaction);
      const item = { table, part, record };
      transaction.items.set(id, item);
      // The record's value predates this already reported transaction, so report its write again.
      if (transaction.isReported) writes.push(...predictCommit(item));
    }
    onCommit(writes);
  };

  return {
    onStep(step) {
      const state = step.by(replica)?.actor.state;
      if (state === undefined) return;
      const { table = "", partition = "", born: splitLsn = 0 } = state.setup;
      // The log starts at the partition's split. A replica that joins later lacks that LSN.
      if (!lastReadLsnByPartition.has(partition)) lastReadLsnByPartition.set(partition, splitLsn);
      const lastReadLsn = lastReadLsnByPartition.get(partition)!;
      if (state.committed <= lastReadLsn) return;
      lastReadLsnByPartition.set(partition, state.committed);
      if (isIndexTable(table) || isLedger(table)) return;
      for (let lsn = lastReadLsn + 1; lsn <= state.committed; lsn += 1) {
        const record = recordAt(state.log, lsn)!;
        // Skip group commands (`order`) and a new leader's no-op record, whose key is empty.
        if (record.order === undefined && record.key !== "") readRecord(table, record);
      }
    },
  };
}

/** Returns the write that committing the part will make, if any. */
function predictCommit({ table, part, record }: PreparedItem): readonly CommittedWrite[] {
  const isSuperseded = (record.extras?.stamp ?? 0) > part.stamp;
  if (isSuperseded || part.action.kind !== "change-document") return [];
  const outcome = evaluateDocumentChange(part.action.change, record);
  return outcome.kind === "write" ? [{ table, key: record.key, value: outcome.value }] : [];
}
