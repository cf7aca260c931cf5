/**
 * Detects reads that miss a completed write, by watching the requests that API calls send to the
 * Region. It reports only what is certain: an item is skipped while its value is in doubt.
 */

import { matchesSortCondition } from "../../properties/history-analysis/sort-order.ts";
import type { Page, PartDone, Response, SortKey } from "../../sim/parts/requests/operation.ts";
import { projectIndexEntry } from "../../sim/systems/dynamodb/index-propagation/entries.ts";
import type { IndexSpec } from "../../sim/systems/dynamodb/tables.ts";
import type { CallRecord } from "../calls/call-record.ts";
import type { Account } from "../operations/account.ts";
import { parseStoredItem } from "../operations/items/document-text.ts";
import type { Region } from "../operations/region.ts";
import type { RegionRequest } from "../operations/region-request.ts";
import { toTableSpec } from "../operations/tables/spec.ts";
import type { Table } from "../operations/tables/table.ts";
import { formatCallLabel } from "./describe-call.ts";

type CallId = Pick<CallRecord, "process" | "call">;
type ReadRequest = Extract<RegionRequest, { readonly kind: "get" | "query" | "scan" }>;
type PageRequest = Exclude<ReadRequest, { readonly kind: "get" }>;

interface ItemAddress {
  readonly table?: string;
  readonly key: string;
  readonly sort?: SortKey | undefined;
}

interface WrittenItem extends ItemAddress {
  /** The number of writes that are in flight or whose outcome is unknown. */
  unresolvedWrites: number;
  /** The value of `completedWriteCount` when a write last completed. */
  writeCountAtChange: number;
  latest?: { readonly value: PartDone["value"]; readonly version: number; readonly by: CallId };
}

/** A query or scan is compared with this many recently written items, which bounds its cost. */
const maxRecentItems = 100;

const toItemId = ({ key, sort }: ItemAddress): string => JSON.stringify([key, sort]);

export class StaleReadDetector {
  private readonly account: Account;
  /** Indexed by table ID, so that a recreated table starts empty. */
  private readonly tables = new Map<
    string,
    { readonly items: Map<string, WrittenItem>; readonly recent: Set<WrittenItem> }
  >();
  /** A logical clock that orders reads after writes. */
  private completedWriteCount = 0;

  constructor(account: Account) {
    this.account = account;
  }

  /** Returns the Region for one call. If the call reads stale data, a note is added to it. */
  watch(
    region: Region<RegionRequest>,
    by: CallId & { readonly notes: string[]; missedWrite?: string },
  ): Region<RegionRequest> {
    let isNoted = false;
    const read = async (request: ReadRequest): Promise<Response> => {
      const writeCountAtSend = this.completedWriteCount;
      const response = await region.send(request);
      const missed = isNoted
        ? undefined
        : this.findMissed(request, response, writeCountAtSend, region.now());
      if (missed !== undefined) {
        const kind = "index" in request && request.index ? "the index was behind" : "stale read";
        const label = formatCallLabel(missed);
        by.missedWrite ??= label;
        by.notes.push(`${kind}: it missed the write of ${label}`);
        isNoted = true;
      }
      return response;
    };
    const send = (request: RegionRequest): Promise<Response> => {
      if (request.kind === "transact-get") return region.send(request);
      if (request.kind === "change-document" || request.kind === "transact-write")
        return this.trackWrite(request, region.send(request), by);
      return request.consistency === "strong" ? region.send(request) : read(request);
    };
    return { ...region, send };
  }

  private async trackWrite(
    request: Extract<RegionRequest, { readonly kind: "change-document" | "transact-write" }>,
    sent: Promise<Response>,
    by: CallId,
  ): Promise<Response> {
    const actions = request.kind === "transact-write" ? request.actions : [request];
    const items = actions.map((action) =>
      action.change.write.kind === "check" ? undefined : this.beginWrite(action),
    );
    const response = await sent;
    if (response.kind === "failed") return response;
    this.completedWriteCount += 1;
    for (const [index, item] of items.entries()) {
      if (item === undefined) continue;
      item.writeCountAtChange = this.completedWriteCount;
      if (response.kind === "done" && !response.replayed) {
        const { value, version } = response.parts?.[index] ?? response;
        // Without a version, the order of the writes is unknown, so the item stays in doubt.
        if (!version && (value !== undefined || item.latest?.value !== undefined)) continue;
        if (version && version >= (item.latest?.version ?? 0)) item.latest = { value, version, by };
      }
      item.unresolvedWrites -= 1;
    }
    return response;
  }

  private beginWrite(address: ItemAddress): WrittenItem | undefined {
    const id = this.account.tables.get(address.table ?? "")?.id;
    if (id === undefined) return undefined;
    const written = this.tables.get(id) ?? { items: new Map(), recent: new Set() };
    this.tables.set(id, written);
    const { items, recent } = written;
    const { key, sort } = address;
    const item = items.get(toItemId(address)) ?? {
      key,
      sort,
      unresolvedWrites: 0,
      writeCountAtChange: 0,
    };
    items.set(toItemId(address), item);
    item.unresolvedWrites += 1;
    recent.delete(item);
    recent.add(item);
    if (recent.size > maxRecentItems) recent.delete(recent.values().next().value!);
    return item;
  }

  private findMissed(
    request: ReadRequest,
    response: Response,
    writeCountAtSend: number,
    now: number,
  ): CallId | undefined {
    const table = this.account.tables.get(request.table ?? "");
    const written = table && this.tables.get(table.id);
    if (response.kind !== "done" || table === undefined || written === undefined) return undefined;
    const isKnown = (item: WrittenItem | undefined): item is Required<WrittenItem> =>
      item?.latest !== undefined &&
      item.unresolvedWrites === 0 &&
      item.writeCountAtChange <= writeCountAtSend;
    if (request.kind === "get") {
      const item = written.items.get(toItemId(request));
      if (!isKnown(item) || response.value === item.latest.value) return undefined;
      return response.value === undefined && hasExpired(table, item, now)
        ? undefined
        : item.latest.by;
    }
    const index = toTableSpec(table).indexes?.find(({ name }) => name === request.index);
    if (response.page === undefined || (request.index !== undefined && index === undefined))
      return undefined;
    const isStaleInPage = createStalenessCheck(request, response.page, table, index, now);
    return [...written.recent].filter(isKnown).findLast(isStaleInPage)?.latest.by;
  }
}

/** TTL deletes items without a call, so a missing item is not proof of a stale read. */
function hasExpired({ expiry }: Table, { latest }: WrittenItem, now: number): boolean {
  const value = expiry && parseStoredItem(latest?.value)?.[expiry.attribute];
  return value !== undefined && "N" in value && Number(value.N) * 1000 <= now;
}

/** Returns a predicate that is true if the page has an item's old value or wrongly omits it. */
function createStalenessCheck(
  request: PageRequest,
  page: Page,
  table: Table,
  index: IndexSpec | undefined,
  now: number,
): (item: Required<WrittenItem>) => boolean {
  const isComplete =
    request.startAfter === undefined &&
    page.last === undefined &&
    (request.kind === "query" || request.segment === undefined);
  const valuesByItem = new Map<string, unknown[]>();
  for (const entry of page.items) {
    const id = toItemId(entry.of ?? entry);
    valuesByItem.set(id, [...(valuesByItem.get(id) ?? []), entry.value]);
  }
  return (item) => {
    const { value } = item.latest;
    const entry =
      index === undefined
        ? { partition: item.key, sort: item.sort, value }
        : projectIndexEntry(index, "", { value, bytes: 0 });
    const isSelected =
      entry !== undefined &&
      (request.kind === "scan" ||
        ((entry.partition ?? item.key) === request.key &&
          matchesSortCondition(request.wanted, entry.sort)));
    const expected = isSelected ? (request.fetches ? value : entry.value) : undefined;
    const values = valuesByItem.get(toItemId(item));
    if (values !== undefined) return values.some((each) => each !== expected);
    return expected !== undefined && isComplete && !hasExpired(table, item, now);
  };
}
