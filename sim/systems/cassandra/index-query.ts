/**
 * Secondary index queries. The coordinator contacts, for every range of the ring, as many replicas
 * as the consistency level requires, so the slowest of them determines the latency.
 *
 * A query has up to three stages. In "search", replicas return their matching rows. In "compare",
 * replicas that did not return a matched row send their version of it, which may be newer. In
 * "repair", stale replicas are updated.
 */

import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../kernel/time.ts";
import { getCachedRingPosition } from "../../parts/replication/hash-ring.ts";
import type { PageItem, Query } from "../../parts/requests/operation.ts";
import { sortReplicas } from "./dynamic-snitch.ts";
import { findMatchingRows, readRowsForComparison } from "./indexed-rows.ts";
import type { CassandraEffects, IndexMatches } from "./messages.ts";
import {
  allRanges,
  canSatisfyLevel,
  findRangeEnd,
  getReplicasAt,
  getRequiredResponses,
} from "./placement.ts";
import { selectLiveReplicas } from "./read-path.ts";
import {
  computeDigest,
  computeRowBytes,
  getColumnValue,
  itemValue,
  type KeyedRow,
  mergeRows,
} from "./rows.ts";
import { hasCassandraBug, type NodeState, type SearchCall } from "./state.ts";
import { sendRows } from "./streaming.ts";

/** The assumed sizes of the parts of a message. */
const searchHeaderBytes = 64;
const bytesPerRange = 8;
const bytesPerKey = 16;

export interface IndexQuery extends Query {
  readonly index: string;
}

/** Returns false, without contacting any replica, if some range has too few live replicas. */
export function coordinateSearch(
  state: NodeState,
  { client, request, level }: Pick<SearchCall, "client" | "request" | "level">,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const call = ++state.calls;
  const needs = getRequiredResponses(state, level);
  const replicasByRange = new Map<number, readonly Address[]>();
  const ranges = new Map<Address, number[]>();
  for (const rangeEnd of allRanges(state)) {
    const nodes = selectLiveReplicas(
      state,
      needs,
      sortReplicas(state, getReplicasAt(state, rangeEnd)),
    );
    if (!canSatisfyLevel(state, needs, nodes)) return false;
    replicasByRange.set(rangeEnd, nodes);
    for (const node of nodes) addTo(ranges, node, rangeEnd);
  }
  const waiting = [...ranges.keys()];
  const { ring } = state;
  const searchFields = {
    ring,
    client,
    request,
    level,
    since: at,
    contacted: replicasByRange,
    waiting,
  };
  state.searches.set(call, { ...searchFields, stage: "search", found: new Map() });
  const { index: column, key: value, table } = request;
  for (const [node, nodeRanges] of ranges) {
    effects.mark("index-asked");
    const message = {
      kind: "search",
      call,
      column,
      value,
      table,
      ring,
      ranges: nodeRanges,
      createdAt: state.now,
    } as const;
    if (node !== state.self)
      effects.send(node, message, searchHeaderBytes + bytesPerRange * nodeRanges.length);
    else onMatching(state, node, findMatchingRows(state, message, at), at, effects);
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
  { call, rows, isOverwhelmed, isComparison }: IndexMatches,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  // A duplicate from an earlier stage is not the response to this one.
  if (state.searches.get(call)?.stage !== (isComparison ? "compare" : "search")) return;
  const search = recordResponse(state, call, from);
  if (search === undefined) return;
  // The replica scanned too many tombstones and aborted the query.
  if (isOverwhelmed) {
    state.searches.delete(call);
    effects.mark("tombstones-overwhelmed");
    const { request } = search.request;
    return effects.send(search.client, { kind: "rejected", request, reason: "read-failure" });
  }
  for (const { key, row } of rows) {
    const versions = search.found.get(key);
    if (versions === undefined) search.found.set(key, new Map([[from, row]]));
    else versions.set(from, row);
  }
  if (search.waiting.length > 0) return;
  const isCompared =
    search.stage === "compare" || hasCassandraBug(state, "index-rows-not-compared");
  const unreported = isCompared ? undefined : findUnreportedKeys(state, search);
  if (unreported === undefined || unreported.size === 0)
    return repairStaleReplicas(state, call, search, at, effects);
  effects.mark("index-compared");
  search.stage = "compare";
  search.waiting = [...unreported.keys()];
  for (const [node, keys] of unreported) {
    const message = { kind: "compare", call, keys, createdAt: state.now } as const;
    if (node !== state.self) effects.send(node, message, bytesPerKey * keys.length);
    else onMatching(state, node, readRowsForComparison(state, message, at), at, effects);
  }
}

/**
 * Records a node's response and returns the query, or undefined if the query is not waiting for
 * that node.
 */
function recordResponse(
  { searches }: NodeState,
  call: number,
  from: Address,
): SearchCall | undefined {
  const search = searches.get(call);
  if (search === undefined || !search.waiting.includes(from)) return undefined;
  search.waiting = search.waiting.filter((node) => node !== from);
  return search;
}

/**
 * Returns, for each contacted replica, the keys in its ranges that other replicas matched but it
 * did not.
 */
function findUnreportedKeys(
  state: NodeState,
  { found, contacted: replicasByRange, ring }: SearchCall,
): ReadonlyMap<Address, readonly string[]> {
  const unreported = new Map<Address, string[]>();
  for (const [key, rows] of found) {
    const replicas =
      replicasByRange.get(findRangeEnd({ setup: state.setup, ring }, getCachedRingPosition(key))) ??
      [];
    if (rows.size >= replicas.length) continue;
    for (const node of replicas) if (!rows.has(node)) addTo(unreported, node, key);
  }
  return unreported;
}

/** Repairs stale replicas before responding, as in any other read. */
function repairStaleReplicas(
  state: NodeState,
  call: number,
  search: SearchCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const missingRowsByNode = new Map<Address, KeyedRow[]>();
  for (const [key, rows] of search.found) {
    if (new Set(rows.values()).size === 1) continue;
    const row = [...rows.values()].reduce(mergeRows);
    const digest = computeDigest(row);
    for (const [node, replicaRow] of rows)
      if (computeDigest(replicaRow) !== digest) addTo(missingRowsByNode, node, { key, row });
  }
  if (missingRowsByNode.size === 0 || state.setup.config.readRepair === "NONE") {
    return respondToClient(state, call, search, at, effects);
  }
  effects.mark("read-repair");
  search.stage = "repair";
  search.waiting = [...missingRowsByNode.keys()];
  // `isTaken` is false because the coordinator pushes the rows instead of the replica requesting
  // them.
  const stream = { number: call, isTaken: false };
  for (const [node, rows] of missingRowsByNode) sendRows(node, rows, stream, effects);
}

export function onSearchRepaired(
  state: NodeState,
  from: Address,
  call: number,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const search = recordResponse(state, call, from);
  if (search?.waiting.length === 0) respondToClient(state, call, search, at, effects);
}

function respondToClient(
  state: NodeState,
  call: number,
  search: SearchCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  state.searches.delete(call);
  const { client, request } = search;
  const page = buildPage(search, at);
  const bytes = page.items.reduce((sum, item) => sum + item.bytes, 0);
  effects.send(client, { kind: "done", request: request.request, value: undefined, page }, bytes);
}

/** Builds a result page in ring order, which is the order of the key hashes. */
function buildPage(
  search: SearchCall,
  at: LocalTime,
): { readonly items: readonly PageItem[]; readonly last: string | undefined } {
  const rows = mergeMatchingRows(search, at);
  const { key: indexedValue, table, limit = rows.length, startAfter } = search.request;
  const ordered = [...rows].sort((one, other) => inRingOrder(one.key, other.key));
  const remaining =
    startAfter === undefined
      ? ordered
      : ordered.filter(({ key }) => inRingOrder(key, startAfter) > 0);
  const pageRows = remaining.slice(0, limit);
  const items = pageRows.map(({ key, row }): PageItem => {
    // An index result carries the key of its row.
    const baseKey = {
      key: table === undefined ? key : key.slice(table.length + 1),
      sort: undefined,
    };
    return {
      key: indexedValue,
      sort: undefined,
      value: itemValue(row, at)!,
      bytes: computeRowBytes(row),
      of: baseKey,
    };
  });
  return { items, last: remaining.length > pageRows.length ? pageRows.at(-1)?.key : undefined };
}

/** Merges the replicas' rows and drops those that no longer match. */
function mergeMatchingRows({ request, found }: SearchCall, at: LocalTime): readonly KeyedRow[] {
  const rows: KeyedRow[] = [];
  for (const [key, rowsByNode] of found) {
    const row = [...rowsByNode.values()].reduce(mergeRows);
    const isMatching = String(getColumnValue(row, request.index, at)) === request.key;
    if (isMatching && itemValue(row, at) !== undefined) rows.push({ key, row });
  }
  return rows;
}

const inRingOrder = (one: string, other: string): number =>
  getCachedRingPosition(one) - getCachedRingPosition(other) ||
  (one < other ? -1 : one > other ? 1 : 0);

/** Sets one timer, for the oldest query, because all index queries have the same timeout. */
function watchSearches(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const [oldest] = state.searches.values();
  if (oldest === undefined || state.isWatchingSearches) return;
  state.isWatchingSearches = true;
  const deadline = after(oldest.since, state.setup.config.rangeTimeout);
  const wait = Math.max(1, deadline - at) as Duration;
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
