/** Standalone reads, which see committed data and never block. */

import { getIndex } from "../../parts/collections/sorted-index.ts";
import { formatItemName } from "../../parts/items/item-name.ts";
import { computeKeyRange, resumeRange, takePage } from "../../parts/items/page-range.ts";
import { sumItemBytes } from "../../parts/items/payload-bytes.ts";
import { itemKey } from "../../parts/items/primary-key.ts";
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
  const { taken, resumesAfter } = takePage(listRows(rows, read, snapshot), read, maxPageItems);
  const page = { items: taken.map(({ item }) => item), last: resumesAfter?.position };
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

function* listRows(rows: Rows, read: PageRequest, snapshot: number | undefined) {
  const { table } = read;
  // A snapshot can still see a deleted row.
  const seesOlder = snapshot !== undefined;
  const index = getIndex(rows, JSON.stringify([table, seesOlder]), (newest, name) => {
    let row = newest;
    while (seesOlder && row.value === undefined && row.older !== undefined) row = row.older;
    const { value, of } = row;
    return value !== undefined && of?.table === table ? [itemKey(of?.key ?? name, of?.sort)] : [];
  });
  for (const { position, key: name } of index.scan(resumeRange(read, computeKeyRange(read)))) {
    const row = getRowAt(rows, name, snapshot ?? Number.POSITIVE_INFINITY);
    if (row?.value === undefined) continue;
    const { value, bytes, of } = row;
    yield { position, item: { key: of?.key ?? name, sort: of?.sort, value, bytes } };
  }
}
