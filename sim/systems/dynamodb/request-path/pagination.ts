/**
 * Runs a query or scan across partitions, one at a time, until the page is full. The items of one
 * partition key can span several partitions, because ranges are split by hash and sort key (ATC
 * '22, §3).
 *
 * The paper does not say which component does this. In this model the router combines the
 * partitions' pages and reports where the last one ended. A `PageWalk` tracks the progress: `remainingRange`
 * is the key range not yet requested, and `fetched` is the RCU spent fetching attributes that an
 * LSI does not project.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { queryUnits, readUnits } from "../../../parts/items/capacity-units.ts";
import { contains, type KeyRange } from "../../../parts/items/key-range.ts";
import { entryKey, itemKey } from "../../../parts/items/primary-key.ts";
import type { Done, Page, PageItem, PageRequest } from "../../../parts/requests/operation.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import type { Route } from "../messages/routing.ts";
import { completeRequest } from "./request-completion.ts";
import {
  getKeyJustAfter,
  getKeyJustBefore,
  getRemainingRange,
  isBackwards,
  isBoundary,
  isPageRequest,
  maxPageBytes,
} from "./requests.ts";
import { routeRequest } from "./routing.ts";
import {
  buggy,
  type PageWalk,
  type RoutedRequest,
  type RouterEffects,
  type RouterState,
  sumBytesRead,
} from "./state.ts";

export function createPageWalk(request: AnyRequest, salt?: string): PageWalk | undefined {
  if (!isPageRequest(request)) return undefined;
  const { startAfter } = request;
  return {
    remainingRange: getRemainingRange(request, salt),
    startAfter,
    items: [],
    read: 0,
    bytes: [],
    fetched: 0,
    version: 0,
  };
}

/** Returns the key that determines which partition to query next. */
export function getRoutingCursor(request: PageRequest, { from, to }: KeyRange): string {
  return isBackwards(request) && to !== undefined ? getKeyJustBefore(to) : from;
}

/** Handles one partition's page: completes the request or continues with the next partition. */
export function onPartitionPage(
  state: RouterState,
  pending: RoutedRequest,
  done: Done,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const { walk, request } = pending;
  const queriedRoute = pending.route;
  if (walk === undefined || queriedRoute === undefined || !isPageRequest(request)) return;
  // Forget the ID of this partition's request, so that a duplicate response is ignored if it
  // arrives while the next route is being looked up.
  state.steps.delete(done.request);
  const page = clipToRoute(
    request,
    done.page ?? emptyPage,
    queriedRoute,
    state.setup.config.keySalt,
  );
  const { last } = page;
  addToWalk(walk, request, page, done);
  if (last !== undefined && !isBoundary(last))
    return finishPage(state, pending, walk, last, effects);
  const rest = buggy(state, "page-without-what-lies-behind")
    ? undefined
    : computeRemainingRange(request, walk.remainingRange, queriedRoute, last);
  if (rest === undefined) return finishPage(state, pending, walk, undefined, effects);
  walk.remainingRange = rest;
  walk.startAfter = isBackwards(request) ? rest.to : getKeyJustBefore(rest.from);
  if (sumBytesRead(walk) >= maxPageBytes)
    return finishPage(state, pending, walk, walk.startAfter, effects);
  pending.cursor = getRoutingCursor(request, rest);
  // Reset the timeout and retry state for the next partition.
  pending.arrived = at;
  pending.hops = 0;
  pending.hints = 0;
  pending.rejectedRoute = undefined;
  routeRequest(state, pending, at, effects);
}

const emptyPage: Page = { items: [], last: undefined };

function addToWalk(walk: PageWalk, { consistency }: PageRequest, page: Page, done: Done): void {
  const read = getReadCounts(page);
  walk.items = [...walk.items, ...page.items];
  walk.read += read.items;
  walk.bytes = [...walk.bytes, read.bytes];
  // Add only the units charged beyond the read itself. Each partition rounds up its own reads for
  // its capacity accounting, but the client's page is rounded only once, in `finishPage`.
  const { bytes: chargedBytes } = getReadCounts(done.page ?? emptyPage);
  walk.fetched += (done.units ?? 0) - readUnits(chargedBytes, consistency);
  walk.version = Math.max(walk.version, done.version ?? 0);
}

/** Returns the items and bytes read for a page, including those that a filter removed. */
const getReadCounts = ({ items, read }: Page): NonNullable<Page["read"]> =>
  read ?? { items: items.length, bytes: sumReturnedBytes(items) };

/**
 * Restricts a page to the range that the router requested. A lagging follower may not know about a
 * split yet, and the router queries the other half next.
 */
function clipToRoute(request: PageRequest, page: Page, { range }: Route, salt?: string): Page {
  const { items, last } = page;
  const isInside = (item: PageItem): boolean => contains(range, toStoredKey(request, item, salt));
  const firstAndLastItems = [items[0], items[items.length - 1]];
  if (firstAndLastItems.every((item) => item === undefined || isInside(item))) return page;
  const isLastInside = last !== undefined && contains(range, last);
  return { ...page, items: items.filter(isInside), last: isLastInside ? last : undefined };
}

/**
 * Returns the part of the range that remains after this partition, or undefined if there is none. A
 * partition that has split may end earlier than its route says, and reports its actual end as
 * `boundary`.
 */
function computeRemainingRange(
  request: PageRequest,
  rest: KeyRange,
  { range }: Route,
  boundary: string | undefined,
): KeyRange | undefined {
  if (isBackwards(request)) {
    return range.from <= rest.from ? undefined : { from: rest.from, to: range.from };
  }
  const end = boundary === undefined ? range.to : getKeyJustAfter(boundary);
  if (end === undefined || (rest.to !== undefined && rest.to <= end)) return undefined;
  return { from: end, to: rest.to };
}

const sumReturnedBytes = (
  items: readonly PageItem[],
  maxItemBytes = Number.POSITIVE_INFINITY,
): number => items.reduce((sum, { bytes }) => sum + Math.min(bytes, maxItemBytes), 0);

/** Returns an item's B-tree key. */
function toStoredKey(
  { table }: PageRequest,
  { key, sort, of: baseKey }: PageItem,
  salt?: string,
): string {
  if (table === undefined) return key;
  if (baseKey === undefined) return itemKey(key, sort, salt);
  return entryKey({ partition: key, sort, of: itemKey(baseKey.key, baseKey.sort, salt) });
}

function finishPage(
  state: RouterState,
  pending: RoutedRequest,
  walk: PageWalk,
  last: string | undefined,
  effects: RouterEffects,
): void {
  const { items, read, bytes, fetched, version } = walk;
  const { filter, projection, consistency } = pending.request as PageRequest;
  const counts = filter && { read: { items: read, bytes: sumBytesRead(walk) } };
  const done: Done = {
    kind: "done",
    request: pending.request.request,
    value: undefined,
    version,
    units: queryUnits(bytes, consistency) + fetched,
    page: { items, last, ...counts },
  };
  completeRequest(state, pending, done, effects, sumReturnedBytes(items, projection));
}
