/**
 * Checks the isolation of register transactions when every version number is known, as in a
 * simulator or a store that reports versions. All dependencies are then visible, so every verdict
 * follows directly from the definitions.
 */

import { Anomalies } from "./anomalies.ts";
import { checkLostUpdate } from "./lost-update.ts";
import {
  type KeyVersions,
  type ObservedVersions,
  unknownWriter,
  type VersionRead,
} from "./observed-versions.ts";
import type {
  RegisterHistory,
  RegisterOperation,
  TransactionReport,
  WrittenValue,
} from "./transaction-history.ts";
import {
  buildVersionIndex,
  severalWriters,
  type VersionIndex,
  type VersionKey,
} from "./version-index.ts";
import { checkVersionOrder, type TransactionOptions } from "./version-order-checker.ts";
import { checkDuplicateVersionWriters, checkVersionRead } from "./version-reads.ts";

/**
 * Checks a history against every isolation model. Reads without a version are ignored. If a write
 * has no version, it takes the version of a read that returned its value, provided that no other
 * write could have produced that version. Otherwise the write is assumed not to have happened.
 */
export function checkKnownVersions(
  history: RegisterHistory,
  options: TransactionOptions = {},
): TransactionReport {
  const index = buildVersionIndex(history);
  const anomalies = new Anomalies();
  const chains = index.keys.map((entry) => buildVersionChain(index, entry));
  chains.forEach(({ writerByPosition }, key) => {
    checkDuplicateVersionWriters(index, index.keys[key]!, writerByPosition, anomalies);
  });
  const observed = resolveReadPositions(index, chains);
  addReadAnomalies(index, chains, observed, anomalies);
  return checkVersionOrder(observed, anomalies, options);
}

interface VersionChain {
  readonly versions: KeyVersions;
  readonly positionByVersion: ReadonlyMap<number, number>;
  /** The writer at each position, including failed transactions. */
  readonly writerByPosition: readonly number[];
}

function buildVersionChain({ transactions }: VersionIndex, entry: VersionKey): VersionChain {
  const { key, writes, reads, unplaced: unversionedWriterByValue } = entry;
  const versionNumbers = Float64Array.from(new Set([...writes.version, ...reads.version])).sort(); // A typed array sorts numerically.
  const writtenVersions = versionNumbers.filter((version) => version > 0);
  const positionByVersion = new Map<number, number>();
  writtenVersions.forEach((version, position) => {
    positionByVersion.set(version, position);
  });
  const writerByPosition = new Array<number>(writtenVersions.length).fill(unknownWriter);
  const values = new Array<WrittenValue | null | undefined>(writtenVersions.length).fill(undefined);
  reads.transaction.forEach((reader, row) => {
    const position = positionByVersion.get(reads.version[row]!);
    if (position === undefined) return;
    // `place` is the index of an operation within its transaction.
    values[position] ??= transactions[reader]!.operations[reads.place[row]!]!.value;
    const candidate = unversionedWriterByValue.get(values[position] ?? null) ?? unknownWriter;
    writerByPosition[position] = candidate === severalWriters ? unknownWriter : candidate;
  });
  writes.transaction.forEach((writer, row) => {
    const position = positionByVersion.get(writes.version[row]!)!;
    writerByPosition[position] = writer;
    values[position] = transactions[writer]!.operations[writes.place[row]!]!.value;
  });
  const writers = writerByPosition.map((candidate) =>
    candidate >= 0 && transactions[candidate]!.status === "fail" ? unknownWriter : candidate,
  );
  return { versions: { key, values, writers, late: [] }, positionByVersion, writerByPosition };
}

/** Converts each read's version to its position, the number of versions written before it. */
function resolveReadPositions(
  { transactions, keys }: VersionIndex,
  chains: readonly VersionChain[],
): ObservedVersions {
  const columns = { transaction: [] as number[], key: [] as number[], position: [] as number[] };
  keys.forEach(({ reads }, key) => {
    const { positionByVersion } = chains[key]!;
    reads.transaction.forEach((reader, row) => {
      columns.transaction.push(reader);
      columns.key.push(key);
      columns.position.push((positionByVersion.get(reads.version[row]!) ?? -1) + 1);
    });
  });
  return { transactions, keys: chains.map(({ versions }) => versions), reads: columns };
}

function addReadAnomalies(
  { transactions, keys }: VersionIndex,
  chains: readonly VersionChain[],
  { reads }: ObservedVersions,
  anomalies: Anomalies,
): void {
  const lastReaders = new Map<number, number>();
  let readIndex = 0;
  keys.forEach((entry, keyIndex) => {
    const { versions, writerByPosition } = chains[keyIndex]!;
    entry.reads.place.forEach((operationIndex) => {
      const reader = reads.transaction[readIndex]!;
      const position = reads.position[readIndex]!;
      const read: VersionRead<RegisterOperation> = {
        transactions,
        reader,
        place: operationIndex,
        key: keyIndex,
        versions,
        position,
      };
      checkVersionRead(read, writerByPosition[position - 1] ?? unknownWriter, anomalies);
      if (transactions[reader]!.operations.length > 1) {
        checkLostUpdate(read, lastReaders, anomalies);
      }
      readIndex += 1;
    });
  });
}
