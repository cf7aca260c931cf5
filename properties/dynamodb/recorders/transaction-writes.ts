/**
 * Where the log has what transactions wrote. A part is prepared by one record and carried out by a later
 * one of the same item, which bears the transaction's timestamp; one that was cancelled, or overtaken by a
 * later write, leaves none.
 */

import { itemKeyOf, itemName } from "../../../sim/client/item-key.ts";
import { parseItemKey } from "../../../sim/parts/primary-key.ts";
import type { LogRecord } from "../../../sim/systems/dynamodb/messages/records.ts";
import type {
  PreparedPart,
  TransactionId,
} from "../../../sim/systems/dynamodb/messages/transactions.ts";
import { waitingParts } from "../../../sim/systems/dynamodb/replication-group/transactions/waiting-parts.ts";

export interface TransactionWrite {
  readonly id: TransactionId;
  /** The item's name, as histories have it. */
  readonly item: string;
  readonly position: number;
}

/** To be shown every committed record of a table with transactions, in the order of the log. */
export function followTransactionWrites(): (
  table: string,
  record: LogRecord,
) => TransactionWrite | undefined {
  const prepared = new Map<string, readonly PreparedPart[]>();
  return (table, { key, lsn, extras, deleteStamp }) => {
    const place = `${table} ${key}`;
    const before = prepared.get(place) ?? [];
    const waiting = waitingParts(extras);
    if (waiting.length > 0) prepared.set(place, waiting);
    else prepared.delete(place);
    const written = deleteStamp ?? (extras?.made === undefined ? extras?.stamp : undefined);
    const part = before.find(
      ({ id, stamp }) => stamp === written && waiting.every((other) => other.id !== id),
    );
    if (part === undefined) return undefined;
    const { partition, sort } = parseItemKey(key);
    return {
      id: part.id,
      item: itemName(itemKeyOf({ key: partition, sort, table })),
      position: lsn,
    };
  };
}
