import { RecentMap } from "../collections/recent-map.ts";
import type { SortKey } from "./operation.ts";

/** Identifies an item by its table, partition key and sort key. */
export interface ItemKey {
  readonly key: string;
  /** Absent if the table has no sort key. */
  readonly sort?: SortKey;
  /** Absent if the system has only one table. */
  readonly table?: string;
}

/**
 * Returns a unique name for the item: "key-1" if it has no table or sort key, and otherwise
 * "orders/customer-7" or "orders/customer-7/42" (with an empty table part if there is no table).
 * Slashes within a part are escaped as %2F, so that two items never share a name. A table's sort
 * keys are all numbers or all strings, so 42 and "42" cannot collide.
 */
export function itemName({ table, key, sort }: ItemKey): string {
  if (sort === undefined) return table === undefined ? key : internName(table, key);
  return `${escapePart(table ?? "")}/${escapePart(key)}/${escapePart(String(sort))}`;
}

/**
 * Caches the names of recently used items by key. Clients and the history all hold item names, so
 * sharing one string per item saves a lot of memory.
 */
const nameCache = new RecentMap<string, { readonly table: string; readonly name: string }>(1 << 17);

function internName(table: string, key: string): string {
  const cached = nameCache.get(key);
  if (cached?.table === table) return cached.name;
  // `join` creates a flat string, whereas a template literal would keep references to its parts.
  const name = [escapePart(table), escapePart(key)].join("/");
  nameCache.set(key, { table, name });
  return name;
}

const escapePart = (part: string): string =>
  part.includes("/") || part.includes("%")
    ? part.replaceAll("%", "%25").replaceAll("/", "%2F")
    : part;

/** Extracts the key fields, omitting any that are undefined. */
export const toItemKey = ({
  key,
  sort,
  table,
}: {
  readonly key: string;
  readonly sort?: SortKey | undefined;
  readonly table?: string | undefined;
}): ItemKey => {
  if (sort === undefined) return table === undefined ? { key } : { key, table };
  return table === undefined ? { key, sort } : { key, sort, table };
};

/**
 * Returns the bytes that a sort key adds to an item's size. Source: developer guide, item sizes;
 * facts 3.3.
 */
export function sortKeyBytes(sort: SortKey | undefined): number {
  if (sort === undefined) return 0;
  if (typeof sort === "string") return sort.length;
  return 1 + Math.ceil(String(Math.abs(sort)).length / 2);
}
