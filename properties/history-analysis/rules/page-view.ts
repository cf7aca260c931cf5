/**
 * The items that a reader must see, in page order. It shares no index or key range with any
 * system, and its owner updates only the items that differ from the previous reader's.
 */

import { countLeading } from "../../../sim/parts/collections/binary-search.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import type { ItemKey } from "../../../sim/parts/requests/item-key.ts";
import type {
  Attributes,
  PageRequest,
  SortKey,
  SortKeyCondition,
} from "../../../sim/parts/requests/operation.ts";
import { compareSortKeys, matchesSortCondition } from "../sort-order.ts";

interface ItemVersion {
  /** Undefined if the item was deleted. */
  readonly value: Value | undefined;
  readonly of?: ItemKey | undefined;
  readonly attributes?: Attributes | undefined;
}

export interface VisibleItem {
  readonly item: ItemKey;
  readonly value: Value;
  readonly token: string;
}

interface Entry {
  readonly group: Group;
  readonly item: ItemKey;
  value: Value;
  /** Empty until the group is sorted. */
  token: string;
}

/** The items of one partition key or index key, or all items for a scan. */
interface Group {
  readonly entries: Entry[];
  isSorted: boolean;
}

/** Requests with the same name can share a view. */
export const getViewName = ({ kind, table, index }: PageRequest): string =>
  JSON.stringify([kind, table, index]);

export class PageView {
  private readonly groups = new Map<string, Group>();
  private readonly entries = new Map<string, Entry>();
  private readonly scope: Pick<PageRequest, "kind" | "table">;
  private readonly indexKey: string | undefined;
  private readonly toToken: (item: ItemKey) => string;

  /** `indexKey` is the attribute that an index query compares. Tokens must sort in page order. */
  constructor(
    scope: PageRequest,
    indexKey: string | undefined,
    toToken: (item: ItemKey) => string,
  ) {
    this.scope = scope;
    this.indexKey = indexKey;
    this.toToken = toToken;
  }

  set(name: string, version: ItemVersion | undefined): void {
    const item = version?.of ?? { key: name };
    const value = version?.value;
    const group = value === undefined ? undefined : this.findGroup(item, version?.attributes);
    const old = this.entries.get(name);
    if (old !== undefined && old.group === group) {
      old.value = value!;
      return;
    }
    if (old !== undefined) {
      const entries = this.sort(old.group);
      entries.splice(countBefore(entries, old.token), 1);
      this.entries.delete(name);
    }
    if (group === undefined) return;
    const entry = { group, item, value: value!, token: group.isSorted ? this.toToken(item) : "" };
    if (group.isSorted) group.entries.splice(countBefore(group.entries, entry.token), 0, entry);
    else group.entries.push(entry);
    this.entries.set(name, entry);
  }

  /** Lists the items that match the request and follow its pagination token. */
  *listMatches(request: PageRequest): Generator<VisibleItem> {
    const query = request.kind === "query" ? request : undefined;
    const group = this.groups.get(query?.key ?? "");
    const entries = group === undefined ? [] : this.sort(group);
    const condition = this.indexKey === undefined ? query?.wanted : undefined;
    let start = countLeading(entries, ({ item }) => compareWithCondition(item.sort, condition) < 0);
    let end = countLeading(entries, ({ item }) => compareWithCondition(item.sort, condition) <= 0);
    const { startAfter } = request;
    if (startAfter !== undefined && query?.backwards)
      end = Math.min(end, countBefore(entries, startAfter));
    else if (startAfter !== undefined)
      start = Math.max(
        start,
        countLeading(entries, ({ token }) => token <= startAfter),
      );
    while (start < end) yield entries[query?.backwards ? --end : start++]!;
  }

  private findGroup(
    { table, key }: ItemKey,
    attributes: Attributes | undefined,
  ): Group | undefined {
    const { scope, indexKey, groups } = this;
    const value =
      scope.kind === "scan" ? "" : indexKey === undefined ? key : attributes?.[indexKey];
    if (table !== scope.table || value === undefined) return undefined;
    const name = String(value);
    if (!groups.has(name)) groups.set(name, { entries: [], isSorted: false });
    return groups.get(name);
  }

  /** A group is sorted when it is first needed, because most runs query few of their keys. */
  private sort(group: Group): Entry[] {
    if (group.isSorted) return group.entries;
    group.isSorted = true;
    for (const entry of group.entries) entry.token = this.toToken(entry.item);
    return group.entries.sort((one, other) => (one.token < other.token ? -1 : 1));
  }
}

const countBefore = (entries: readonly Entry[], token: string): number =>
  countLeading(entries, (entry) => entry.token < token);

/** Returns -1, 0 or 1 if the sort key is below, within or above the keys that match. */
function compareWithCondition(
  sort: SortKey | undefined,
  condition: SortKeyCondition | undefined,
): number {
  if (condition === undefined || condition.kind === "all" || matchesSortCondition(condition, sort))
    return 0;
  if (condition.kind === "before" || condition.kind === "at-most") return 1;
  const lowest =
    "low" in condition ? condition.low : "prefix" in condition ? condition.prefix : condition.value;
  return compareSortKeys(sort, lowest) <= 0 ? -1 : 1;
}
