/**
 * Checks the isolation of transactions that append to lists and read them. Each read reveals the
 * order of all earlier versions, so nearly all dependencies can be inferred from the client history
 * (Kingsbury and Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations", VLDB
 * 2020).
 */

import { Anomalies } from "../anomalies.ts";
import {
  incompatiblePosition,
  type KeyVersions,
  type ObservedVersions,
  unknownWriter,
} from "../observed-versions.ts";
import type { ListHistory, TransactionReport } from "../transaction-history.ts";
import { checkVersionOrder, type TransactionOptions } from "../version-order-checker.ts";
import { buildListIndex, type ListIndex, type ListKey } from "./append-index.ts";
import { addListAnomalies } from "./list-anomalies.ts";

/**
 * Each value must be appended to a key at most once. Duplicate values are ignored when inferring
 * order.
 */
export function checkListAppend(
  history: ListHistory,
  options: TransactionOptions = {},
): TransactionReport {
  const index = buildListIndex(history);
  const observed = observe(index);
  const anomalies = new Anomalies();
  addListAnomalies(index, observed, anomalies);
  return checkVersionOrder(observed, anomalies, options);
}

/**
 * Infers each key's version order from the longest list that was read, and each read's position in
 * that order.
 */
function observe(index: ListIndex): ObservedVersions {
  const { transactions, reads } = index;
  const unobservedWriters = findUnobservedWriters(index);
  const keys = index.keys.map((entry, key) => inferVersions(index, entry, unobservedWriters[key]!));
  const position: number[] = [];
  for (let read = 0; read < reads.key.length; read += 1) {
    const { operations } = transactions[reads.transaction[read]!]!;
    const readList = operations[reads.place[read]!]!.value as readonly unknown[];
    const { longest } = index.keys[reads.key[read]!]!;
    position.push(isPrefix(readList, longest) ? readList.length : incompatiblePosition);
  }
  return { transactions, keys, reads: { ...reads, position } };
}

function isPrefix(prefix: readonly unknown[], list: readonly unknown[]): boolean {
  if (prefix === list) return true;
  for (let index = 0; index < prefix.length; index += 1) {
    if (prefix[index] !== list[index]) return false;
  }
  return true;
}

function inferVersions(
  { transactions }: ListIndex,
  { key, appenders, ambiguous, longest }: ListKey,
  unobservedWriters: readonly number[],
): KeyVersions {
  const writers = longest.map((value) => {
    const writer = appenders.get(value);
    if (writer === undefined || ambiguous.has(value)) return unknownWriter;
    return transactions[writer]!.status === "fail" ? unknownWriter : writer;
  });
  return { key, values: longest, writers, late: unobservedWriters };
}

/**
 * Returns, for each key, the committed transactions with an append that no read observed. Lists
 * only grow, so these appends come after the longest list that was read.
 */
function findUnobservedWriters({ transactions, keys }: ListIndex): number[][] {
  // A transaction with an unknown outcome ("info") counts as committed if a read saw its append.
  const committed = Uint8Array.from(transactions, ({ status }) => (status === "ok" ? 1 : 0));
  for (const { appenders, longest } of keys) {
    for (const value of longest) {
      const writer = appenders.get(value);
      if (writer !== undefined && transactions[writer]!.status === "info") committed[writer] = 1;
    }
  }
  return keys.map(({ appenders, longest, ambiguous }) => {
    if (appenders.size === longest.length) return [];
    const seen = new Set(longest);
    const unobservedWriters = new Set<number>();
    for (const [value, writer] of appenders) {
      if (!seen.has(value) && !ambiguous.has(value) && committed[writer] === 1)
        unobservedWriters.add(writer);
    }
    return [...unobservedWriters];
  });
}
