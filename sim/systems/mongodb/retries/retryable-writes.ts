/**
 * Retryable writes. A driver numbers each write within a session. The primary records the number
 * and the result in config.transactions, in the write's own oplog entry, so the record is
 * replicated and rolled back together with the write.
 */

import type { Value } from "../../../parts/requests/condition.ts";
import type { Write } from "../../../parts/requests/operation.ts";
import { type Change, type Documents, getNewestVersion } from "../documents.ts";
import type { MemberSetup } from "../member-setup.ts";
import type { MongoRequest, TransactionNumber } from "../messages.ts";
import type { OpTime } from "../optime.ts";
import type { Config } from "../settings.ts";

/** A driver's sessions. Each has at most one write in progress. */
export interface SessionPool {
  /** Unique to this start of this driver. */
  readonly prefix: string;
  readonly idle: string[];
  size: number;
  txnNumber: number;
}

export const createSessionPool = (driver: string, startedAt: number): SessionPool => ({
  prefix: `${driver}.${startedAt}`,
  idle: [],
  size: 0,
  txnNumber: 0,
});

/** Takes a session for a retryable write. Returns undefined for any other request. */
export function assignTransactionNumber(
  pool: SessionPool,
  request: MongoRequest,
  { retryWrites, writeConcern }: Config,
): TransactionNumber | undefined {
  if (request.kind !== "put" && request.kind !== "update" && request.kind !== "delete")
    return undefined;
  const isAcknowledged = (request.consistency ?? writeConcern) !== "w:0";
  if (!retryWrites || !isAcknowledged || request.transaction !== undefined) return undefined;
  if (pool.idle.length === 0) pool.idle.push(`${pool.prefix}.${++pool.size}`);
  pool.txnNumber += 1;
  return { session: pool.idle.pop()!, txnNumber: pool.txnNumber };
}

/** A shard keeps one record per session and shard key, which migrates with that key's range. */
const getRecordName = ({ cluster }: MemberSetup, session: string, { key }: Write): string =>
  `config.transactions/${session}${cluster === undefined ? "" : `/${key}`}`;

export function createRetryRecord(
  setup: MemberSetup,
  { session, txnNumber }: TransactionNumber,
  request: Write,
  result: Value | undefined,
): Change {
  const value = JSON.stringify([txnNumber, result ?? null]);
  const key = getRecordName(setup, session, request);
  const record = { key, value, bytes: value.length, isInternal: true } as const;
  return setup.cluster === undefined ? record : { ...record, of: { key: request.key } };
}

/**
 * Returns the result of an earlier attempt of this write, "too-old" if the session has moved on to
 * a later write, or undefined if the write has not been executed.
 */
export function findEarlierAttempt(
  { setup, documents }: { readonly setup: MemberSetup; readonly documents: Documents },
  { session, txnNumber }: TransactionNumber,
  request: Write,
): { readonly value: Value | undefined; readonly version: OpTime } | "too-old" | undefined {
  const record = getNewestVersion(documents, getRecordName(setup, session, request));
  if (record?.value === undefined) return undefined;
  const [recorded, result]: [number, Value | null] = JSON.parse(String(record.value));
  if (recorded < txnNumber) return undefined;
  return recorded > txnNumber ? "too-old" : { value: result ?? undefined, version: record.at };
}
