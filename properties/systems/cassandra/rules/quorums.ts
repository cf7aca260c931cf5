/** How many replicas each Cassandra consistency level requires, and when two quorums overlap. */

import type { WriteLevel } from "../../../../sim/systems/cassandra/levels.ts";

export interface ReplicaCounts {
  readonly level: WriteLevel;
  /** The replication factor of each data center. */
  readonly copies: number;
  /** Replaces `copies` with a factor for each data center. */
  readonly factors?: Readonly<Record<string, number>> | undefined;
  /** For every data center, the number of its nodes that have the write. */
  readonly seen: ReadonlyMap<string, number>;
  /** The coordinator's data center. */
  readonly local: string;
}

const sum = (counts: readonly number[]): number => counts.reduce((all, each) => all + each, 0);

/** Whether the counts satisfy the consistency level, as Cassandra's manual defines it. */
export function hasEnoughReplicas({ level, copies, factors, seen, local }: ReplicaCounts): boolean {
  const getFactor = (dataCenter: string): number => factors?.[dataCenter] ?? copies;
  const total = sum([...seen.keys()].map(getFactor));
  const all = sum([...seen.values()]);
  const localCount = seen.get(local) ?? 0;
  const isMajority = (count: number, total: number): boolean => 2 * count > total;
  switch (level) {
    // A hint is sufficient, so no replica needs a copy.
    case "ANY":
      return true;
    case "ONE":
      return all >= 1;
    case "TWO":
      return all >= 2;
    case "THREE":
      return all >= 3;
    case "ALL":
      return all >= total;
    case "QUORUM":
      return isMajority(all, total);
    case "LOCAL_ONE":
      return localCount >= 1;
    case "LOCAL_QUORUM":
      return isMajority(localCount, getFactor(local));
    case "EACH_QUORUM":
      return [...seen].every(([name, count]) => isMajority(count, getFactor(name)));
  }
}

/** The replicas that respond at one consistency level, in the worst case. */
export interface Quorum {
  readonly total: number;
  /** The min number of responding replicas in each data center. */
  readonly byDataCenter: readonly number[];
}

/**
 * Computes the quorum for a level. `factors` has the replication factor of each data center, and
 * `local` is the index of the coordinator's data center.
 */
export function computeQuorum(
  level: WriteLevel,
  factors: readonly number[],
  local: number,
): Quorum {
  const majority = (count: number): number => Math.floor(count / 2) + 1;
  const all = sum(factors);
  const total = {
    ANY: 0,
    ONE: 1,
    TWO: 2,
    THREE: 3,
    QUORUM: majority(all),
    ALL: all,
    LOCAL_ONE: 1,
    LOCAL_QUORUM: majority(factors[local]!),
    EACH_QUORUM: sum(factors.map(majority)),
  }[level];
  const byDataCenter = factors.map((factor, index) => {
    if (level === "EACH_QUORUM") return majority(factor);
    return level.startsWith("LOCAL") && index === local ? total : 0;
  });
  return { total, byDataCenter };
}

/** A lower bound on the number of replicas that two quorums share. */
export function countOverlap(one: Quorum, other: Quorum, factors: readonly number[]): number {
  const { length } = one.byDataCenter;
  let overlap = one.total + other.total - sum(factors);
  for (let index = 0; index < length; index += 1) {
    overlap = Math.max(
      overlap,
      one.byDataCenter[index]! + other.byDataCenter[index]! - factors[index]!,
    );
  }
  return overlap;
}
