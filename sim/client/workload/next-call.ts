import { assertNever } from "../../kernel/assert.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { type ItemKey, itemName, sortKeyBytes, toItemKey } from "../../parts/requests/item-key.ts";
import type { Attributes, ResultSelection, SortKey } from "../../parts/requests/operation.ts";
import type { AnyCall, BatchCall, Call, GetCall, InteractiveCall, WriteCall } from "../call.ts";
import { drawValue, withAttributes } from "./attributes.ts";
import { chooseItem, type ItemChoice } from "./choose-item.ts";
import { drawChance, type KeyState } from "./keys.ts";
import { computeCounterFraction, createKindSampler, type Mix, type MixKind } from "./mix.ts";
import {
  buildQueryParameters,
  type IndexQueries,
  type Paging,
  type Queries,
} from "./page-choice.ts";
import { drawReadConsistency } from "./read-level.ts";
import { nextTransaction } from "./transactions.ts";
import type { DrawnWorkload, Resolved } from "./workload.ts";

/**
 * Generates a client's next request. It depends only on the workload, the client's key state
 * (mutated if keys are sequential or generated), the client's local time, and a source of uniform
 * integers in [0, 2^32).
 */
export function nextRequest(
  workload: Resolved<DrawnWorkload>,
  keys: KeyState,
  u32: () => number,
  at: LocalTime,
): AnyCall {
  const kind = compileMix(workload.mix).kindOf(u32);
  if (workload.batch === undefined || !canBeBatched(kind))
    return drawSingleCall(workload, keys, kind, u32, at);
  return drawBatch(
    workload.batch,
    () => drawSingleCall(workload, keys, kind, u32, at) as GetCall | WriteCall,
  );
}

/** Conditional writes and updates cannot be batched. */
const canBeBatched = (kind: MixKind): boolean =>
  kind === "get" || kind === "put" || kind === "delete";

/**
 * Draws distinct items, redrawing duplicates, with at most 20 draws per item requested. The batch
 * is smaller if there are too few items.
 */
function drawBatch(size: number, draw: () => GetCall | WriteCall): BatchCall {
  const calls = new Map<string, GetCall | WriteCall>();
  for (let drawn = 0; calls.size < size && drawn < 20 * size; drawn += 1) {
    const call = draw();
    const name = itemName(call);
    if (!calls.has(name)) calls.set(name, call);
  }
  const chosen = [...calls.values()];
  return {
    kind: "batch",
    key: "",
    bytes: chosen.reduce((sum, { bytes }) => sum + bytes, 0),
    calls: chosen.map((call) => ({ call, attempt: 0 })),
  };
}

function drawSingleCall(
  workload: Resolved<DrawnWorkload>,
  keys: KeyState,
  kind: MixKind,
  u32: () => number,
  at: LocalTime,
): Call | InteractiveCall {
  const { shareOfCounters } = compileMix(workload.mix);
  if (kind === "scan") return buildScan(workload, u32, at);
  if (
    kind === "transactWrite" ||
    kind === "transactGet" ||
    kind === "move" ||
    kind === "transaction"
  ) {
    return nextTransaction(workload, keys, kind, u32, at);
  }
  const isCounter =
    kind === "get" || kind === "delete" || kind === "query"
      ? drawChance(shareOfCounters, u32)
      : !writesStrings(kind);
  const inserts = kind === "put" || kind === "putIfAbsent";
  const item = chooseItem(workload, keys, { inserts, counter: isCounter, kind }, u32, at);
  if (kind === "query") return buildQuery(workload, item, u32, at);
  const drawn = buildItemCall(workload, kind, item, u32);
  const { writeConsistency: consistency } = workload;
  const withConsistency =
    consistency === undefined || kind === "get" ? drawn : { ...drawn, consistency };
  const call = isSingleWrite(withConsistency)
    ? addAttributeClauses(withConsistency, workload, u32, at)
    : withConsistency;
  return workload.attributes === undefined
    ? call
    : withAttributes(call, workload.attributes, u32, at);
}

const isSingleWrite = (call: Call): call is WriteCall =>
  call.kind === "put" || call.kind === "update" || call.kind === "delete";

/** Adds attribute conditions to a write, and attribute assignments to an update. */
function addAttributeClauses(
  call: WriteCall,
  { requires, sets, returnsOld, attributes = [] }: Resolved<DrawnWorkload>,
  u32: () => number,
  at: LocalTime,
): WriteCall {
  const drawFor = (names: readonly string[]): Attributes => {
    const choices = attributes.filter(({ name }) => names.includes(name));
    return Object.fromEntries(choices.map((each) => [each.name, drawValue(each, u32, at)]));
  };
  const withReturnsOld = returnsOld === undefined ? call : { ...call, returnsOld };
  const withCondition =
    requires === undefined
      ? withReturnsOld
      : {
          ...withReturnsOld,
          condition: withReturnsOld.condition ?? ({ kind: "exists" } as const),
          requires: drawFor(requires),
        };
  if (sets === undefined || withCondition.kind !== "update") return withCondition;
  return { ...withCondition, sets: drawFor(sets) };
}

const writesStrings = (kind: MixKind): boolean =>
  kind === "put" || kind === "putIfAbsent" || kind === "conditionalPut" || kind === "addToSet";

interface CompiledMix {
  readonly kindOf: (u32: () => number) => MixKind;
  readonly shareOfCounters: number;
}

/** Compiled mixes are cached here, because the clients' state must be plain data. */
const compiledMixes = new WeakMap<Mix, CompiledMix>();

function compileMix(mix: Mix): CompiledMix {
  const cached = compiledMixes.get(mix);
  if (cached !== undefined) return cached;
  const created = { kindOf: createKindSampler(mix), shareOfCounters: computeCounterFraction(mix) };
  compiledMixes.set(mix, created);
  return created;
}

function buildItemCall(
  workload: Resolved<DrawnWorkload>,
  kind: Exclude<
    MixKind,
    "query" | "scan" | "transactWrite" | "transactGet" | "move" | "transaction"
  >,
  { item, idFrom }: ItemChoice,
  u32: () => number,
): Call {
  const keyBytes = (workload.keyBytes ?? item.key.length) + sortKeyBytes(item.sort);
  const bytes = keyBytes + workload.valueBytes;
  // Spreading `item` is slow, so the most common requests list its fields instead.
  const { key, table } = item;
  const isSimpleKey = table !== undefined && item.sort === undefined;
  switch (kind) {
    case "get": {
      const consistency = drawReadConsistency(workload.reads, u32);
      if (isSimpleKey) return { kind, key, table, consistency, bytes: keyBytes };
      return { kind, ...item, consistency, bytes: keyBytes };
    }
    case "put":
      if (isSimpleKey && idFrom === undefined)
        return { kind, key, table, condition: undefined, bytes };
      return { kind, ...item, condition: undefined, bytes, ...idFrom };
    case "putIfAbsent":
      return { kind: "put", ...item, condition: { kind: "absent" }, bytes, ...idFrom };
    case "conditionalPut":
      return { kind: "put", ...item, ...drawCompareAndSet(workload, u32), bytes };
    case "increment":
    case "conditionalIncrement":
    case "addToSet":
      return {
        kind: "put",
        ...item,
        condition: kind === "conditionalIncrement" ? "unchanged" : undefined,
        ...(kind === "addToSet" ? { change: { kind: "add" } } : { adds: 1 }),
        bytes,
        readConsistency: drawReadConsistency(workload.reads, u32),
      };
    case "update":
      return { kind, ...item, condition: undefined, add: 1, bytes };
    case "conditionalUpdate":
      return { kind: "update", ...item, ...drawCompareAndSet(workload, u32), add: 1, bytes };
    case "delete":
      return { kind, ...item, condition: undefined, bytes: keyBytes };
    default:
      return assertNever(kind);
  }
}

const drawCompareAndSet = (
  { optimisticLocking, reads }: Resolved<DrawnWorkload>,
  u32: () => number,
) =>
  ({
    condition: "unchanged",
    ...(optimisticLocking && { lockingRound: 1, readConsistency: drawReadConsistency(reads, u32) }),
  }) as const;

function buildQuery(
  workload: Resolved<DrawnWorkload>,
  { item }: ItemChoice,
  u32: () => number,
  at: LocalTime,
): Call {
  const { queries = { wants: { kind: "all" } }, reads, keyBytes } = workload;
  if (queries.index !== undefined) {
    return buildIndexQuery({ ...queries, index: queries.index }, workload, item, u32, at);
  }
  const { sort, ...partition } = item;
  return {
    kind: "query",
    ...partition,
    ...buildQueryParameters(queries, sort, at),
    ...drawResultSelection(queries, workload, u32, at),
    consistency: drawReadConsistency(reads, u32),
    startAfter: undefined,
    bytes: (keyBytes ?? item.key.length) + sortKeyBytes(sort),
  };
}

/**
 * Builds an index query. For a GSI, the key is drawn from the same values that puts give to the
 * index's partition key attribute (`by`).
 */
function buildIndexQuery(
  queries: Queries & { readonly index: IndexQueries },
  workload: Resolved<DrawnWorkload>,
  { key: tableKey, sort, table }: ItemKey,
  u32: () => number,
  at: LocalTime,
): Call {
  const { attributes = [], keyBytes } = workload;
  const { name, by, sortBy, tableKeys, fetches = false, reads = "eventual" } = queries.index;
  const drawFor = (attribute: string | undefined): SortKey | undefined => {
    if (attribute !== undefined && attribute === tableKeys?.partition) return tableKey;
    if (attribute !== undefined && attribute === tableKeys?.sort) return sort;
    const choice = attributes.find((one) => one.name === attribute);
    return choice === undefined ? undefined : drawValue(choice, u32, at);
  };
  const key =
    by === undefined
      ? tableKey
      : [by]
          .flat()
          .map((name) => drawFor(name) ?? tableKey)
          .join("\t");
  return {
    kind: "query",
    ...toItemKey({ key, table }),
    ...buildQueryParameters(queries, drawFor(sortBy), at),
    index: name,
    ...(fetches ? { fetches } : {}),
    ...drawResultSelection(queries, workload, u32, at),
    consistency: drawReadConsistency(reads, u32),
    startAfter: undefined,
    bytes: keyBytes ?? key.length,
  };
}

function buildScan(workload: Resolved<DrawnWorkload>, u32: () => number, at: LocalTime): Call {
  const { scans = {}, reads, table } = workload;
  const { limit, follow = true, index } = scans;
  return {
    kind: "scan",
    key: "",
    ...(table === undefined ? {} : { table }),
    ...(index === undefined ? {} : { index: index.name }),
    consistency: drawReadConsistency(
      index === undefined ? reads : (index.reads ?? "eventual"),
      u32,
    ),
    limit,
    follow,
    startAfter: undefined,
    bytes: 0,
    ...drawResultSelection(scans, workload, u32, at),
  };
}

/**
 * Draws the filter and projection of a query or scan. The filter value is drawn from the same
 * values that puts give to its attribute.
 */
function drawResultSelection(
  { filterBy, projection }: Paging,
  { attributes = [] }: Resolved<DrawnWorkload>,
  u32: () => number,
  at: LocalTime,
): ResultSelection {
  const choice = attributes.find(({ name }) => name === filterBy);
  const value = choice === undefined ? undefined : drawValue(choice, u32, at);
  return {
    ...(filterBy === undefined || value === undefined
      ? {}
      : { filter: { attribute: filterBy, equals: value } }),
    ...(projection === undefined ? {} : { projection }),
  };
}

export function splitIntoSegments(call: AnyCall, { scans }: DrawnWorkload): readonly AnyCall[] {
  const of = scans?.segments ?? 1;
  if (call.kind !== "scan" || of === 1) return [call];
  return Array.from({ length: of }, (_, index) => ({ ...call, segment: { index, of } }));
}
