import type { Anomalies } from "../anomalies.ts";
import { createTransactionNamer, formatValueList } from "../explanations.ts";
import { checkLostUpdate } from "../lost-update.ts";
import type { ObservedVersions, VersionRead } from "../observed-versions.ts";
import type { ListOperation, WrittenValue } from "../transaction-history.ts";
import type { ListIndex, ListKey } from "./append-index.ts";
import {
  checkFutureRead,
  checkIntermediateRead,
  checkListInternalConsistency,
} from "./list-reads.ts";

/**
 * Reports the anomalies that individual reads and appends reveal, regardless of transaction order.
 * A read's `position` is the length of its list, or negative if that list is not a prefix of the
 * longest one. A negative writer marks an element that has no valid writer.
 */
export function addListAnomalies(
  index: ListIndex,
  observed: ObservedVersions,
  anomalies: Anomalies,
): void {
  const firstInvalidIndex = observed.keys.map(({ writers }) => {
    const position = writers.findIndex((writer) => writer < 0);
    return position < 0 ? Number.POSITIVE_INFINITY : position;
  });
  index.keys.forEach((entry, keyIndex) => {
    checkDuplicates(index, entry, anomalies);
    if (firstInvalidIndex[keyIndex] !== Number.POSITIVE_INFINITY)
      checkDirtyUpdate(index, entry, anomalies);
  });
  const { reads, transactions } = index;
  const lastReaders = new Map<number, number>();
  for (let readIndex = 0; readIndex < reads.key.length; readIndex += 1) {
    const keyIndex = reads.key[readIndex]!;
    const read: VersionRead<ListOperation> = {
      transactions,
      reader: reads.transaction[readIndex]!,
      place: reads.place[readIndex]!,
      key: keyIndex,
      versions: observed.keys[keyIndex]!,
      position: observed.reads.position[readIndex]!,
    };
    const { operations } = transactions[read.reader]!;
    const readList = operations[read.place]!.value as readonly WrittenValue[];
    if (read.position < 0)
      reportIncompatibleOrder(index, keyIndex, read.reader, readList, anomalies);
    if (readList.length > firstInvalidIndex[keyIndex]!)
      reportInvalidElement(index, keyIndex, read.reader, readList, anomalies);
    if (read.position > 0) checkIntermediateRead(read, anomalies);
    if (operations.length === 1) continue;
    checkListInternalConsistency(read, readList, anomalies);
    checkFutureRead(read, readList, anomalies);
    if (read.position >= 0) checkLostUpdate(read, lastReaders, anomalies);
  }
}

function checkDuplicates({ transactions }: ListIndex, entry: ListKey, anomalies: Anomalies): void {
  const { ambiguous, key, longest, longestReader } = entry;
  for (const value of ambiguous) {
    const proof = `${value} was appended to ${key} more than once, so it cannot be used to infer an order.`;
    anomalies.addDirect("duplicate-writes", undefined, [], proof);
  }
  const repeated = findDuplicate(longest);
  if (repeated === undefined || ambiguous.has(repeated)) return;
  const reader = createTransactionNamer(transactions)(longestReader);
  const proof = `${reader} read ${key} = ${formatValueList(longest)}, which contains ${repeated} twice.`;
  anomalies.addDirect("duplicate-elements", "read-uncommitted", [longestReader], proof);
}

function findDuplicate(values: readonly WrittenValue[]): WrittenValue | undefined {
  if (new Set(values).size === values.length) return undefined;
  return values.find((value, position) => values.indexOf(value) < position);
}

/** Reports a transaction that committed on top of an append by an aborted transaction. */
function checkDirtyUpdate(
  { transactions }: ListIndex,
  { key, longest, appenders, ambiguous }: ListKey,
  anomalies: Anomalies,
): void {
  const getName = createTransactionNamer(transactions);
  let aborted: number | undefined;
  for (const value of longest) {
    const writer = ambiguous.has(value) ? undefined : appenders.get(value);
    if (writer === undefined) continue;
    if (transactions[writer]!.status === "fail") aborted = writer;
    else if (aborted !== undefined) {
      const proof = `${getName(writer)} appended ${value} to ${key} after an element from the failed transaction ${getName(aborted)}.`;
      return anomalies.addDirect("dirty-update", "read-committed", [aborted, writer], proof);
    }
  }
}

/** Reports two reads of one key where neither list is a prefix of the other. */
function reportIncompatibleOrder(
  { transactions, keys }: ListIndex,
  keyIndex: number,
  reader: number,
  readList: readonly WrittenValue[],
  anomalies: Anomalies,
): void {
  if (anomalies.isFull("incompatible-order")) return;
  const { key, longest, longestReader } = keys[keyIndex]!;
  const getName = createTransactionNamer(transactions);
  const proof = `${getName(reader)} read ${key} = ${formatValueList(readList)} and ${getName(longestReader)} read ${key} = ${formatValueList(longest)}: neither list is a prefix of the other.`;
  anomalies.addDirect("incompatible-order", "read-committed", [reader, longestReader], proof);
}

/** Reports a read of an element that was never appended, or whose transaction failed. */
function reportInvalidElement(
  { transactions, keys }: ListIndex,
  keyIndex: number,
  reader: number,
  readList: readonly WrittenValue[],
  anomalies: Anomalies,
): void {
  if (anomalies.isFull("G1a") && anomalies.isFull("unwritten-read")) return;
  const { key, appenders } = keys[keyIndex]!;
  const getName = createTransactionNamer(transactions);
  const read = `${getName(reader)} read ${key} = ${formatValueList(readList)}`;
  for (const value of readList) {
    const writer = appenders.get(value);
    if (writer === undefined) {
      const proof = `${read}, but no transaction appended ${value}.`;
      return anomalies.addDirect("unwritten-read", "read-committed", [reader], proof);
    }
    if (transactions[writer]!.status !== "fail") continue;
    const proof = `${read}, but ${getName(writer)}, which appended ${value}, failed.`;
    return anomalies.addDirect("G1a", "read-committed", [reader, writer], proof);
  }
}
