/** An in-memory Region with no replication lag, for testing the API layer on its own. */

import type { LocalTime } from "../../sim/kernel/time.ts";
import { contains, inKeyOrder, pointAt, wholeRange } from "../../sim/parts/items/key-range.ts";
import { computeQueryBounds, entryKey, itemKey } from "../../sim/parts/items/primary-key.ts";
import { toSortRange } from "../../sim/parts/items/sort-range.ts";
import type { Lsn } from "../../sim/parts/replication/replicated-log.ts";
import type { Query, Response, Scan } from "../../sim/parts/requests/operation.ts";
import { changeDocument } from "../../sim/systems/dynamodb/documents/change.ts";
import type { Document } from "../../sim/systems/dynamodb/documents/document.ts";
import { documentSize } from "../../sim/systems/dynamodb/documents/item-size.ts";
import { encodeKeyAttributes } from "../../sim/systems/dynamodb/documents/key-text.ts";
import type { StreamImage, StreamRecord } from "../../sim/systems/dynamodb/streams/messages.ts";
import type { IndexSpec, TableSpec } from "../../sim/systems/dynamodb/tables.ts";
import { type Account, createAccount } from "./account.ts";
import { type ApiResponse, call } from "./call.ts";
import type { Region, StreamRequest, StreamResponse } from "./region.ts";
import type { RegionRequest } from "./region-request.ts";

export interface Api {
  ask(operation: string, input: object): Promise<ApiResponse>;
  readonly account: Account;
  readonly region: Region<RegionRequest>;
  /** Whether added indexes have finished backfilling. Defaults to true. */
  isBackfilled: boolean;
}

export function apiInMemory(): Api {
  const account = createAccount();
  const region: Region<RegionRequest> = {
    ...regionInMemory(),
    isBackfilled: () => api.isBackfilled,
  };
  const api: Api = {
    account,
    region,
    isBackfilled: true,
    ask: (operation, input) => call(operation, input, region, account),
  };
  return api;
}

/**
 * Creates an API with a table "orders" that is still being created. Its keys are "pk" (a string)
 * and "sk" (a number).
 */
export async function withTable(overrides: object = {}): Promise<Api> {
  const api = apiInMemory();
  const { status, body } = await api.ask("CreateTable", {
    TableName: "orders",
    AttributeDefinitions: [
      { AttributeName: "pk", AttributeType: "S" },
      { AttributeName: "sk", AttributeType: "N" },
    ],
    KeySchema: [
      { AttributeName: "pk", KeyType: "HASH" },
      { AttributeName: "sk", KeyType: "RANGE" },
    ],
    BillingMode: "PAY_PER_REQUEST",
    ...overrides,
  });
  if (status !== 200) throw new Error(JSON.stringify(body));
  return api;
}

/** The fields of responses and errors that tests inspect. */
interface Body {
  readonly __type?: string;
  readonly message?: string;
  readonly Item?: Document;
  readonly Items?: readonly Document[];
  readonly Attributes?: Document;
  readonly LastEvaluatedKey?: Document;
  readonly Streams?: readonly { readonly StreamArn: string }[];
  readonly StreamDescription?: { readonly Shards: readonly { readonly ShardId: string }[] };
  readonly ShardIterator?: string;
  readonly ConsumedCapacity?: object;
  readonly Records?: readonly { readonly eventName: string; readonly dynamodb: object }[];
}

export type Ask = (operation: string, input?: object) => Promise<Body>;

/** Creates the same table and waits until it is active. */
export async function askOrders(overrides?: object): Promise<Ask> {
  const { ask, region } = await withTable(overrides);
  await region.wait(60_000);
  return async (operation, input = {}) => {
    const { body } = await ask(operation, { TableName: "orders", ...input });
    return body;
  };
}

interface Held {
  readonly spec: TableSpec;
  readonly items: Map<string, Document>;
  readonly records: StreamRecord[];
}

function regionInMemory(): Region<RegionRequest> {
  const tables: Map<string, Held> & Tables = new Map();
  let now = 1_767_225_600_000;
  let picks = 0;
  const put = (spec: TableSpec): void => {
    const { items = new Map(), records = [] } = tables.get(spec.name) ?? {};
    tables.set(spec.name, { spec, items, records });
  };
  return {
    now: () => now,
    send: async (wanted) => answer(tables, wanted) as Response,
    readStream: async (question) => readStream(tables, question, now),
    wait: async (milliseconds) => {
      now += milliseconds;
    },
    pick: (count) => (picks += 7) % count,
    createTable: put,
    changeTable: put,
    deleteTable: (name) => void tables.delete(name),
    getTableStats: (name) => {
      const held = [...tables.get(name)!.items.values()];
      return { items: held.length, bytes: held.reduce((sum, item) => sum + documentSize(item), 0) };
    },
    listPartitionRanges: () => [wholeRange],
    isBackfilled: () => true,
    isReady: () => true,
    streamProgress: (name) => ({ version: tables.get(name)!.records.length, isCurrent: true }),
  };
}

function answer(tables: Tables, wanted: RegionRequest): object {
  if (wanted.kind === "transact-write") return transacted(tables, wanted);
  if (wanted.kind === "transact-get") {
    const parts = wanted.items.map(({ table, key, sort }) => ({
      value: textOf(tables.get(table ?? "")!.items.get(itemKey(key, sort))),
    }));
    return { kind: "done", units: 2 * parts.length, parts };
  }
  const held = tables.get(wanted.table ?? "")!;
  const { spec, items } = held;
  switch (wanted.kind) {
    case "get": {
      const found = items.get(itemKey(wanted.key, wanted.sort));
      return { kind: "done", value: textOf(found), units: 0.5 };
    }
    case "query":
    case "scan":
      return { kind: "done", value: undefined, units: 0.5, page: pageOf(spec, items, wanted) };
    case "change-document":
      return changed(held, wanted);
  }
}

type Tables = ReadonlyMap<string, Held> & { tokens?: Map<string, string> };

function transacted(
  tables: Tables,
  wanted: Extract<RegionRequest, { kind: "transact-write" }>,
): object {
  const { actions, token = "" } = wanted;
  tables.tokens ??= new Map();
  const known = token === "" ? undefined : tables.tokens.get(token);
  const text = JSON.stringify(actions);
  if (known === text) return { kind: "done", replayed: true, units: 2 };
  if (known !== undefined) return { kind: "rejected", reason: "idempotent-parameter-mismatch" };
  if (text.length > 4_194_304) return { kind: "rejected", reason: "transaction-too-large" };
  const lefts = actions.map(({ table, key, sort, change }) => {
    const found = tables.get(table)!.items.get(itemKey(key, sort));
    return { found: textOf(found), ...changeDocument(change, found) };
  });
  const codes = {
    written: "None",
    invalid: "ValidationError",
    "condition-failed": "ConditionalCheckFailed",
  };
  if (lefts.some(({ kind }) => kind !== "written")) {
    const reasons = lefts.map(({ kind }) => codes[kind]);
    return { kind: "rejected", reason: "transaction-canceled", reasons, details: lefts };
  }
  for (const action of actions) changed(tables.get(action.table)!, action);
  tables.tokens.set(token, text);
  return { kind: "done", units: 2 * actions.length };
}

function changed(
  { items, records }: Held,
  { key, sort, change }: Extract<RegionRequest, { kind: "change-document" }>,
): object {
  const place = itemKey(key, sort);
  const found = items.get(place);
  const left = changeDocument(change, found);
  if (left.kind !== "written") {
    return { ...left, kind: "rejected", reason: left.kind, found: textOf(found), units: 1 };
  }
  if (left.item === undefined) items.delete(place);
  else items.set(place, left.item);
  const [before, after] = [found, left.item].map(imageOf);
  if (before?.value !== after?.value) {
    const event = before === undefined ? "INSERT" : after === undefined ? "REMOVE" : "MODIFY";
    const sequence = (records.length + 1) as Lsn;
    const images = { ...(before && { before }), ...(after && { after }) };
    records.push({ sequence, event, key: place, ...images, bytes: 1 });
  }
  return { kind: "done", value: textOf(left.item), before: textOf(found), units: 1 };
}

function pageOf(
  { indexes = [] }: TableSpec,
  items: ReadonlyMap<string, Document>,
  wanted: Omit<Query, "request"> | Omit<Scan, "request">,
): object {
  const index = indexes.find(({ name }) => name === wanted.index);
  const range =
    wanted.kind === "query"
      ? computeQueryBounds(wanted.key, toSortRange(wanted.wanted))
      : partOf(wanted);
  const isBackwards = wanted.kind === "query" && wanted.backwards;
  const held = [...items]
    .flatMap(([place, item]) => entryOf(index, place, item))
    .filter(([place]) => contains(range, place))
    .sort(([one], [other]) => inKeyOrder(one, other));
  if (isBackwards) held.reverse();
  const { startAfter, limit = Number.POSITIVE_INFINITY } = wanted;
  const isBehind = ([place]: readonly [string, Document]): boolean =>
    startAfter === undefined || (isBackwards ? place < startAfter : place > startAfter);
  const page: (readonly [string, Document])[] = [];
  let bytes = 0;
  for (const entry of held.filter(isBehind)) {
    if (page.length >= limit || bytes >= 1_048_576) break;
    page.push(entry);
    bytes += documentSize(entry[1]);
  }
  const isCut = page.length >= limit || bytes >= 1_048_576;
  return {
    items: page.map(([, item]) => ({ value: textOf(item), bytes: documentSize(item) })),
    last: isCut ? page[page.length - 1]?.[0] : undefined,
  };
}

function partOf({ segment }: Omit<Scan, "request">) {
  if (segment === undefined) return wholeRange;
  const { index, of } = segment;
  return {
    from: pointAt(index / of),
    to: index + 1 === of ? undefined : pointAt((index + 1) / of),
  };
}

function entryOf(
  index: IndexSpec | undefined,
  place: string,
  item: Document,
): (readonly [string, Document])[] {
  if (index?.documents === undefined) return [[place, item]];
  const { partition, sort, projection = "all" } = index.documents;
  const names = [...partition, ...sort].map(({ name }) => name);
  if (names.some((name) => item[name] === undefined)) return [];
  const text = (half: typeof sort): string =>
    encodeKeyAttributes(half.map(({ name }) => item[name]!));
  const key = entryKey({
    partition: text(partition),
    sort: sort.length === 0 ? undefined : text(sort),
    of: place,
  });
  if (projection === "all") return [[key, item]];
  return [
    [key, Object.fromEntries(Object.entries(item).filter(([name]) => projection.includes(name)))],
  ];
}

const imageOf = (item: Document | undefined): StreamImage | undefined =>
  item && { value: JSON.stringify(item), bytes: documentSize(item) };

/** Each table has one shard. */
function readStream(tables: Tables, question: StreamRequest, now: number): StreamResponse {
  if (question.kind === "list-shards") {
    const { table } = question;
    return { kind: "shards", shards: [{ id: `${table}:0`, partition: table }] };
  }
  const shard = question.kind === "get-records" ? question.iterator.shard : question.shard;
  const records = tables.get(shard.slice(0, -2))!.records;
  const issued = 0 as LocalTime;
  if (question.kind === "get-iterator") {
    const after = (question.type.kind === "latest" ? records.length : 0) as Lsn;
    return { kind: "iterator-given", shard, iterator: { shard, after, issued } };
  }
  const { after: asked } = question.iterator;
  const found = records.slice(asked, asked + question.limit);
  const next = { shard, after: (asked + found.length) as Lsn, issued };
  return { kind: "stream-records", shard, asked, records: found, next, came: found.map(() => now) };
}

const textOf = (item: Document | undefined): string | undefined => item && JSON.stringify(item);
