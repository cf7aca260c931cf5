/** Finds the write outage that a run cannot rule out, because its writes were too rare to measure it. */

import type { History, Operation } from "../../sim/client/history.ts";
import {
  findOutages,
  isOnMinoritySide,
  listWriteRequests,
  minOutage,
  type Outage,
  type Outages,
} from "../../sim/client/outage.ts";
import { classifyFailure, isServed, mayWrite } from "../../sim/client/request-classes.ts";
import type { SimTime } from "../../sim/kernel/time.ts";

/** In µs. Groups of requests sample an outage at different times, so small differences are chance. */
export const minExcess = 1_000_000;

/** True if the first time exceeds the second by more than sampling explains. */
export const isClearlyLonger = (one: number, other: number): boolean =>
  one - other >= Math.max(minExcess, other / 10);

/**
 * True if the outage may have been clearly longer than measured, because no write was admitted for
 * a while before or after it, or because reads show an outage of `possible` µs.
 */
export function isUndersampled(
  { scopes: { faults = [], loadEnds } = {} }: History,
  attempts: readonly Operation[],
  { from, until }: { readonly from: number; readonly until: number },
  possible = 0,
): boolean {
  const starts = faults.map((fault) => fault.from).filter((start) => start < until);
  if (starts.length === 0) return false;
  let earliest = Math.max(Math.min(from, ...starts), ...starts.filter((start) => start <= from));
  let latest: number = loadEnds ?? until;
  const isWriteOutage = attempts.some(mayWrite);
  for (const attempt of attempts) {
    const cause = classifyFailure(attempt)?.cause;
    // Such an attempt gets the same response whether or not the replicas are available.
    if (cause === "throttled" || cause === "rejected") continue;
    const { invoked, completed = until } = attempt;
    // A leader without a quorum still serves the read of a read-modify-write during its lease.
    if (isWriteOutage && !mayWrite(attempt) && !cause && completed - invoked < minOutage) continue;
    if (invoked < from) earliest = Math.max(earliest, Math.min(completed, from));
    if (invoked >= until || (completed >= until && isServed(attempt)))
      latest = Math.min(latest, Math.max(invoked, until));
  }
  return isClearlyLonger(Math.max(latest - earliest, possible), until - from);
}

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
