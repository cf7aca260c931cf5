import type { WriteLevel } from "../../../sim/systems/cassandra/levels.ts";

export interface CopiesSeen {
  readonly level: WriteLevel;
  /** Replication factor of each data centre. */
  readonly copies: number;
  /** By data centre, all of them: how many nodes there have it. */
  readonly seen: ReadonlyMap<string, number>;
  /** The coordinator's data centre. */
  readonly local: string;
}

/** Whether so many copies are what the level asks for, in the words of the manual's table. */
export function areEnough({ level, copies, seen, local }: CopiesSeen): boolean {
  const all = [...seen.values()].reduce((sum, count) => sum + count, 0);
  const here = seen.get(local) ?? 0;
  const isMostOf = (count: number, total: number): boolean => 2 * count > total;
  switch (level) {
    // A hint is enough, which is no copy.
    case "ANY":
      return true;
    case "ONE":
      return all >= 1;
    case "TWO":
      return all >= 2;
    case "THREE":
      return all >= 3;
    case "ALL":
      return all >= copies * seen.size;
    case "QUORUM":
      return isMostOf(all, copies * seen.size);
    case "LOCAL_ONE":
      return here >= 1;
    case "LOCAL_QUORUM":
      return isMostOf(here, copies);
    case "EACH_QUORUM":
      return [...seen.values()].every((count) => isMostOf(count, copies));
  }
}

/** Whether in one data centre a read of this level always meets a write of that one. */
export function doOverlap(reads: WriteLevel, writes: WriteLevel, copies: number): boolean {
  const least = (level: WriteLevel): number => {
    if (level === "ANY") return 0;
    let count = 1;
    const seen = (): CopiesSeen => ({ level, copies, seen: new Map([["", count]]), local: "" });
    while (count < copies && !areEnough(seen())) count += 1;
    return count;
  };
  return least(reads) + least(writes) > copies;
}

/** The replicas that respond at one consistency level, in the worst case. */
export interface Quorum {
  readonly total: number;
  readonly byDataCenter: readonly number[];
}

/** `local` is the index of the coordinator's data center. */
export function computeQuorum(
  level: WriteLevel,
  copies: number,
  dataCenters: number,
  local: number,
): Quorum {
  const most = (count: number): number => Math.floor(count / 2) + 1;
  const all = copies * dataCenters;
  const total = {
    ANY: 0,
    ONE: 1,
    TWO: 2,
    THREE: 3,
    QUORUM: most(all),
    ALL: all,
    LOCAL_ONE: 1,
    LOCAL_QUORUM: most(copies),
    EACH_QUORUM: most(copies) * dataCenters,
  }[level];
  const byDataCenter = Array.from({ length: dataCenters }, (_, index) => {
    if (level === "EACH_QUORUM") return most(copies);
    return level.startsWith("LOCAL") && index === local ? total : 0;
  });
  return { total, byDataCenter };
}

/** A lower bound on the number of replicas that two quorums share. */
export function countOverlap(one: Quorum, other: Quorum, copies: number): number {
  const { length } = one.byDataCenter;
  let overlap = one.total + other.total - copies * length;
  for (let index = 0; index < length; index += 1) {
    overlap = Math.max(overlap, one.byDataCenter[index]! + other.byDataCenter[index]! - copies);
  }
  return overlap;
}
