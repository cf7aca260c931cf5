/**
 * The ledger is an internal table with one entry per write transaction, keyed by transaction ID
 * (ATC '23, §3.5). Entries are JSON strings that are written conditionally, so only one of two
 * coordinators handling the same transaction can decide it. The paper mentions no condition, but
 * without one, pauses of 150 ms left transactions partially applied on 19 of 20 seeds.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { itemSizeLimit } from "../../../parts/items/item-size.ts";
import type { Value } from "../../../parts/requests/condition.ts";
import type {
  PartDone,
  PlainRequest,
  Rejected,
  RequestId,
} from "../../../parts/requests/operation.ts";
import type { CancellationReason } from "../errors.ts";
import { formatRegionalTableName, parseGlobalTableName } from "../global-tables/regions.ts";
import type { PartAction, Timestamp, TransactionId } from "../messages/transactions.ts";
import type { TableSpec } from "../tables.ts";

export const ledgerTable = "ledger";

/** With global tables, each Region has its own ledger. */
export const getLedgerTableName = (region: string | undefined): string =>
  region === undefined ? ledgerTable : formatRegionalTableName(region, ledgerTable);

export const isLedger = (table: string | undefined): boolean =>
  table !== undefined && parseGlobalTableName(table) === ledgerTable;

/** @param partitions the initial number of partitions */
export const createLedgerSpec = (partitions: number, region: string | undefined): TableSpec => ({
  name: getLedgerTableName(region),
  tenant: "dynamodb",
  capacity: { mode: "on-demand" },
  partitions,
});

export interface LedgerAction {
  readonly table: string;
  /** The full B-tree key. */
  readonly key: string;
  readonly action: PartAction;
}

export interface LedgerEntry {
  readonly stage: "preparing" | "committing" | "cancelling" | "completed";
  readonly stamp: Timestamp;
  readonly actions: readonly LedgerAction[];
  /** The capacity units that each action consumed on its table, once known. */
  readonly units?: readonly number[];
  readonly reasons?: readonly CancellationReason[];
  /** Details of why document changes failed, if there are any. */
  readonly details?: readonly Pick<Rejected, "found" | "message">[];
  /** For a committed transaction: the result of each action. */
  readonly parts?: readonly PartDone[];
  /** The completion time, on the coordinator's clock. */
  readonly completed?: LocalTime;
}

export const serializeLedgerEntry = (entry: LedgerEntry): string => JSON.stringify(entry);

export const parseLedgerEntry = (text: Value): LedgerEntry =>
  JSON.parse(String(text)) as LedgerEntry;

type LedgerStatus = Pick<LedgerEntry, "stage" | "stamp"> & {
  readonly completed: LocalTime | undefined;
};

const statusCache = new Map<Value, LedgerStatus>();
const maxCachedStatuses = 1_024;
const maxCachedLength = 4_096;

/** Caches its results, because recovery managers scan the same entries again and again. */
export function parseLedgerStatus(text: Value): LedgerStatus {
  const cached = statusCache.get(text);
  if (cached !== undefined) return cached;
  const { stage, stamp, completed } = parseLedgerEntry(text);
  const status = { stage, stamp, completed };
  if (statusCache.size === maxCachedStatuses) statusCache.clear();
  if (String(text).length <= maxCachedLength) statusCache.set(text, status);
  return status;
}

/**
 * True if two requests have the same actions. A token must not be reused for a different request.
 */
export const isSameBody = (one: readonly LedgerAction[], other: readonly LedgerAction[]): boolean =>
  JSON.stringify(one) === JSON.stringify(other);

/**
 * Creates a put that succeeds only if the entry is currently `before` (or absent). An entry with
 * large documents would need several items, so its size is capped at the item size limit.
 */
export const createLedgerPut = (
  region: string | undefined,
  id: TransactionId,
  text: string,
  before: string | undefined,
): PlainRequest => ({
  kind: "put",
  request: unassignedRequestId,
  table: getLedgerTableName(region),
  key: id,
  value: text,
  bytes: Math.min(itemSizeLimit, id.length + text.length),
  condition: before === undefined ? { kind: "absent" } : { kind: "equals", value: before },
});

export const createLedgerGet = (region: string | undefined, id: TransactionId): PlainRequest => ({
  kind: "get",
  request: unassignedRequestId,
  table: getLedgerTableName(region),
  key: id,
  consistency: "strong",
});

/** A placeholder ID. The real request ID is assigned when the request is sent. */
export const unassignedRequestId = 0 as RequestId;
