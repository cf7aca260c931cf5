/** Finds the write outage that a run cannot rule out, because its writes were too rare to measure it. */

import type { History } from "../../sim/client/history.ts";
import {
  findOutages,
  isOnMinoritySide,
  listWriteRequests,
  minOutage,
  type Outage,
  type Outages,
} from "../../sim/client/outage.ts";
import { isServed } from "../../sim/client/request-classes.ts";
import type { SimTime } from "../../sim/kernel/time.ts";

export const findReadOutages = (history: History, from: SimTime, until: SimTime) =>
  history.scopes?.faults?.length ? findOutages(history, from, until, "read") : undefined;

/** Returns the longest time in µs without a served write while reads were unavailable or a write hung. */
export function measurePossibleOutage(
  history: History,
  { longestHang }: Outages,
  reads: Outages | undefined,
  isWholeTable = false,
): number {
  if (reads === undefined) return longestHang;
  const lengths = [longestHang, findLongestGap(history, reads.table)];
  if (!isWholeTable) {
    for (const [name, outage] of reads.partitions)
      lengths.push(findLongestGap(history, outage, name));
    // The writes that another side serves say nothing about this one.
    for (const { length } of reads.equalSides) if (length >= minOutage) lengths.push(length);
  }
  return Math.max(...lengths);
}

function findLongestGap(history: History, { from, until, length }: Outage, partition?: string) {
  if (length < minOutage) return 0;
  const { scopes = {} } = history;
  const times = listWriteRequests(history)
    .filter((write) => isServed(write) && write.completed! > from && write.completed! < until)
    .filter((write) => !scopes.rolledBack?.has(write.request) && !isOnMinoritySide(scopes, write))
    .filter((write) => partition === undefined || scopes.findPartition?.(write) === partition)
    .map(({ completed }) => completed!)
    .sort((one, other) => one - other);
  return [...times, until].reduce(
    (max, time, at) => Math.max(max, time - (times[at - 1] ?? from)),
    0,
  );
}
