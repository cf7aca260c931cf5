import { appendTo } from "../../../sim/parts/collections/group-by.ts";
import type { ObservedVersions } from "./observed-versions.ts";
import type { CycleStep } from "./transaction-history.ts";

/**
 * A read or written version, identified by the key's number and the position among its versions.
 */
export interface VersionPosition {
  readonly key: number;
  readonly position: number;
}

/** The versions that each transaction read and wrote. */
export interface Footprints {
  readonly reads: ReadonlyMap<number, readonly VersionPosition[]>;
  readonly writes: ReadonlyMap<number, readonly VersionPosition[]>;
}

/**
 * Collects the versions that each transaction in `members` read and wrote. A key's `late` writers
 * wrote after all its known versions, in an unknown order, so they share the next position.
 */
export function collectFootprints(
  { keys, reads }: ObservedVersions,
  members: ReadonlySet<number>,
): Footprints {
  const footprints = {
    reads: new Map<number, VersionPosition[]>(),
    writes: new Map<number, VersionPosition[]>(),
  };
  const record = (
    to: Map<number, VersionPosition[]>,
    transaction: number,
    key: number,
    position: number,
  ) => {
    if (!members.has(transaction)) return;
    appendTo(to, transaction, { key, position });
  };
  keys.forEach(({ writers, late }, key) => {
    writers.forEach((writer, position) => {
      record(footprints.writes, writer, key, position);
    });
    for (const writer of late) record(footprints.writes, writer, key, writers.length);
  });
  reads.transaction.forEach((reader, read) => {
    const position = reads.position[read]!;
    // A negative position marks a read that contradicts the version order.
    if (position >= 0) record(footprints.reads, reader, reads.key[read]!, position);
  });
  return footprints;
}

/** A read that missed a version that should have been visible to it. */
export interface MissedVersion {
  readonly reader: number;
  readonly writer: number;
  readonly key: number;
  readonly position: number;
  /** The dependencies that order the writer before the reader. */
  readonly path: readonly CycleStep[];
}
