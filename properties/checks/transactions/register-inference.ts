import type { Anomalies } from "./anomalies.ts";
import { createTransactionNamer } from "./explanations.ts";
import { Dependencies, rw, wr } from "./graph/dependency-graph.ts";
import { addProcessOrder, addRealtimeOrder } from "./order-edges.ts";
import { type RegisterIndex, writesTo } from "./register-index.ts";
import { UnorderedWriters } from "./unordered-writers.ts";

/**
 * One version of an item, with its readers and the readers that then overwrote it (`followers`).
 */
interface ReadVersion {
  readonly key: number;
  /** The writing transaction, or the number of transactions for the initial value. */
  readonly writer: number;
  readonly readers: number[];
  readonly followers: number[];
}

/**
 * Infers dependencies from reads. Every write follows the initial value, and a transaction's write
 * follows the version that it read of the same item (Kingsbury and Alvaro, VLDB 2020). These
 * dependencies are sound but incomplete, because others require reasoning across items.
 */
export function inferDependencies(
  index: RegisterIndex,
  versions: readonly ReadVersion[],
): Dependencies {
  const { transactions } = index;
  const graph = new Dependencies(transactions.length);
  const writers = groupWritersByKey(index);
  for (const { key, writer, readers, followers } of versions) {
    const isInitial = writer === transactions.length;
    // These transactions wrote after this version, so every reader of the version precedes them.
    const laterWriters = new UnorderedWriters(
      graph,
      key,
      -1,
      isInitial ? writers[key]! : followers,
    );
    for (const reader of readers) {
      if (!isInitial) graph.add(writer, reader, wr, key);
      laterWriters.after(reader, rw);
    }
  }
  addProcessOrder(graph, transactions);
  addRealtimeOrder(graph, transactions);
  return graph;
}

export function listVersionsRead({ transactions, reads, writes }: RegisterIndex): ReadVersion[] {
  const versions = new Map<number, ReadVersion>();
  transactions.forEach((_, reader) => {
    for (let row = reads.start[reader]!; row < reads.start[reader + 1]!; row += 1) {
      const [key, writer] = [reads.key[row]!, reads.from[row]!];
      // Encode the key and the writer as one number.
      const versionId = key * (transactions.length + 1) + writer;
      let version = versions.get(versionId);
      if (version === undefined) {
        version = { key, writer, readers: [], followers: [] };
        versions.set(versionId, version);
      }
      version.readers.push(reader);
      if (writesTo(writes, reader, key)) version.followers.push(reader);
    }
  });
  return [...versions.values()];
}

/** Reports two transactions that both read the same version and overwrote it. */
export function addLostUpdates(
  { transactions, keys }: RegisterIndex,
  versions: readonly ReadVersion[],
  anomalies: Anomalies,
): void {
  const getName = createTransactionNamer(transactions);
  for (const { key, writer, followers } of versions) {
    if (followers.length < 2 || anomalies.isFull("lost-update")) continue;
    const [one, two] = [followers[0]!, followers[1]!];
    const source =
      writer === transactions.length
        ? "its initial value"
        : `the value that ${getName(writer)} wrote`;
    const proof = `${getName(one)} and ${getName(two)} both read ${keys[key]}, found ${source}, and overwrote it.`;
    anomalies.addDirect("lost-update", "snapshot-isolation", [one, two], proof);
  }
}

function groupWritersByKey({ keys, writes, transactions }: RegisterIndex): number[][] {
  const writers = keys.map((): number[] => []);
  transactions.forEach((_, writer) => {
    for (let row = writes.start[writer]!; row < writes.start[writer + 1]!; row += 1) {
      writers[writes.key[row]!]!.push(writer);
    }
  });
  return writers;
}
