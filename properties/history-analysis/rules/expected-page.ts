import type { SecondaryIndex } from "../../../sim/parts/items/secondary-index.ts";
import { type ItemKey, itemName } from "../../../sim/parts/requests/item-key.ts";
import type { Page, PageRequest } from "../../../sim/parts/requests/operation.ts";
import type { PageView, VisibleItem } from "./page-view.ts";

interface PageRules {
  readonly maxItems: number;
  /** Returns false for an item that the server stores but must not return. */
  readonly isOwned?: (item: ItemKey) => boolean;
}

/** Compares a page with the items that were visible to its query or scan. Returns the difference, if any. */
export function comparePage(
  page: Page,
  request: PageRequest,
  view: PageView,
  { maxItems, isOwned = () => true }: PageRules,
): string | undefined {
  const size = Math.min(request.limit ?? maxItems, maxItems);
  const remaining: VisibleItem[] = [];
  for (const match of view.listMatches(request)) {
    if (isOwned(match.item)) remaining.push(match);
    if (remaining.length > size) break;
  }
  const expected = remaining.slice(0, size);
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

/** The attribute that a query compares. An index that is not declared is named after its attribute. */
export const findIndexKey = (
  { index, table }: PageRequest,
  indexes: readonly SecondaryIndex[] = [],
): string | undefined =>
  indexes.find((each) => each.name === index && each.table === table)?.key ?? index;
