/** Standalone reads, which see committed data and never block. */

import { formatItemName } from "../../parts/items/item-name.ts";
import { readStorePage, type StoredItem } from "../../parts/items/item-store.ts";
import { sumItemBytes } from "../../parts/items/payload-bytes.ts";
import type { Get, PageRequest, Response, TransactGet } from "../../parts/requests/operation.ts";
import { trackStandaloneRead } from "./conflicts.ts";
import type { Database } from "./database.ts";
import { queryIndex } from "./indexes.ts";
import type { ServerEffects } from "./messages.ts";
import { getRowAt, type Rows } from "./rows.ts";

export type PlainRead = Get | PageRequest | TransactGet;

const maxPageItems = 100;

/** Builds a scan's response from the snapshot with this many visible commits. */
export function createScanResponse(rows: Rows, read: PageRequest, snapshot?: number): Response {
  const page = readStorePage(
    { items: collectItems(rows, snapshot), writes: 0 },
    read,
    maxPageItems,
  );
  const payloadBytes = sumItemBytes(page.items);
  return { kind: "done", request: read.request, value: undefined, page, payloadBytes };
}

export function executeRead(database: Database, read: PlainRead, effects: ServerEffects): Response {
  const { request } = read;
  const { rows } = database;
  const done = { kind: "done", request, value: undefined } as const;
  switch (read.kind) {
    case "get": {
      const key = formatItemName(read);
      trackStandaloneRead(database, request, key);
      const row = rows.get(key);
      return {
        kind: "done",
        request,
        value: row?.value,
        version: row?.position ?? 0,
        payloadBytes: row?.bytes,
      };
    }
    case "transact-get": {
      let payloadBytes = 0;
      const parts = read.items.map((item) => {
        const key = formatItemName(item);
        trackStandaloneRead(database, request, key);
        const row = rows.get(key);
        payloadBytes += row?.bytes ?? 0;
        return { value: row?.value, version: row?.position ?? 0 };
      });
      return { ...done, parts, payloadBytes };
    }
    default:
      if (read.kind === "query" && read.index !== undefined) {
        return queryIndex(database, read, maxPageItems, effects);
      }
      return createScanResponse(rows, read);
  }
}

function collectItems(rows: Rows, snapshot = Number.POSITIVE_INFINITY): Map<string, StoredItem> {
  const items = new Map<string, StoredItem>();
  for (const key of rows.keys()) {
    const row = getRowAt(rows, key, snapshot);
    if (row?.value === undefined) continue;
    const { value, bytes, position, of: rowKey } = row;
    const item = { value, bytes, version: position };
    items.set(key, rowKey === undefined ? item : { value, bytes, version: position, of: rowKey });
  }
  return items;
}
