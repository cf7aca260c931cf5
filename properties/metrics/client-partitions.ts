/** The sides that clients were on in each network partition, and the writes that diverged there. */

import { isWrite, type Operation } from "../../sim/client/history.ts";
import { mergeRegionalReplicas } from "../history-analysis/history-rewrite.ts";

export interface ClientPartitions {
  readonly cuts: readonly NetworkPartition[];
  /** Maps a client's address to its place, which is a zone or a machine. */
  readonly zoneOf: ReadonlyMap<string, string>;
}

export interface NetworkPartition {
  readonly from: number;
  readonly until: number;
  /** Maps a place to its group. A place in no group can reach all groups. */
  readonly groupOf: ReadonlyMap<string, number>;
  /** The group with most storage nodes. Undefined if there is none, or if a zone is divided. */
  readonly majority: number | undefined;
}

/** Returns undefined if the place is in no group or if no group has a majority. */
export function findPartitionSide(
  { groupOf, majority }: NetworkPartition,
  place: string,
): "minority" | "majority" | undefined {
  const group = groupOf.get(place);
  if (group === undefined || majority === undefined) return undefined;
  return group === majority ? "majority" : "minority";
}

/**
 * Counts the keys for which more than one side acknowledged a write during a network partition.
 * Returns undefined if there was no partition.
 */
export function countDivergentKeys(
  attempts: readonly Operation[],
  partitions: readonly NetworkPartition[],
  placeOf: ReadonlyMap<string, string>,
): number | undefined {
  if (partitions.length === 0) return undefined;
  const writes = mergeRegionalReplicas(
    attempts.filter((each) => isWrite(each) && each.outcome === "ok"),
  );
  const divergent = new Set<string>();
  for (const { from, until, groupOf } of partitions) {
    const firstWriterGroup = new Map<string, number>();
    for (const { key, invoked, completed = until, process } of writes) {
      if (invoked < from || completed >= until) continue;
      const group = groupOf.get(placeOf.get(process) ?? "");
      if (group === undefined) continue;
      if ((firstWriterGroup.get(key) ?? group) === group) firstWriterGroup.set(key, group);
      else divergent.add(key);
    }
  }
  return divergent.size;
}
