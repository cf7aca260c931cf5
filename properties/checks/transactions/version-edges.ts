import { type Dependencies, rw, wr, ww } from "./graph/dependency-graph.ts";
import type { KeyVersions, ObservedVersions } from "./observed-versions.ts";
import { unknownWriter } from "./observed-versions.ts";
import { UnorderedWriters } from "./unordered-writers.ts";

/**
 * Adds the dependencies of Adya (1999) that follow from the version order and the reads.
 *
 * For each key, `writers` lists the writer of each version in order, with a negative number if it
 * is unknown. `late` lists the transactions that wrote later versions in an unknown order. A read's
 * `position` is the number of versions written before it, and is negative if the read fits no
 * position.
 */
export function addVersionOrder(graph: Dependencies, { keys, reads }: ObservedVersions): void {
  const lateWriters = keys.map((versions, key) => {
    addOverwrites(graph, key, versions);
    const late = new UnorderedWriters(graph, key, versions.writers.length, versions.late);
    const last = versions.writers.findLast((writer) => writer >= 0);
    if (last !== undefined) late.after(last, ww);
    return late;
  });
  const { transaction, key, position } = reads;
  for (let read = 0; read < transaction.length; read += 1) {
    const reader = transaction[read]!;
    const { writers } = keys[key[read]!]!;
    const at = position[read]!;
    if (at < 0) continue;
    const observedWriter = at === 0 ? unknownWriter : writers[at - 1]!;
    if (observedWriter >= 0 && observedWriter !== reader)
      graph.add(observedWriter, reader, wr, key[read]!, at - 1);
    const next = findNextKnownWriter(writers, at);
    if (next === writers.length) lateWriters[key[read]!]!.after(reader, rw);
    else if (writers[next] !== reader) graph.add(reader, writers[next]!, rw, key[read]!, next);
  }
}

/**
 * Returns the first position at or after `at` whose writer is known, or the length if there is
 * none.
 */
export function findNextKnownWriter(writers: readonly number[], at: number): number {
  let next = at;
  while (next < writers.length && writers[next]! < 0) next += 1;
  return next;
}

function addOverwrites(graph: Dependencies, key: number, { writers }: KeyVersions): void {
  let previousWriter = unknownWriter;
  writers.forEach((writer, at) => {
    if (writer < 0) return;
    if (previousWriter >= 0 && previousWriter !== writer)
      graph.add(previousWriter, writer, ww, key, at);
    previousWriter = writer;
  });
}
