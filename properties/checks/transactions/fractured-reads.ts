import { explainDependency, toCycleStep } from "./explanations.ts";
import type { Footprints, MissedVersion, VersionPosition } from "./footprints.ts";
import type { CycleSearch } from "./graph/cycles.ts";
import { type Digraph, wr } from "./graph/dependency-graph.ts";
import { overlaps } from "./order-edges.ts";
import type { CycleStep, Key } from "./transaction-history.ts";

/**
 * Finds reads that missed a write by a transaction that the same reader also read from. With
 * session order, it also finds reads that missed a write by an earlier transaction of the same
 * process. `part` is one component of the dependency graph, and `part.origin` maps its nodes to
 * transaction numbers.
 */
export function findFracturedReads(
  part: Digraph,
  footprints: Footprints,
  search: CycleSearch,
): MissedVersion[] {
  const found: MissedVersion[] = [];
  part.source.forEach((source, edge) => {
    if (part.kind[edge] !== wr) return;
    const writer = part.origin[source]!;
    const reader = part.origin[part.target[edge]!]!;
    const missed = findMissedWrite(reader, footprints.writes.get(writer), footprints);
    if (missed === undefined) return;
    found.push({ ...missed, reader, writer, path: [toCycleStep(part, edge, reader, search)] });
  });
  return search.sessions ? [...found, ...findMissedSessionWrites(part, footprints, search)] : found;
}

/**
 * Returns the first of `writes` that the reader missed. A read's position is the number of versions
 * written before it, so it missed every write at that position or later.
 */
export function findMissedWrite(
  reader: number,
  writes: readonly VersionPosition[] | undefined,
  footprints: Footprints,
): VersionPosition | undefined {
  const reads = footprints.reads.get(reader);
  if (reads === undefined || writes === undefined) return undefined;
  return writes.find((write) =>
    reads.some((read) => read.key === write.key && read.position <= write.position),
  );
}

interface LatestWrite extends VersionPosition {
  readonly writer: number;
}

function findMissedSessionWrites(
  part: Digraph,
  footprints: Footprints,
  search: CycleSearch,
): MissedVersion[] {
  const { transactions } = search;
  const byProcess = new Map<Key, Map<number, LatestWrite>>();
  const found: MissedVersion[] = [];
  for (const member of part.origin) {
    const transaction = transactions[member];
    if (transaction === undefined) continue;
    const newest = byProcess.get(transaction.process) ?? new Map<number, LatestWrite>();
    byProcess.set(transaction.process, newest);
    for (const read of footprints.reads.get(member) ?? []) {
      const write = newest.get(read.key);
      if (write === undefined || write.position < read.position) continue;
      if (overlaps(transactions[write.writer]!, transaction)) continue;
      const path = [createProcessStep(write.writer, member, search)];
      found.push({ ...write, reader: member, path });
    }
    if (transaction.status !== "ok") continue;
    for (const { key, position } of footprints.writes.get(member) ?? []) {
      if ((newest.get(key)?.position ?? -1) >= position) continue;
      newest.set(key, { key, position, writer: member });
    }
  }
  return found;
}

function createProcessStep(from: number, to: number, search: CycleSearch): CycleStep {
  const explanation = explainDependency(search, "process", from, to, -1, -1);
  return { from, to, kind: "process", key: undefined, because: explanation };
}
