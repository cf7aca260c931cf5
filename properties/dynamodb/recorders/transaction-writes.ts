/**
 * The log position at which a transaction wrote an item. One record prepares the item, and a later
 * record with the transaction's timestamp applies the write. A canceled or superseded write has no
 * position.
 */

import { itemName, toItemKey } from "../../../sim/client/item-key.ts";
import { parseItemKey } from "../../../sim/parts/primary-key.ts";
import type { LogRecord } from "../../../sim/systems/dynamodb/messages/records.ts";
import type {
  PreparedPart,
  TransactionId,
} from "../../../sim/systems/dynamodb/messages/transactions.ts";
import { listPreparedParts } from "../../../sim/systems/dynamodb/replication-group/transactions/prepared-parts.ts";

export interface TransactionWrite {
  readonly id: TransactionId;
  /** The item's name as it appears in histories. */
  readonly item: string;
  readonly position: number;
}

/**
 * Returns a function that reports the transaction write, if any, that a log record applies. That
 * function must be called, in log order, with every committed record of a table that uses
 * transactions.
 */
export function followTransactionWrites(): (
  table: string,
  record: LogRecord,
) => TransactionWrite | undefined {
  const prepared = new Map<string, readonly PreparedPart[]>();
  return (table, { key, lsn, extras, deleteStamp }) => {
    const itemId = `${table} ${key}`;
    const previouslyPrepared = prepared.get(itemId) ?? [];
    const stillPrepared = listPreparedParts(extras);
    if (stillPrepared.length > 0) prepared.set(itemId, stillPrepared);
    else prepared.delete(itemId);
    // The timestamp of the delete or write in this record. `extras.made` is set if the record left
    // the value unchanged.
    const writeStamp = deleteStamp ?? (extras?.made === undefined ? extras?.stamp : undefined);
    // A part is a transaction's action on one item. Find the part that has this timestamp and is no
    // longer prepared.
    const part = previouslyPrepared.find(
      ({ id, stamp }) => stamp === writeStamp && stillPrepared.every((other) => other.id !== id),
    );
    if (part === undefined) return undefined;
    const { partition, sort } = parseItemKey(key);
    return {
      id: part.id,
      item: itemName(toItemKey({ key: partition, sort, table })),
      position: lsn,
    };
  };
}
