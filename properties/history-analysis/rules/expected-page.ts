import type { SecondaryIndex } from "../../../sim/parts/items/secondary-index.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { type ItemKey, itemName } from "../../../sim/parts/requests/item-key.ts";
import type { Attributes, Page, PageRequest } from "../../../sim/parts/requests/operation.ts";
import { matchesSortCondition } from "../sort-order.ts";

export interface VisibleItem {
  readonly item: ItemKey;
  readonly value: Value;
  readonly attributes: Attributes | undefined;
}

interface PageRules {
  readonly maxItems: number;
  /** The attribute that keys the index, for an index query. */
  readonly indexKey: string | undefined;
  /** The pagination token of an item. Tokens sort in page order. */
  tokenFor(item: ItemKey): string;
}

/** Compares a page with the items that were visible to its query or scan. Returns the difference, if any. */
export function comparePage(
  page: Page,
  request: PageRequest,
  visible: readonly VisibleItem[],
  { maxItems, indexKey, tokenFor }: PageRules,
): string | undefined {
  const { table, startAfter, limit = maxItems } = request;
  const isBackward = request.kind === "query" && request.backwards;
  const follows = (one: string, other: string): boolean => (isBackward ? one < other : one > other);
  const remaining = visible
    .filter((each) => each.item.table === table && matches(request, each, indexKey))
    .map(({ item, value }) => ({ item, value, token: tokenFor(item) }))
    .filter(({ token }) => startAfter === undefined || follows(token, startAfter))
    .sort((one, other) => (follows(one.token, other.token) ? 1 : -1));
  const expected = remaining.slice(0, Math.min(limit, maxItems));
  for (let index = 0; index < Math.max(expected.length, page.items.length); index += 1) {
    const [actual, expectedItem] = [page.items[index], expected[index]];
    const { key, sort } = actual?.of ?? actual ?? {};
    const isSameItem = key === expectedItem?.item.key && sort === expectedItem?.item.sort;
    if (isSameItem && actual?.value === expectedItem?.value) continue;
    const actualText = actual && `${key}${sort === undefined ? "" : `/${sort}`} = ${actual.value}`;
    const expectedText = expectedItem && `${itemName(expectedItem.item)} = ${expectedItem.value}`;
    return `item ${index + 1} of the page is ${actualText ?? "missing"}, expected ${expectedText ?? "no more items"}`;
  }
  const hasMore = remaining.length > expected.length;
  return hasMore && page.last !== expected.at(-1)?.token
    ? "more items match, but the pagination token does not point to the last item of the page"
    : undefined;
}

function matches(
  request: PageRequest,
  { item, attributes }: VisibleItem,
  indexKey: string | undefined,
): boolean {
  if (request.kind === "scan") return true;
  if (indexKey === undefined)
    return item.key === request.key && matchesSortCondition(request.wanted, item.sort);
  return attributes?.[indexKey] !== undefined && String(attributes[indexKey]) === request.key;
}

/** The attribute that a query compares. An index that is not declared is named after its attribute. */
export const findIndexKey = (
  { index, table }: PageRequest,
  indexes: readonly SecondaryIndex[] = [],
): string | undefined =>
  indexes.find((each) => each.name === index && each.table === table)?.key ?? index;
