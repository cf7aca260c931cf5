/** Counts the increments that are missing from the final values of counters. */

import { getStart } from "../../sim/client/event-order.ts";
import type { History, Operation } from "../../sim/client/history.ts";
import { countBefore, countUpTo } from "../../sim/parts/collections/count-before.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { splitHistoryByItem } from "./by-item.ts";
import { classifyCounterWrites, hasCounterKey } from "./counters.ts";
import { listWrittenItems, type WrittenItem } from "./final-values.ts";
import { getEffectDeadline } from "./possible-writes.ts";
import { ItemStates } from "./staleness/item-states.ts";

interface Counter {
  readonly key: string;
  readonly firstWrite: Operation;
  readonly acknowledged: number;
  /** The number of attempts with an unknown outcome. */
  readonly unknown: number;
  /** The acknowledged increments whose loss could have been detected. */
  readonly checked: number;
  /** A lower bound, which assumes that no increment with an unknown outcome took effect. */
  readonly lost: number;
  readonly found: number;
  readonly isTooHigh: boolean;
  readonly hasPuts: boolean;
}

/**
 * Counts the acknowledged increments missing from the final reads. Returns undefined if there are
 * no counters.
 */
export function countLostIncrements(history: History): number | undefined {
  const counters = listReadCounters(history);
  return counters.length === 0 ? undefined : sumLost(counters);
}

/** Returns one write to each counter whose final value is wrong. */
export const listWrongCounters = (history: History): readonly Operation[] =>
  listReadCounters(history).flatMap((each) =>
    each.lost > 0 || each.isTooHigh ? each.firstWrite : [],
  );

/** Counts the increments that a read followed by a put overwrote. */
export function countLostUpdates(history: History): number {
  let count = 0;
  for (const item of listCounterItems(history)) {
    const counter = checkCounter(item, history);
    if (counter?.hasPuts) count += counter.lost;
  }
  return Math.max(count, listLostTransactionUpdates(history.operations).length);
}

/**
 * A lower bound: if n committed transactions read the same version of an item and then replaced it
 * with a put, n - 1 of their updates are lost.
 */
export function listLostTransactionUpdates(operations: readonly Operation[]) {
  const firstWriters = new Map<string, Operation>();
  const lost: { key: string; first: Operation; second: Operation }[] = [];
  for (const operation of operations) {
    const { kind, outcome, parts = [] } = operation;
    if (kind !== "transaction" || outcome !== "ok") continue;
    const lastReads = new Map<string, number | undefined>();
    const written = new Set<string>();
    for (const { kind: step, key, version, result } of parts) {
      if (written.has(key)) continue;
      if (step === "get") {
        // An absent item has no version of its own, and can be absent more than once.
        lastReads.set(key, result === undefined ? undefined : version);
        continue;
      }
      written.add(key);
      if (step !== "put" || lastReads.get(key) === undefined) continue;
      const id = `${lastReads.get(key)} ${key}`;
      const first = firstWriters.get(id);
      if (first) lost.push({ key, first, second: operation });
      else firstWriters.set(id, operation);
    }
  }
  return lost;
}

export const sumLost = (counters: readonly Counter[]): number =>
  counters.reduce((sum, { lost }) => sum + lost, 0);

export function listReadCounters(history: History): readonly Counter[] {
  const counters: Counter[] = [];
  for (const item of listCounterItems(history)) {
    const counter = item.finalValues.length > 0 && checkCounter(item, history);
    if (counter) counters.push(counter);
  }
  return counters;
}

function* listCounterItems(history: History): Generator<WrittenItem> {
  if (!history.operations.some((each) => each.parts !== undefined || hasCounterKey(each))) return;
  for (const part of splitHistoryByItem(history))
    for (const item of listWrittenItems(part)) if (hasCounterKey(item.writes[0]!)) yield item;
}

/** Without a final value, only the increments that produced the same value show a loss. */
function checkCounter(item: WrittenItem, { finalState }: History): Counter | undefined {
  const writes = classifyCounterWrites(item.writes.filter(({ outcome }) => outcome !== "fail"));
  const [finalValue] = item.finalValues;
  if (writes === undefined) return undefined;
  const { increments, resets, initial } = writes;
  const hasPuts = increments.some(({ kind }) => kind === "put");
  // Rows that expire leave no delete in the history.
  if (
    hasPuts &&
    increments[0]!.invoked + (finalState?.timeToLive ?? Number.POSITIVE_INFINITY) <=
      (finalState?.at ?? 0)
  )
    return undefined;
  // Only one sibling will be kept, so assume the best case: the highest.
  const found = Math.max(...(finalValue?.values ?? [0]).map((value) => Number(value ?? 0)));
  const acknowledged = increments.filter(({ outcome }) => outcome === "ok");
  let [checked, lost] = [0, 0];
  for (const [period, members] of groupByPeriod(acknowledged, resets)) {
    const duplicates = countDuplicatePuts(members);
    const due =
      finalValue && period === resets.length
        ? members.filter((each) => getEffectDeadline(each) < getStart(finalValue)).length
        : 0;
    checked += hasPuts ? members.length : due;
    const missing = (resets.length === 0 ? initial : 0) + due - Math.max(0, found);
    lost += Math.max(duplicates, finalValue ? missing : 0);
  }
  return {
    key: (finalValue ?? item.writes[0]!).key,
    firstWrite: item.writes[0]!,
    acknowledged: acknowledged.length,
    unknown: increments.length - acknowledged.length,
    checked,
    lost: Math.max(lost, countDuplicatesInLog(acknowledged, resets)),
    found,
    isTooHigh: found > initial + increments.length && resets.every(({ kind }) => kind === "delete"),
    hasPuts,
  };
}

/** Groups increments by the number of resets before them, and omits those that overlap a reset. */
function groupByPeriod(increments: readonly Operation[], resets: readonly Operation[]) {
  if (resets.length === 0) return new Map([[0, increments]]);
  const starts = resets.map(getStart);
  // A TTL delete has no response, but it precedes the writes with higher log positions.
  const isReset = new Set(resets);
  const ends = new ItemStates([...increments, ...resets]).all
    .flatMap(({ write, until }) =>
      write && isReset.has(write) ? Math.min(getEffectDeadline(write), until) : [],
    )
    .sort((one, other) => one - other);
  return groupBy(increments, (each) => {
    const period = countBefore(ends, getStart(each));
    return period === countUpTo(starts, getEffectDeadline(each)) ? period : undefined;
  });
}

/**
 * A single write order also separates the increments that overlap a reset in time. It is that of the
 * log if the log was observed, and otherwise that of the versions in the responses.
 */
function countDuplicatesInLog(increments: readonly Operation[], resets: readonly Operation[]) {
  const field = increments.every(({ position }) => position !== undefined) ? "position" : "version";
  // Only the log shows that a reset without a response had no effect.
  const applied = resets.filter(
    ({ outcome, position, client }) =>
      field === "version" || outcome === "ok" || position !== undefined || client === -1,
  );
  const writes = [...increments, ...applied];
  // A write without a response has version 0.
  const isOrdered = ({ position, version }: Operation) =>
    field === "position" ? position !== undefined : Boolean(version);
  if (writes.some((write) => !isOrdered(write) || write.key !== writes[0]!.key)) return 0;
  const positions = applied.map((reset) => reset[field]!).sort((one, other) => one - other);
  const periods = groupBy(increments, (each) => countBefore(positions, each[field]!));
  return [...periods.values()].reduce((sum, members) => sum + countDuplicatePuts(members), 0);
}

/** A put of the value that another increment produced overwrites that increment. */
function countDuplicatePuts(increments: readonly Operation[]): number {
  const values = new Set(
    increments.flatMap(({ kind, result }) => (kind === "update" ? [result] : [])),
  );
  const puts = increments.filter(({ kind }) => kind === "put");
  const added = new Set(puts.map(({ argument }) => argument).filter((value) => !values.has(value)));
  return puts.length - added.size;
}
