/** Reduces a history to what each attempt shows about the availability of writes or reads. */

import { type History, isPaged, type Operation, type OutageScopes } from "./history.ts";
import { classifyFailure, mayWrite } from "./request-classes.ts";

/** In µs. An attempt that waits this long is troubled, even if it is served. */
export const slowWait = 1_000_000;

/** The outcome does not mention a shorter outage. Metrics and limits include it. */
export const minOutage = 250_000;

/** A transaction is one attempt in each table partition that it uses. */
export interface Attempt {
  readonly operation: Operation;
  readonly zone: string;
  /** Undefined if the system has no table partitions, or the attempt may use any of them. */
  readonly partition: string | undefined;
  readonly from: number;
  /** The response, the client's stop or the end of the measurement, whichever is first. */
  readonly until: number;
  readonly isSuccess: boolean;
  readonly hasFailed: boolean;
  readonly isTroubled: boolean;
  /** False for a troubled read among writes, which neither starts nor prolongs a stall. */
  readonly isWaiting: boolean;
  /** A hung attempt proves nothing once its zone has had a success. */
  provenUntil: number;
  /** Another attempt, in any scope, succeeded while this one waited. */
  isOvertaken: boolean;
}

/** Returns the attempts that overlap [start, end], in order of invocation. */
export function listAttempts(
  { operations, scopes = {} }: History,
  start: number,
  end: number,
  access: "read" | "write",
): readonly Attempt[] {
  const attempts: Attempt[] = [];
  const activeZones = new Set<string>();
  let writesInTransactions: boolean | undefined;
  for (const operation of operations) {
    const { phase, kind, process, invoked, completed = Number.POSITIVE_INFINITY } = operation;
    if (phase !== "load" || invoked >= end) continue;
    // A failed transaction does not show whether it would have written.
    if (kind === "transaction") writesInTransactions ??= operations.some(isWritingTransaction);
    const isWrite = mayWrite(operation) && (kind !== "transaction" || writesInTransactions);
    if (isWrite && access === "read") continue;
    // A router can throttle writes to a partition that has no leader, so only "failed" counts.
    const cause = classifyFailure(operation)?.cause;
    if (cause !== undefined && cause !== "failed") continue;
    const isMeasured = isWrite || access === "read";
    // The workload's end can shorten a wait, so the response does not show whether it was troubled.
    const isCutOff = completed > end && end - invoked >= minOutage;
    if (!isMeasured && !isCutOff && cause === undefined && completed - invoked < slowWait) continue;
    const ended = Math.min(completed, scopes.findClientStop?.(process, invoked) ?? completed);
    const isKept = cause === undefined && !scopes.rolledBack?.has(operation.request);
    const hasFailed = !isKept && ended === completed;
    const isTroubled = hasFailed || ended - invoked >= slowWait;
    const isWaiting = isMeasured || (kind === "get" && scopes.startsWrite?.(operation) === true);
    if (ended < start || !(isMeasured || isTroubled || (isWaiting && ended > end))) continue;
    const zone = scopes.clientPlaces?.get(process)?.zone ?? "";
    if (isWaiting) activeZones.add(zone);
    const until = Math.min(ended, end);
    for (const partition of listPartitions(operation, scopes))
      attempts.push({
        operation,
        zone,
        partition,
        from: Math.max(invoked, start),
        until,
        isSuccess: isMeasured && isKept && until === completed,
        hasFailed,
        isTroubled,
        isWaiting,
        provenUntil: until,
        isOvertaken: false,
      });
  }
  return attempts.filter(({ zone }) => activeZones.has(zone));
}

const isWritingTransaction = ({ kind, parts = [] }: Operation): boolean =>
  kind === "transaction" && mayWrite({ kind, outcome: "ok", parts });

function listPartitions(operation: Operation, { findPartition }: OutageScopes) {
  const { parts } = operation;
  if (findPartition === undefined || isPaged(operation) || parts?.length === 0) return [undefined];
  if (parts === undefined) return [findPartition(operation)];
  return new Set(parts.map(({ key, item }) => findPartition({ ...operation, key, item })));
}
