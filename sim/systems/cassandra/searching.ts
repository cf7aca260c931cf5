/**
 * A query by a secondary index. The coordinator asks as many replicas of every range of the ring as the level wants,
 * and the last one to answer decides how long it takes.
 */

import type { PageItem, Query } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../kernel/time.ts";
import { placeOf } from "../../parts/hash-ring.ts";
import { having, matching } from "./indexed-rows.ts";
import type { CassandraEffects, Matching } from "./messages.ts";
import { allRanges, areEnough, nearestFirst, needsHere, rangeOf, replicasAt } from "./placement.ts";
import { chosenFor } from "./reading.ts";
import { bytesOf, digestOf, itemValue, type KeyedRow, merged, valueIn } from "./rows.ts";
import { buggy, type NodeState, type SearchCall } from "./state.ts";
import { sendRows } from "./streaming.ts";

export interface IndexQuery extends Query {
  readonly index: string;
}

/** False: too few replicas of some range are alive, and nobody was asked. */
export function coordinateSearch(
  state: NodeState,
  { client, request, level }: Pick<SearchCall, "client" | "request" | "level">,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const call = ++state.calls;
  const needs = needsHere(state, level);
  const asked = new Map<number, readonly Address[]>();
  const ranges = new Map<Address, number[]>();
  for (const end of allRanges(state)) {
    const nodes = chosenFor(state, needs, nearestFirst(state, replicasAt(state, end), call));
    if (!areEnough(state, needs, nodes)) return false;
    asked.set(end, nodes);
    for (const node of nodes) addTo(ranges, node, end);
  }
  const waiting = [...ranges.keys()];
  const { ring } = state;
  const begun = { ring, client, request, level, since: at, asked, waiting };
  state.searches.set(call, { ...begun, stage: "search", found: new Map() });
  const { index: column, key: value, table } = request;
  for (const [node, list] of ranges) {
    effects.mark("index-asked");
    const question = { kind: "search", call, column, value, table, ring, ranges: list } as const;
    if (node !== state.self) effects.send(node, question, 64 + 8 * list.length);
    else onMatching(state, node, matching(state, question, at), at, effects);
  }
  watchSearches(state, at, effects);
  return true;
}

function addTo<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}

export function onMatching(
  state: NodeState,
  from: Address,
  { call, rows, isOverwhelmed, isComparison }: Matching,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  // A duplicate from an earlier stage is not the response to this one.
  if (state.searches.get(call)?.stage !== (isComparison ? "compare" : "search")) return;
  const search = heardBy(state, call, from);
  if (search === undefined) return;
  if (isOverwhelmed) {
    state.searches.delete(call);
    effects.mark("tombstones-overwhelmed");
    const { request } = search.request;
    return effects.send(search.client, { kind: "rejected", request, reason: "read-failure" });
  }
  for (const { key, row } of rows) {
    const known = search.found.get(key);
    if (known === undefined) search.found.set(key, new Map([[from, row]]));
    else known.set(from, row);
  }
  if (search.waiting.length > 0) return;
  const isCompared = search.stage === "compare" || buggy(state, "index-rows-not-compared");
  const silent = isCompared ? undefined : silentOn(state, search);
  if (silent === undefined || silent.size === 0) return repair(state, call, search, at, effects);
  effects.mark("index-compared");
  search.stage = "compare";
  search.waiting = [...silent.keys()];
  for (const [node, keys] of silent) {
    const question = { kind: "compare", call, keys } as const;
    if (node !== state.self) effects.send(node, question, 16 * keys.length);
    else onMatching(state, node, having(state, question, at), at, effects);
  }
}

/** The search that waits for this node. */
function heardBy({ searches }: NodeState, call: number, from: Address): SearchCall | undefined {
  const search = searches.get(call);
  if (search === undefined || !search.waiting.includes(from)) return undefined;
  search.waiting = search.waiting.filter((node) => node !== from);
  return search;
}

/** Replicas that were asked about the range of a row and have not named it, with all such rows. */
function silentOn(
  state: NodeState,
  { found, asked, ring }: SearchCall,
): ReadonlyMap<Address, readonly string[]> {
  const silent = new Map<Address, string[]>();
  for (const [key, rows] of found) {
    const replicas = asked.get(rangeOf({ setup: state.setup, ring }, placeOf(key))) ?? [];
    if (rows.size >= replicas.length) continue;
    for (const node of replicas) if (!rows.has(node)) addTo(silent, node, key);
  }
  return silent;
}

/** As any read does: whoever lacks something of what was found gets it first. */
function repair(
  state: NodeState,
  call: number,
  search: SearchCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const lacking = new Map<Address, KeyedRow[]>();
  for (const [key, rows] of search.found) {
    if (rows.size === 1) continue;
    const row = [...rows.values()].reduce(merged);
    const digest = digestOf(row);
    for (const [node, has] of rows)
      if (digestOf(has) !== digest) addTo(lacking, node, { key, row });
  }
  if (lacking.size === 0 || state.setup.config.readRepair === "NONE") {
    return answer(state, call, search, at, effects);
  }
  effects.mark("read-repair");
  search.stage = "repair";
  search.waiting = [...lacking.keys()];
  const stream = { number: call, isTaken: false };
  for (const [node, rows] of lacking) sendRows(node, rows, stream, effects);
}

export function onSearchRepaired(
  state: NodeState,
  from: Address,
  call: number,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const search = heardBy(state, call, from);
  if (search?.waiting.length === 0) answer(state, call, search, at, effects);
}

function answer(
  state: NodeState,
  call: number,
  search: SearchCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  state.searches.delete(call);
  const { client, request } = search;
  const page = pageOf(search, at);
  const bytes = page.items.reduce((sum, item) => sum + item.bytes, 0);
  effects.send(client, { kind: "done", request: request.request, value: undefined, page }, bytes);
}

/** In the order of the ring, which is that of the keys' hashes. */
function pageOf(
  search: SearchCall,
  at: LocalTime,
): { readonly items: readonly PageItem[]; readonly last: string | undefined } {
  const rows = rowsOf(search, at);
  const { key: indexed, table, limit = rows.length, startAfter } = search.request;
  const ordered = [...rows].sort((one, other) => inRingOrder(one.key, other.key));
  const left =
    startAfter === undefined
      ? ordered
      : ordered.filter(({ key }) => inRingOrder(key, startAfter) > 0);
  const shown = left.slice(0, limit);
  const items = shown.map(({ key, row }): PageItem => {
    const of = { key: table === undefined ? key : key.slice(table.length + 1), sort: undefined };
    return { key: indexed, sort: undefined, value: itemValue(row, at)!, bytes: bytesOf(row), of };
  });
  return { items, last: left.length > shown.length ? shown.at(-1)?.key : undefined };
}

/** Merged, and without those that match no longer. */
function rowsOf({ request, found }: SearchCall, at: LocalTime): readonly KeyedRow[] {
  const rows: KeyedRow[] = [];
  for (const [key, each] of found) {
    const row = [...each.values()].reduce(merged);
    const isMatching = String(valueIn(row, request.index, at)) === request.key;
    if (isMatching && itemValue(row, at) !== undefined) rows.push({ key, row });
  }
  return rows;
}

const inRingOrder = (one: string, other: string): number =>
  placeOf(one) - placeOf(other) || (one < other ? -1 : one > other ? 1 : 0);

/** One timer for all: every search has the same time. */
function watchSearches(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const [oldest] = state.searches.values();
  if (oldest === undefined || state.isWatchingSearches) return;
  state.isWatchingSearches = true;
  const ends = after(oldest.since, state.setup.config.rangeTimeout);
  const wait = Math.max(1, ends - at) as Duration;
  effects.setTimer("search-time-out", wait, wait);
}

export function onSearchTimeOut(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  state.isWatchingSearches = false;
  for (const [call, { client, request, since }] of state.searches) {
    if (after(since, state.setup.config.rangeTimeout) > at) break;
    state.searches.delete(call);
    effects.mark("search-timed-out");
    effects.send(client, { kind: "failed", request: request.request, reason: "read-timeout" });
  }
  watchSearches(state, at, effects);
}
