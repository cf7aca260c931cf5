/**
 * After a rollback or a split brain, a log position no longer tells which write is newer: the new
 * leader reuses the positions of the lost writes, and the old one may still accept more. This file
 * renumbers the versions of such items, so that analyses of staleness can keep comparing numbers.
 */

import { getEnd, getStart } from "../../sim/client/event-order.ts";
import {
  type History,
  isWrite,
  type Operation,
  type PartOperation,
} from "../../sim/client/history.ts";
import { EarliestFirst } from "../../sim/parts/collections/earliest-first.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { itemName, toItemKey } from "../../sim/parts/requests/item-key.ts";
import type { PageItem } from "../../sim/parts/requests/operation.ts";
import { defineView, groupByItem } from "./history-index.ts";
import { toPlain } from "./history-rewrite.ts";
import { mayProduce } from "./possible-writes.ts";
import { splitTransactions } from "./single-item-operations.ts";

type Access = Operation | PartOperation;
type ItemValue = Operation["result"];
type Renumber = (position: number, value: ItemValue) => number;

/** A position and a value together identify a write, even if the position was used twice. */
interface Version {
  readonly position: number;
  readonly value: ItemValue;
  /** The write took effect between these two instants. */
  readonly from: number;
  readonly until: number;
}

/**
 * Gives a write a higher version than every write of its item that was acknowledged or read before
 * it began. Overlapping writes keep the order of their positions. Returns the same history if its
 * positions already agree with real time.
 */
export function renumberReusedPositions(history: History): History {
  const { operations } = history;
  const suspects = findSuspectItems(operations);
  if (suspects.size === 0) return history;
  const accesses = splitTransactions(operations).filter(
    (each) => suspects.has(each.key) && (each.kind === "get" || isWrite(each)),
  );
  const items = new Map<string, Renumber>();
  for (const [key, ofItem] of groupByItem(accesses)) {
    const renumber = createNumbering(listVersions(ofItem));
    if (renumber) items.set(key, renumber);
  }
  if (items.size === 0) return history;
  return { ...history, operations: operations.map((each) => rewriteOperation(each, items)) };
}

const getPosition = ({ version, position }: Access): number => version || position || 0;

const getValue = ({ kind, argument, result }: Access): ItemValue =>
  kind === "put" ? argument : kind === "delete" ? undefined : result;

/** Finds the items with a write whose position is not above all that clients had already seen. */
const findSuspectItems = defineView((operations): ReadonlySet<string> => {
  const suspects = new Set<string>();
  const items = new Map<string, { seen: number; pending: EarliestFirst<number> }>();
  for (const operation of operations) {
    for (const access of operation.parts ?? [operation]) {
      const position = access.version || access.position;
      if (!position) continue;
      let item = items.get(access.key);
      if (item === undefined)
        items.set(access.key, (item = { seen: 0, pending: new EarliestFirst() }));
      const { pending } = item;
      while (pending.time !== undefined && pending.time < getStart(operation))
        item.seen = Math.max(item.seen, pending.take());
      if (position > item.seen) {
        if (operation.outcome === "ok") pending.put(getEnd(operation), position);
      } else if (access.kind !== "get" && isWrite(access)) suspects.add(access.key);
    }
  }
  return suspects;
});

/** Sorted by position. */
function listVersions(accesses: readonly Operation[]): Version[] {
  const writes = accesses.filter((each) => isWrite(each) && each.outcome !== "fail");
  const unplaced = writes.filter((each) => getPosition(each) === 0);
  const groups = groupBy(accesses, (each) =>
    getPosition(each) > 0 ? `${getPosition(each)} ${getValue(each)}` : undefined,
  );
  const versions = [...groups.values()].map((group): Version => {
    const value = getValue(group[0]!);
    // Only reads report the position of some unacknowledged writes, and of preloaded items.
    const writer = group.find(isWrite) ?? unplaced.find((each) => mayProduce(each, value));
    let until = Number.POSITIVE_INFINITY;
    for (const each of group) if (each.outcome === "ok") until = Math.min(until, getEnd(each));
    const from = writer ? Math.min(getStart(writer), until) : Number.NEGATIVE_INFINITY;
    return { position: getPosition(group[0]!), value, from, until };
  });
  return versions.sort(comparePositions);
}

/** Takes the versions by position, but first those that had taken effect before the next began. */
function sortByRealTime(byPosition: readonly Version[]): Iterable<Version> {
  const byDeadline = byPosition.toSorted((one, other) => Math.sign(one.until - other.until) || 0);
  const sorted = new Set<Version>();
  let next = 0;
  const add = (version: Version): void => {
    const start = next;
    while (next < byDeadline.length && byDeadline[next]!.until < version.from) next += 1;
    const earlier = byDeadline.slice(start, next).filter((each) => !sorted.has(each));
    // These can precede each other too, so they are sorted in the same way.
    if (earlier.length > 0)
      for (const each of sortByRealTime(earlier.sort(comparePositions))) sorted.add(each);
    sorted.add(version);
  };
  for (const version of byPosition) if (!sorted.has(version)) add(version);
  return sorted;
}

const comparePositions = (one: Version, other: Version): number => one.position - other.position;

/** Returns undefined if every version keeps its position. */
function createNumbering(versions: readonly Version[]): Renumber | undefined {
  const numbers = new Map<string, number>();
  let [last, isChanged] = [0, false];
  let previous: Version | undefined;
  for (const version of sortByRealTime(versions)) {
    const { position, value, from } = version;
    // A transaction can write an item twice at one position.
    const isTied = previous?.position === position && previous.until >= from;
    if (!isTied) last = Math.max(position, last + 1);
    numbers.set(`${position} ${value}`, last);
    isChanged ||= last !== position;
    previous = version;
  }
  // An index entry may lack the value. It then counts as the newest version that it can stand for.
  const findNewest = (position: number): number =>
    versions
      .filter((each) => each.position <= position)
      .reduce(
        (max, each) => Math.max(max, numbers.get(`${each.position} ${each.value}`)!),
        position,
      );
  return isChanged
    ? (position, value) => numbers.get(`${position} ${value}`) ?? findNewest(position)
    : undefined;
}

function rewriteOperation(operation: Operation, items: ReadonlyMap<string, Renumber>): Operation {
  const { key, parts, page } = operation;
  if (!parts && !page && !items.has(key)) return operation;
  const rewrite = <Each extends Access>(access: Each): Each => {
    const renumber = items.get(access.key);
    if (renumber === undefined) return access;
    const { version, position } = access;
    return {
      ...access,
      ...(version && { version: renumber(version, getValue(access)) }),
      ...(position && { position: renumber(position, getValue(access)) }),
    };
  };
  const rewriteEntry = (entry: PageItem): PageItem => {
    const { key, sort } = entry.of ?? entry;
    const renumber = items.get(itemName(toItemKey({ table: operation.item?.table, key, sort })));
    const { version, value } = entry;
    return renumber && version ? { ...entry, version: renumber(version, value) } : entry;
  };
  const plain = toPlain(operation);
  if (page) return { ...plain, page: { ...page, items: page.items.map(rewriteEntry) } };
  return parts ? { ...plain, parts: parts.map(rewrite) } : rewrite(plain);
}
