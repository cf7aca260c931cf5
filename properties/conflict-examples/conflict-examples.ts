/**
 * Examples of how a database handled two overlapping transactions. A response does not name the
 * transaction that caused an error, so a pair is used only if no third transaction fits as well. The
 * subject is the transaction under examination, and the partner is the other one. Statements are
 * identified by index, which is negative if there is no such statement.
 */

import { getEnd, getStart, precedes, toTime } from "../../sim/client/event-order.ts";
import type { History, Operation } from "../../sim/client/history.ts";
import { EarliestFirst } from "../../sim/parts/collections/earliest-first.ts";
import type {
  Dependency,
  ExampleTransaction,
  Statement,
  TransactionExample,
} from "../results/example-data.ts";
import {
  isTransactionOrWrite,
  isWriteStatement,
  toExampleTransaction,
} from "./example-transaction.ts";
import type { StatementLog } from "./statement-recorder.ts";

interface Candidate extends ExampleTransaction {
  readonly operation: Operation;
}

/** A conflict in which transaction 0 is the subject and transaction 1 is its partner. */
type Conflict = Pick<TransactionExample, "pattern" | "dependencies"> & {
  readonly partner: Candidate;
  /** True if a later example of this pattern may be easier to follow. */
  readonly isFallback?: boolean;
};

/** These limits bound the search, which compares each transaction with all that overlap it. */
const maxSubjects = 3_000;
const maxOverlapping = 60;

/** A statement that takes longer than this, in microseconds, is examined for a lock wait. */
const minLockWait = 3_000;

export function listConflictExamples(history: History, log: StatementLog): TransactionExample[] {
  if (!history.operations.some(({ parts }) => parts !== undefined)) return [];
  const operations = history.operations.filter(isTransactionOrWrite);
  const toCandidate = (operation: Operation): Candidate => ({
    ...toExampleTransaction(operation, log),
    operation,
  });
  const found = new Map<string, TransactionExample>();
  const finalPatterns = new Set<string>();
  const earlier = new Set<Operation>();
  const byEnd = new EarliestFirst<Operation>();
  let subjects = 0;
  for (const [index, operation] of operations.entries()) {
    while (byEnd.time !== undefined && byEnd.time < getStart(operation))
      earlier.delete(byEnd.take());
    const running =
      operation.parts !== undefined && earlier.size <= maxOverlapping ? [...earlier] : undefined;
    earlier.add(operation);
    byEnd.put(getEnd(operation), operation);
    if (operation.parts === undefined) continue;
    subjects += 1;
    if (subjects > maxSubjects) break;
    if (running === undefined) continue;
    const later = operations
      .slice(index + 1, index + 2 + maxOverlapping)
      .filter((each) => !precedes(operation, each));
    const overlapping = [...running, ...later];
    if (overlapping.length > maxOverlapping) continue;
    const subject = toCandidate(operation);
    const conflict = findConflict(subject, overlapping.map(toCandidate));
    if (conflict === undefined) continue;
    const example = toExample(subject, conflict);
    const name = `${example.pattern} ${example.isAnomaly}`;
    if (finalPatterns.has(name) || (conflict.isFallback && found.has(name))) continue;
    found.set(name, example);
    if (!conflict.isFallback) finalPatterns.add(name);
  }
  return [...found.values()];
}

function findConflict(subject: Candidate, others: readonly Candidate[]): Conflict | undefined {
  const { statements, error, outcome } = subject;
  const timedOut = statements.findIndex((each) => each.error === "lock-timeout");
  if (timedOut >= 0) return findLockHolder(subject, timedOut, others, "lock wait timeout");
  if (outcome === "info") return undefined;
  if (error === "deadlock") return findDeadlock(subject, others);
  if (error === "serialization-failure" || error === "write-conflict")
    return findPreventedCycle(subject, others);
  if (error === "transaction-canceled") return findCancellation(subject, others);
  if (outcome !== "ok" || subject.form !== "interactive") return undefined;
  const slow = statements.findIndex(
    ({ sent, answered: respondedAt = sent }) => respondedAt - sent > minLockWait,
  );
  return slow >= 0
    ? findLockHolder(subject, slow, others, "lock wait")
    : findIndependent(subject, others);
}

const pickOnly = <T>(list: readonly T[]): T | undefined =>
  list.length === 1 ? list[0] : undefined;

/** Finds the last successful use of the key before `time`. Writes take precedence over reads. */
function findUse({ statements }: Candidate, key: string, time: number): number {
  const isUse = (each: Statement): boolean =>
    each.key === key && each.error === undefined && (each.answered ?? time) < time;
  const write = statements.findLastIndex((each) => isUse(each) && isWriteStatement(each));
  return write >= 0 ? write : statements.findLastIndex(isUse);
}

/** Finds the only other transaction that used the key while the statement waited. */
function findLockHolder(
  subject: Candidate,
  waiting: number,
  others: readonly Candidate[],
  pattern: "lock wait" | "lock wait timeout",
): Conflict | undefined {
  const { key, sent, answered: respondedAt = sent } = subject.statements[waiting]!;
  const partner = pickOnly(
    others.filter(
      ({ statements, operation }) =>
        toTime(getEnd(operation)) > sent &&
        statements.some((each) => each.key === key && each.sent < respondedAt),
    ),
  );
  const use = partner === undefined ? -1 : findUse(partner, key, sent);
  if (partner === undefined || use < 0) return undefined;
  const end = getEnd(partner.operation);
  if (pattern === "lock wait timeout") {
    if (end < respondedAt) return undefined;
  } else {
    // A slow statement waited for a lock only if its response came when the holder ended.
    const partnerLock = partner.statements[use]!;
    const holdsLock = isWriteStatement(partnerLock) || partnerLock.locks === true;
    if (!holdsLock || partner.outcome !== "ok" || Math.abs(end - respondedAt) > minLockWait / 2)
      return undefined;
  }
  return { pattern, partner, dependencies: [{ kind: "waits", from: [0, waiting], to: [1, use] }] };
}

/** The partner is the only other transaction that was waiting at the same time as the victim. */
function findDeadlock(subject: Candidate, others: readonly Candidate[]): Conflict | undefined {
  const victimIndex = subject.statements.length - 1;
  const victim = subject.statements[victimIndex];
  if (victim?.answered === undefined) return undefined;
  const { sent, answered: respondedAt } = victim;
  const isPending = (each: Statement): boolean =>
    each.sent <= respondedAt && (each.answered ?? Number.POSITIVE_INFINITY) >= sent;
  const partner = pickOnly(others.filter(({ statements }) => statements.some(isPending)));
  const waiting = partner?.statements.findIndex(isPending) ?? -1;
  if (partner === undefined || partner.statements.filter(isPending).length > 1) return undefined;
  const rowLocks = [
    findUse(partner, victim.key, respondedAt),
    findUse(subject, partner.statements[waiting]!.key, respondedAt),
  ];
  // A locking read of a missing row locks the gap around it.
  const gapLocks = [partner, subject].map(({ statements }) =>
    pickOnly(
      statements.flatMap(({ locks, value, answered: end = respondedAt }, index) =>
        locks === true && value === undefined && end < respondedAt ? index : [],
      ),
    ),
  );
  const isGap = rowLocks.every((index) => index < 0);
  const [partnerLock = -1, subjectLock = -1] = isGap ? gapLocks : rowLocks;
  if (partnerLock < 0 || subjectLock < 0 || partnerLock === waiting) return undefined;
  return {
    pattern: isGap ? "gap deadlock" : "deadlock",
    partner,
    // The partner may also have waited for a third transaction, earlier or later.
    isFallback:
      partner.statements[waiting]!.sent < subject.statements[subjectLock]!.sent ||
      (partner.statements[waiting]!.answered ?? Number.POSITIVE_INFINITY) >
        respondedAt + minLockWait,
    dependencies: [
      { kind: "waits", from: [0, victimIndex], to: [1, partnerLock] },
      { kind: "waits", from: [1, waiting], to: [0, subjectLock] },
    ],
  };
}

/** Finds the cycle that would exist if the aborted transaction had committed. */
function findPreventedCycle(
  subject: Candidate,
  others: readonly Candidate[],
): Conflict | undefined {
  const keys = new Set(subject.statements.map(({ key }) => key));
  const partner = pickOnly(
    others.filter(({ statements }) =>
      statements.some((each) => isWriteStatement(each) && keys.has(each.key)),
    ),
  );
  if (partner?.outcome !== "ok") return undefined;
  const findWrite = ({ statements }: Candidate, key: string): number =>
    statements.findLastIndex((each) => each.key === key && isWriteStatement(each));
  const findMissedWrites = (reader: Candidate, writer: Candidate) =>
    reader.statements.flatMap(({ kind, key, version, error, answered: respondedAt }, read) => {
      const write = findWrite(writer, key);
      if (kind !== "get" || write < 0 || error !== undefined || respondedAt === undefined)
        return [];
      // Nothing can read the writes of an aborted transaction at these isolation levels.
      const written = writer.outcome === "ok" ? getWrittenVersion(writer, key) : Number.MAX_VALUE;
      return version !== undefined && version < written ? [{ key, read, write }] : [];
    });
  const missed = findMissedWrites(subject, partner);
  const shared = missed.find(({ key }) => findWrite(subject, key) >= 0);
  const first = shared ?? missed[0];
  if (first === undefined) return undefined;
  const forward: Dependency = { kind: "rw", from: [0, first.read], to: [1, first.write] };
  if (shared !== undefined) {
    const own = findWrite(subject, shared.key);
    const returnEdge: Dependency = { kind: "ww", from: [1, shared.write], to: [0, own] };
    // A write conflict with a transaction that is still open shows that the database does not wait.
    const isFallback = getEnd(partner.operation) < getEnd(subject.operation);
    return { pattern: "lost update", partner, isFallback, dependencies: [forward, returnEdge] };
  }
  const [second] = findMissedWrites(partner, subject);
  if (second === undefined) return undefined;
  const returnEdge: Dependency = { kind: "rw", from: [1, second.read], to: [0, second.write] };
  return { pattern: "write skew", partner, dependencies: [forward, returnEdge] };
}

const getWrittenVersion = ({ operation }: Candidate, key: string): number =>
  (operation.parts ?? [operation]).findLast((each) => each.key === key && each.kind !== "get")
    ?.version ?? 0;

/** A canceled transaction's response names the item that another request was writing. */
function findCancellation(subject: Candidate, others: readonly Candidate[]): Conflict | undefined {
  const contested = subject.operation.reasons?.indexOf("TransactionConflict") ?? -1;
  const key = subject.statements[contested]?.key;
  const isWriteOfKey = (each: Statement): boolean => each.key === key && isWriteStatement(each);
  const partner = pickOnly(others.filter(({ statements }) => statements.some(isWriteOfKey)));
  if (partner?.outcome !== "ok") return undefined;
  const write = partner.statements.findIndex(isWriteOfKey);
  return {
    pattern: "write conflict",
    partner,
    dependencies: [{ kind: "overlaps", from: [0, contested], to: [1, write] }],
  };
}

/** Finds a committed transaction on other keys that was open when this one wrote, and vice versa. */
function findIndependent(subject: Candidate, others: readonly Candidate[]): Conflict | undefined {
  const keys = new Set(subject.statements.map(({ key }) => key));
  const beganBeforeWrite = (one: Candidate, other: Candidate): boolean =>
    (one.statements[0]?.answered ?? Number.POSITIVE_INFINITY) <
    (other.statements.find(isWriteStatement)?.sent ?? 0);
  const partner = others.find(
    (each) =>
      each.outcome === "ok" &&
      beganBeforeWrite(each, subject) &&
      beganBeforeWrite(subject, each) &&
      each.statements.every(
        ({ key, sent, answered: respondedAt = sent }) =>
          !keys.has(key) && respondedAt - sent <= minLockWait,
      ),
  );
  return partner && { pattern: "no conflict", partner, dependencies: [] };
}

/** Puts the transaction that began first on the left. */
function toExample(subject: Candidate, conflict: Conflict): TransactionExample {
  const { pattern, partner, dependencies } = conflict;
  const isSwapped = partner.operation.invoked < subject.operation.invoked;
  const place = (transaction: number): number => (isSwapped ? 1 - transaction : transaction);
  const hasWritten = subject.statements.some((each) => isWriteStatement(each) && !each.error);
  return {
    pattern,
    // A transaction that commits some of its writes but not others is not atomic.
    isAnomaly: pattern === "lock wait timeout" && subject.outcome === "ok" && hasWritten,
    transactions: (isSwapped ? [partner, subject] : [subject, partner]).map(
      ({ operation: _operation, ...transaction }) => transaction,
    ),
    dependencies: dependencies
      .map(
        ({ kind, from, to }): Dependency => ({
          kind,
          from: [place(from[0]), from[1]],
          to: [place(to[0]), to[1]],
        }),
      )
      .sort((one, other) => one.from[0] - other.from[0]),
  };
}
