/**
 * Checks of individual reads and writes in a history whose operations carry version numbers. A read
 * is identified by its transaction (`reader`) and its index in that transaction (`place`). Anomaly
 * names such as G1a (aborted read) and G1b (intermediate read) are from Adya (1999).
 */

import type { Anomalies } from "./anomalies.ts";
import { createTransactionNamer, describeTransactionOperation } from "./explanations.ts";
import type { VersionRead } from "./observed-versions.ts";
import type { RegisterOperation } from "./transaction-history.ts";
import type { VersionIndex, VersionKey } from "./version-index.ts";

/**
 * Reports two transactions that both claim to have written the same version. `lastWriters` holds
 * the last claimant of each version, by position.
 */
export function checkDuplicateVersionWriters(
  { transactions }: VersionIndex,
  { key, writes }: VersionKey,
  lastWriters: readonly number[],
  anomalies: Anomalies,
): void {
  if (writes.version.length <= lastWriters.length && isStrictlyIncreasing(writes.version)) return;
  const firstWriters = new Map<number, number>();
  writes.version.forEach((version, row) => {
    const writer = writes.transaction[row]!;
    if (transactions[writer]!.status === "fail") return;
    const other = firstWriters.get(version);
    if (other === undefined) {
      firstWriters.set(version, writer);
      return;
    }
    const getName = createTransactionNamer(transactions);
    const proof = `${getName(other)} and ${getName(writer)} both wrote version ${version} of ${key}.`;
    anomalies.addDirect("duplicate-writes", "read-uncommitted", [other, writer], proof);
  });
}

const isStrictlyIncreasing = (versions: readonly number[]): boolean =>
  versions.every((version, row) => row === 0 || versions[row - 1]! < version);

/**
 * Reports the anomalies that a single read reveals. `writer` is the transaction that wrote the
 * version read, or -1 if it is unknown.
 */
export function checkVersionRead(
  read: VersionRead<RegisterOperation>,
  writer: number,
  anomalies: Anomalies,
): void {
  const { transactions, reader, place } = read;
  const { operations } = transactions[reader]!;
  if (operations.length > 1) checkInternalConsistency(read, anomalies);
  if (writer < 0 || writer === reader) return;
  const readOperation = operations[place]!;
  const getName = createTransactionNamer(transactions);
  const readText = `${getName(reader)} ${describeTransactionOperation(readOperation)}`;
  const writes = transactions[writer]!.operations.filter(
    (each) => each.kind === "write" && each.key === readOperation.key,
  );
  const write = writes.find(({ version }) => version === readOperation.version);
  if (transactions[writer]!.status === "fail") {
    const proof = `${readText}, but ${getName(writer)}, which wrote that version, failed.`;
    anomalies.addDirect("G1a", "read-committed", [reader, writer], proof);
  }
  if (write === undefined) return;
  if (readOperation.value !== undefined && write.value !== readOperation.value) {
    const proof = `${readText} at version ${readOperation.version}, but ${getName(writer)}, which created that version, ${describeTransactionOperation(write)}.`;
    anomalies.addDirect("wrong-value", "read-uncommitted", [reader, writer], proof);
  }
  const last = writes.at(-1)!;
  if (last === write) return;
  const proof = `${readText}, an intermediate version: its writer ${getName(writer)} later ${describeTransactionOperation(last)}.`;
  anomalies.addDirect("G1b", "read-committed", [reader, writer], proof);
}

/**
 * Checks internal consistency: a read must return the version that the same transaction last wrote
 * or read.
 */
function checkInternalConsistency(
  { transactions, reader, place }: VersionRead<RegisterOperation>,
  anomalies: Anomalies,
): void {
  const { operations } = transactions[reader]!;
  const { key, version } = operations[place]!;
  const before = operations.slice(0, place).findLast((each) => each.key === key);
  if (before?.version === undefined || before.version === version) return;
  const proof = `${createTransactionNamer(transactions)(reader)} ${describeTransactionOperation(before)}, and then ${describeTransactionOperation(operations[place]!)}.`;
  anomalies.addDirect("internal", "read-atomic", [reader], proof);
}
