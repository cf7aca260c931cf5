/**
 * Finds the queries, scans and read transactions that missed a write acknowledged before they
 * began: they returned an outdated or deleted item, or omitted one. All pages count as one query.
 */

import { getEnd, getStart, toTime } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { type History, isPaged, isWrite } from "../../../sim/client/history.ts";
import { trackCalls } from "../../../sim/kernel/activity.ts";
import { appendTo, groupBy } from "../../../sim/parts/collections/group-by.ts";
import { type ItemKey, itemName, toItemKey } from "../../../sim/parts/requests/item-key.ts";
import type { PageItem, SortKey } from "../../../sim/parts/requests/operation.ts";
import type { IndexDefinition, IndexEntry } from "../../contracts/index-definition.ts";
import type { QueryFacts } from "../../results/case-facts.ts";
import type { StaleRequest } from "../../results/incident.ts";
import { getRegionlessItemName } from "../global-item-name.ts";
import { hasObservedWrite } from "../observed-writes.ts";
import { getEffectDeadline, getOperationItem } from "../possible-writes.ts";
import { getReadType, type ReadType } from "../read-results.ts";
import { splitTransactions } from "../single-item-operations.ts";
import { compareSortKeys } from "../sort-order.ts";
import { buildCandidateTree, type CandidateTree, listCandidates } from "./candidate-tree.ts";
import { getLogPosition, type ItemState, type ItemStates, mayHold } from "./item-states.ts";
import { indexReadBackWrites } from "./read-back-writes.ts";
import { indexWrittenItems, type WrittenItems } from "./written-items.ts";

export interface CheckedQueries {
  readonly facts: readonly QueryFacts[];
  readonly stale: readonly StaleRequest[];
  readonly missing: readonly MissingItems[];
  /** The pages of keys-only indexes, with the newest version that each entry stands for. */
  readonly revisedPages: ReadonlyMap<Operation, Operation>;
}

export function checkQueries(
  history: History,
  indexes: readonly IndexDefinition[],
): CheckedQueries {
  const queries = groupBy(history.operations, (each) =>
    (isPaged(each) || each.kind === "transact-get") && each.outcome === "ok"
      ? (each.range?.pageOf ?? each.retryOf ?? each.request)
      : undefined,
  );
  const missing: MissingItems[] = [];
  const stale: StaleRequest[] = [];
  const revisedPages = new Map<Operation, Operation>();
  if (queries.size === 0) return { facts: [], stale, missing, revisedPages };
  const items = indexWrittenItems(history);
  const findTestedWrite = indexReadBackWrites(history.operations);
  const views = new Map<string, View>();
  const findIndex = ({ item, range }: Operation) =>
    indexes.find(({ table, name }) => name === range?.index && table === item?.table);
  const checkPages = (pages: readonly Operation[]): Findings => {
    const { item, range, kind } = pages[0]!;
    const index = findIndex(pages[0]!);
    const name = `${kind} ${item?.table} ${range!.index}`;
    const view = views.get(name) ?? new View(items, pages[0]!, index);
    views.set(name, view);
    if (index?.isKeysOnly) for (const page of pages) revisedPages.set(page, view.revise(page));
    const all = view.check(pages);
    const { omitted } = all;
    const type = getReadType(pages[0]!);
    if (type && omitted?.count) {
      const { count, own, ages = [] } = omitted;
      missing.push({ request: pages[0]!.request, type, count, own, ages });
    }
    const write = isStale(all) ? findTestedWrite(pages[0]!) : undefined;
    if (write === undefined) return all;
    const written = splitTransactions([write])
      .filter(isWrite)
      .map((each) => items.getStates(getRegionlessItemName(each)));
    const own = view.check(
      pages,
      (states, seen) => written.includes(states) && seen.until <= getEnd(write),
    );
    return isStale(own) ? own : { ...own, missed: all.missed, isIncidental: true };
  };
  const bySource = groupBy([...queries.values()], ([first]) => getSource(first!));
  const facts = [...bySource].map(([source, group]): QueryFacts => {
    const found = group.map(
      trackCalls("finding stale queries", group, (pages) =>
        source === "transaction" ? checkTransaction(pages[0]!, items) : checkPages(pages),
      ),
    );
    for (const [index, findings] of found.entries()) {
      const { request, invoked: from, completed: until = from } = group[index]![0]!;
      const { missed, isIncidental } = findings;
      if (isStale(findings) || isIncidental)
        stale.push({
          ...{ request, from, until, source, missed: missed?.request },
          ...(isIncidental && { isIncidental }),
        });
    }
    const count = (test: (each: Findings) => unknown): number => found.filter(test).length;
    return {
      source,
      total: found.length,
      stale: count(isStale),
      outdated: count(({ isOutdated }) => isOutdated),
      incomplete: count(({ omitted }) => omitted?.count),
      withoutOwnWrite: count(({ omitted }) => omitted?.own),
      unchecked: count(({ omitted }) => omitted === undefined),
      ...(group.every(([first]) => findIndex(first!)?.isLocal) && { isLocal: true }),
      ...(!found.some(isStale) &&
        !hasObservedWrite(history.operations, group.flat()) && { lacksEvidence: true }),
    };
  });
  return { facts, stale, missing, revisedPages };
}

interface Findings {
  readonly isOutdated: boolean;
  /** Undefined if the items that belong in the result are unknown. */
  readonly omitted:
    | { count: number; own: number; write?: Operation | undefined; ages?: number[] }
    | undefined;
  readonly missed: Operation | undefined;
  readonly isIncidental?: true;
}

const isStale = ({ isOutdated, omitted }: Findings): boolean => isOutdated || !!omitted?.count;

/** Decides whether it counts that a read saw this outdated state of an item. */
type MissFilter = (states: ItemStates, seen: ItemState) => boolean;

const getSource = ({ range }: Operation): QueryFacts["source"] =>
  range === undefined ? "transaction" : range.index === undefined ? "table" : "index";

function checkTransaction(read: Operation, items: WrittenItems): Findings {
  const seen = read.parts!.map((part) =>
    items.getStates(getRegionlessItemName(part)).findOutdatedByValue(read, [part.result]),
  );
  const stale = read.parts!.filter((_, index) => seen[index]);
  const absent = stale.filter(({ result }) => result === undefined);
  const own = absent.filter((part) =>
    items
      .getStates(getRegionlessItemName(part))
      .hasOwnWrite(read, (state) => mayHold(state, undefined)),
  );
  return {
    missed: seen.find(Boolean)?.replacedBy,
    isOutdated: stale.length > absent.length,
    omitted: { count: absent.length, own: own.length },
  };
}

const nameItem = (item: ItemKey): string => getRegionlessItemName({ key: itemName(item), item });

/** An item that had this sort key under some partition key, at most from `from` to `until`. */
interface Candidate {
  readonly states: ItemStates;
  readonly sort: SortKey | undefined;
  readonly from: number;
  until: number;
}

/** What the queries, or the scans, of one table or index should return. */
class View {
  private readonly items: WrittenItems;
  private readonly table: string | undefined;
  private readonly index: IndexDefinition | undefined;
  private readonly entries = new Map<ItemState, IndexEntry>();
  /** By partition key, in sort key order. A scan has the partition key "". */
  private readonly candidates = new Map<string, CandidateTree<Candidate>>();

  constructor(items: WrittenItems, { item, kind, range }: Operation, index?: IndexDefinition) {
    this.items = items;
    this.table = item?.table;
    this.index = index;
    const byKey = new Map<string, Candidate[]>();
    for (const [name, writes] of items.writes) {
      const { key, sort } = getOperationItem(writes[0]!);
      if (nameItem(toItemKey({ table: this.table, key, sort })) !== name) continue;
      const states = items.getStates(name);
      const byEntry = new Map<string, Candidate>();
      for (const state of states.all) {
        if (mayHold(state, undefined)) continue;
        const entry = range!.index === undefined ? { key, sort } : index?.findEntry(state.write!);
        if (entry === undefined) continue;
        this.entries.set(state, entry);
        const id = `${entry.key}\n${entry.sort}`;
        const candidate = byEntry.get(id) ?? { states, sort: entry.sort, from: state.at, until: 0 };
        if (!byEntry.has(id)) appendTo(byKey, kind === "scan" ? "" : entry.key, candidate);
        byEntry.set(id, candidate);
        candidate.until = Math.max(candidate.until, state.until);
      }
    }
    for (const [key, list] of byKey) {
      list.sort((one, other) => compareSortKeys(one.sort, other.sort));
      this.candidates.set(key, buildCandidateTree(list));
    }
  }

  check(pages: readonly Operation[], counts: MissFilter = () => true): Findings {
    const omitted = this.findOmitted(pages, counts);
    const missed = this.findMissedWrite(pages, counts);
    return { isOutdated: missed !== undefined, omitted, missed: missed ?? omitted?.write };
  }

  /** Returns the write that had replaced the first outdated item. */
  private findMissedWrite(pages: readonly Operation[], counts: MissFilter): Operation | undefined {
    for (const read of pages)
      for (const item of read.page!.items) {
        const states = this.getStates(item);
        const seen = states.findOutdated(read, (state) => this.mayShow(state, item));
        if (seen !== undefined && counts(states, seen)) return seen.replacedBy;
      }
    return undefined;
  }

  /** A write that leaves an entry unchanged is not sent to the index, so the entry keeps its version. */
  revise(read: Operation): Operation {
    const items = read.page!.items.map((item) => {
      const states = this.getStates(item);
      const shows = (state: ItemState): boolean => this.mayShow(state, item);
      const outdated = states.findOutdated(read, shows);
      const versions = (outdated ? [outdated] : states.listCurrent(read).filter(shows))
        .filter(
          ({ write }) =>
            write!.item?.table === this.table && getEffectDeadline(write!) < getStart(read),
        )
        .map(getLogPosition);
      return { ...item, version: Math.max(item.version ?? 0, ...versions) };
    });
    return { ...read, page: { ...read.page!, items } };
  }

  private findOmitted(pages: readonly Operation[], counts: MissFilter): Findings["omitted"] {
    const [first, last] = [pages[0]!, pages.at(-1)!];
    const { filter, invoked, invokedTick } = first;
    const span = {
      invoked,
      invokedTick,
      completed: last.completed,
      completedTick: last.completedTick,
    };
    const start = getStart(first);
    const { index, isPart, startAfter, wanted = { kind: "all" } } = first.range!;
    const isPredictable = !isPart || (filter !== undefined && this.index?.isKeysOnly !== true);
    if (!isPredictable || startAfter !== undefined || (index && !this.index)) return undefined;
    const isScan = first.kind === "scan";
    const { key } = getOperationItem(first);
    const returned = pages.flatMap(({ page }) => page!.items);
    // Items with equal sort keys, and those of a scan, have no defined order. If pages remain,
    // such items may be on them.
    const isReached = (sort: SortKey | undefined): boolean =>
      last.page!.last === undefined ||
      (!isScan &&
        returned.length > 0 &&
        (first.range!.backwards ? -1 : 1) * compareSortKeys(sort, returned.at(-1)!.sort) < 0);
    const seen = new Set(returned.map((item) => this.getStates(item)));
    const candidates = listCandidates(
      this.candidates.get(key),
      start,
      wanted,
      first.range!.backwards,
    );
    const omitted: Findings["omitted"] = { count: 0, own: 0 };
    for (const { states, sort } of candidates) {
      if (!isReached(sort)) break;
      if (seen.has(states)) continue;
      let place: IndexEntry | undefined;
      const isOutside = (state: ItemState): boolean => {
        const entry = this.entries.get(state);
        if (entry === undefined || (!isScan && entry.key !== key)) return true;
        if (filter && state.write!.attributes?.[filter.attribute] !== filter.equals) return true;
        // An item that moves during the query can pass its cursor.
        place ??= entry;
        return entry.sort !== sort || entry.key !== place.key;
      };
      if (states.listCurrent(span).some(isOutside)) continue;
      seen.add(states);
      const outdated = states.findOutdated(first, isOutside);
      if (outdated && !counts(states, outdated)) continue;
      omitted.count += 1;
      omitted.write ??= outdated?.replacedBy;
      omitted.ages ??= [];
      if (outdated) omitted.ages.push(invoked - toTime(outdated.until));
      if (states.hasOwnWrite(first, isOutside)) omitted.own += 1;
    }
    return omitted;
  }

  private getStates(item: PageItem): ItemStates {
    const { key, sort } = item.of ?? item;
    return this.items.getStates(nameItem(toItemKey({ table: this.table, key, sort })));
  }

  private mayShow(state: ItemState, { key, sort, value }: PageItem): boolean {
    const entry = this.entries.get(state);
    const isKeysOnly = this.index?.isKeysOnly === true;
    if (!isKeysOnly && !mayHold(state, value)) return false;
    // An update keeps the attributes that it does not set, so its entry may be unknown.
    if (entry === undefined) return !isKeysOnly || state.write?.kind === "update";
    return entry.key === key && entry.sort === sort;
  }
}

/** The items that a read should have returned and did not. They have no version to compare. */
export interface MissingItems {
  /** For a query or scan, its first page. */
  readonly request?: number;
  readonly type: ReadType;
  readonly count: number;
  /** Those that the read's own client had written. */
  readonly own: number;
  /** For a query or scan, how long before it each missing write was acknowledged, in µs. */
  readonly ages?: readonly number[];
}
