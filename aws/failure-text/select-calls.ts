/** Chooses the calls of a long run that are most likely to explain its failure. */

import { isObject } from "../../scenarios/inputs/parsing.ts";
import type { CallRecord } from "../calls/call-record.ts";
import { accessesItems } from "../calls/call-traits.ts";
import { formatCallLabel } from "./describe-call.ts";

/**
 * Returns at most `maxCalls` calls in their original order. A number stands for that many omitted
 * calls. The last calls come first in priority, then the calls with notes and the calls related to
 * them, and then the rest from the end.
 *
 * @param maxExtraCalls how many further calls with notes or errors to add, because any of them can
 * explain a failed test of a suite
 */
export function selectCalls(
  calls: readonly CallRecord[],
  maxCalls: number,
  maxExtraCalls = 0,
): readonly (CallRecord | number)[] {
  if (calls.length <= maxCalls) return calls;
  const chosen = new Set<number>();
  for (const index of rankCalls(calls, maxCalls)) {
    if (chosen.size === maxCalls) break;
    if (index >= 0 && index < calls.length) chosen.add(index);
  }
  for (const index of listNotableCalls(calls)) {
    if (chosen.size === maxCalls + maxExtraCalls) break;
    chosen.add(index);
  }
  let next = 0;
  return [...chosen]
    .sort((one, other) => one - other)
    .flatMap((index) => {
      const omitted = index - next;
      next = index + 1;
      return omitted > 0 ? [omitted, calls[index]!] : [calls[index]!];
    });
}

/** Yields the positions of the calls with notes and of the writes that they missed, then of errors. */
function* listNotableCalls(calls: readonly CallRecord[]): Generator<number> {
  const positions = new Map<string | undefined, number>();
  for (const [index, call] of calls.entries()) {
    positions.set(formatCallLabel(call), index);
    if (call.notes.length > 0) yield* [index, positions.get(call.missedWrite) ?? index];
  }
  for (const [index, { response }] of calls.entries())
    if (response !== undefined && response.status !== 200) yield index;
}

/** Yields positions in order of relevance. They may repeat or be out of range. */
function* rankCalls(calls: readonly CallRecord[], maxCalls: number): Generator<number> {
  const last = calls.length - 1;
  yield* [last, last - 1];
  const noted = calls.flatMap(({ notes }, index) => (notes.length > 0 ? [index] : [])).reverse();
  // A polling loop can have hundreds of stale reads, which must not push out the injected faults.
  const isStale = (index: number): boolean => calls[index]!.missedWrite !== undefined;
  const anchors = [...noted.filter((index) => !isStale(index)), ...noted.filter(isStale)].slice(
    0,
    Math.ceil(maxCalls / 3),
  );
  for (const index of anchors) {
    const { process, call } = calls[index]!;
    const missed = calls[index]!.missedWrite;
    yield index;
    if (missed !== undefined) yield calls.findIndex((each) => formatCallLabel(each) === missed);
    yield calls.findIndex((each) => each.process === process && each.call === call + 1);
  }
  const related = [
    ...[...anchors, last].map((index) => listCallsOnSameItem(calls, index)),
    ...anchors.map((index) => listNextCallOfEachOperation(calls, index)),
  ];
  for (let distance = 0; distance < maxCalls; distance += 1)
    for (const positions of related) yield positions[distance] ?? -1;
  // A suite ends by deleting its tables, which explains nothing.
  for (let index = last; index >= 0; index -= 1) if (accessesItems(calls[index]!)) yield index;
  for (let index = last; index >= 0; index -= 1) yield index;
}

/** A split or a closed shard shows only in a later call, such as the next Scan or GetShardIterator. */
function listNextCallOfEachOperation(
  calls: readonly CallRecord[],
  index: number,
): readonly number[] {
  const positions = new Map<string, number>();
  for (const [position, call] of calls.entries()) {
    if (position > index && !positions.has(call.operation) && !call.operation.includes("Table"))
      positions.set(call.operation, position);
  }
  return [...positions.values()];
}

/** Returns the positions of the calls that use the same key as the given call, nearest first. */
function listCallsOnSameItem(calls: readonly CallRecord[], index: number): readonly number[] {
  const { input } = calls[index]!;
  if (!isObject(input)) return [];
  const matches = (other: unknown): boolean => {
    if (!isObject(other) || other.TableName !== input.TableName) return false;
    const [key, item] = input.Key ? [input.Key, other.Key ?? other.Item] : [other.Key, input.Item];
    if (!isObject(key) || !isObject(item)) return false;
    return Object.keys(key).every(
      (name) => JSON.stringify(key[name]) === JSON.stringify(item[name]),
    );
  };
  return calls
    .flatMap((each, position) => (matches(each.input) ? [position] : []))
    .sort((one, other) => Math.abs(one - index) - Math.abs(other - index));
}
