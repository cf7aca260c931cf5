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
 * The returned function must be called, in log order, with every committed record of a table that
 * uses transactions.
 */
export function followTransactionWrites(): (
  table: string,
  record: LogRecord,
) => TransactionWrite | undefined {
  const prepared = new Map<string, readonly PreparedPart[]>();
  return (table, { key, lsn, extras, deleteStamp }) => {
    const itemId = `${table} ${key}`;
    const before = prepared.get(itemId) ?? [];
    const waiting = listPreparedParts(extras);
    if (waiting.length > 0) prepared.set(itemId, waiting);
    else prepared.delete(itemId);
    const written = deleteStamp ?? (extras?.made === undefined ? extras?.stamp : undefined);
    const part = before.find(
      ({ id, stamp }) => stamp === written && waiting.every((other) => other.id !== id),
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
