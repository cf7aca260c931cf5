/**
 * A single-node item store with no replication or capacity limits. It is plain data, so it can be
 * part of a role's state.
 */

import { deleteEntry, setEntry } from "../collections/key-changes.ts";
import { getIndex } from "../collections/sorted-index.ts";
import { satisfies, type Value } from "../requests/condition.ts";
import { type ItemKey, itemName, toItemKey } from "../requests/item-key.ts";
import type { Get, Page, PageRequest, Write } from "../requests/operation.ts";
import { computeKeyRange, resumeRange, takePage } from "./page-range.ts";
import { itemKey } from "./primary-key.ts";

export interface ItemStore {
  /** The items by name; see `itemName`. */
  readonly items: Map<string, StoredItem>;
  /** The number of writes executed so far. Item versions are taken from this counter. */
  writes: number;
}

export interface StoredItem {
  readonly value: Value;
  readonly bytes: number;
  /** The sequence number of the write that produced this item, starting at 1. */
  readonly version: number;
  /** The full key. Set only if the item has a sort key or a table name. */
  readonly of?: ItemKey;
}

export type ItemRequestResult =
  | {
      readonly kind: "done";
      /**
       * The item before the request, or undefined if it did not exist. `item` is the item after the
       * request.
       */
      readonly before: StoredItem | undefined;
      readonly item: StoredItem | undefined;
      /**
       * For a read, the item's version. For a write, including a delete, the version of that write.
       */
      readonly version: number;
    }
  | { readonly kind: "rejected"; readonly reason: "condition-failed" | "unsupported" };

export const emptyStore = (): ItemStore => ({ items: new Map(), writes: 0 });

/** Executes a single-item read or write against the store. */
export function applyRequest(store: ItemStore, request: Get | Write): ItemRequestResult {
  const before = store.items.get(itemName(request));
  if (request.kind === "get") {
    return { kind: "done", before, item: before, version: before?.version ?? 0 };
  }
  if (request.condition !== undefined && !satisfies(request.condition, before?.value)) {
    return { kind: "rejected", reason: "condition-failed" };
  }
  if (request.kind === "update" && typeof before?.value === "string") {
    return { kind: "rejected", reason: "unsupported" };
  }
  const version = store.writes + 1;
  store.writes = version;
  const item = computeUpdatedItem(request, before, version);
  if (item === undefined) deleteEntry(store.items, itemName(request));
  else setEntry(store.items, itemName(request), item);
  return { kind: "done", before, item, version };
}

function computeUpdatedItem(
  request: Write,
  before: StoredItem | undefined,
  version: number,
): StoredItem | undefined {
  if (request.kind === "delete") return undefined;
  const value = request.kind === "put" ? request.value : Number(before?.value ?? 0) + request.add;
  const { bytes, sort, table } = request;
  const item = { value, bytes, version };
  // An item with only a partition key is stored under that key, so it needs no separate copy of it.
  return sort === undefined && table === undefined ? item : { ...item, of: toItemKey(request) };
}

/**
 * Returns one page of a query or scan, with at most `maxItems` items. A scan is ordered by key
 * hash.
 */
export function readStorePage({ items }: ItemStore, request: PageRequest, maxItems: number): Page {
  const { table } = request;
  const index = getIndex(items, JSON.stringify([table]), ({ of }, name) =>
    of?.table === table ? [itemKey(of?.key ?? name, of?.sort)] : [],
  );
  const entries = index.scan(resumeRange(request, computeKeyRange(request)));
  const { taken, resumesAfter } = takePage(entries, request, maxItems);
  return {
    items: taken.map(({ key: name }) => {
      const { of, value, bytes } = items.get(name)!;
      return { key: of?.key ?? name, sort: of?.sort, value, bytes };
    }),
    last: resumesAfter?.position,
  };
}
