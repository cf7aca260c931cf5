import { assertNever } from "../../kernel/assert.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { AnyCall, BatchCall, Call, GetCall, InteractiveCall, WriteCall } from "../call.ts";
import { type ItemKey, itemKeyOf, itemName, sortBytes } from "../item-key.ts";
import type { Attributes, Consistency, Shown, SortKey } from "../operation.ts";
import { drawValue, withAttributes } from "./attributes.ts";
import { chooseItem, type ItemChoice } from "./choose-item.ts";
import { happens, type KeyState } from "./keys.ts";
import { kindSampler, type Mix, type MixKind, shareOfCounters } from "./mix.ts";
import { type IndexQueries, type Paging, type Queries, queryAsked } from "./page-choice.ts";
import { nextTransaction } from "./transactions.ts";
import type { DrawnWorkload, Reads } from "./workload.ts";

/**
 * What a client asks next, at an instant of its own clock. A function of the workload, the client's
 * place in its keys (changed only where keys are taken in turn or made), and a source of uniform
 * whole numbers in [0, 2^32).
 */
export function nextRequest(
  workload: DrawnWorkload,
  keys: KeyState,
  u32: () => number,
  at: LocalTime,
): AnyCall {
  const kind = compiledOf(workload.mix).kindOf(u32);
  if (workload.batch === undefined || !isBatched(kind)) return one(workload, keys, kind, u32, at);
  return batchOf(workload.batch, () => one(workload, keys, kind, u32, at) as GetCall | WriteCall);
}

/** Conditions and additions cannot go in a batch. */
const isBatched = (kind: MixKind): boolean => kind === "get" || kind === "put" || kind === "delete";

/** Different items: one drawn twice is drawn again, and where there are no more the batch is smaller. */
function batchOf(size: number, draw: () => GetCall | WriteCall): BatchCall {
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

function one(
  workload: DrawnWorkload,
  keys: KeyState,
  kind: MixKind,
  u32: () => number,
  at: LocalTime,
): Call | InteractiveCall {
  const { shareOfCounters } = compiledOf(workload.mix);
  if (kind === "scan") return scanOf(workload, u32, at);
  if (
    kind === "transactWrite" ||
    kind === "transactGet" ||
    kind === "move" ||
    kind === "transaction"
  ) {
    return nextTransaction(workload, keys, kind, u32, at);
  }
  const counter =
    kind === "get" || kind === "delete" || kind === "query"
      ? happens(shareOfCounters, u32)
      : !putsTexts(kind);
  const inserts = kind === "put" || kind === "putIfAbsent";
  const item = chooseItem(workload, keys, { inserts, counter, kind }, u32, at);
  if (kind === "query") return queryOf(workload, item, u32, at);
  const drawn = callOf(workload, kind, item, u32);
  const { writeConsistency: consistency } = workload;
  const asked = consistency === undefined || kind === "get" ? drawn : { ...drawn, consistency };
  const call = isSingleWrite(asked) ? onAttributes(asked, workload, u32, at) : asked;
  return workload.attributes === undefined
    ? call
    : withAttributes(call, workload.attributes, u32, at);
}

const isSingleWrite = (call: Call): call is WriteCall =>
  call.kind === "put" || call.kind === "update" || call.kind === "delete";

/** What it requires of the item's attributes, and an update makes of them. */
function onAttributes(
  call: WriteCall,
  { requires, sets, returnsOld, attributes = [] }: DrawnWorkload,
  u32: () => number,
  at: LocalTime,
): WriteCall {
  const drawnOf = (names: readonly string[]): Attributes => {
    const choices = attributes.filter(({ name }) => names.includes(name));
    return Object.fromEntries(choices.map((each) => [each.name, drawValue(each, u32, at)]));
  };
  const told = returnsOld === undefined ? call : { ...call, returnsOld };
  const required =
    requires === undefined
      ? told
      : {
          ...told,
          condition: told.condition ?? ({ kind: "exists" } as const),
          requires: drawnOf(requires),
        };
  if (sets === undefined || required.kind !== "update") return required;
  return { ...required, sets: drawnOf(sets) };
}

/** The same of loads without transactions of several requests. */
export const nextCall = (...of: Parameters<typeof nextRequest>): Call => nextRequest(...of) as Call;

const putsTexts = (kind: MixKind): boolean =>
  kind === "put" || kind === "putIfAbsent" || kind === "conditionalPut" || kind === "addToSet";

interface CompiledMix {
  readonly kindOf: (u32: () => number) => MixKind;
  readonly shareOfCounters: number;
}

/** Beside the workload, never in a client's state. */
const compiled = new WeakMap<Mix, CompiledMix>();

function compiledOf(mix: Mix): CompiledMix {
  const known = compiled.get(mix);
  if (known !== undefined) return known;
  const made = { kindOf: kindSampler(mix), shareOfCounters: shareOfCounters(mix) };
  compiled.set(mix, made);
  return made;
}

function callOf(
  workload: DrawnWorkload,
  kind: Exclude<
    MixKind,
    "query" | "scan" | "transactWrite" | "transactGet" | "move" | "transaction"
  >,
  { item, idFrom }: ItemChoice,
  u32: () => number,
): Call {
  const keyBytes = (workload.keyBytes ?? item.key.length) + sortBytes(item.sort);
  const bytes = keyBytes + workload.valueBytes;
  switch (kind) {
    case "get": {
      const consistency = nextConsistency(workload.reads, u32);
      return { kind, ...item, consistency, bytes: keyBytes };
    }
    case "put":
      return { kind, ...item, condition: undefined, bytes, ...idFrom };
    case "putIfAbsent":
      return { kind: "put", ...item, condition: { kind: "absent" }, bytes, ...idFrom };
    case "conditionalPut":
      return { kind: "put", ...item, condition: "unchanged", bytes };
    case "increment":
      return { kind: "put", ...item, condition: undefined, adds: 1, bytes };
    case "conditionalIncrement":
      return { kind: "put", ...item, condition: "unchanged", adds: 1, bytes };
    case "addToSet":
      return { kind: "put", ...item, condition: undefined, change: { kind: "add" }, bytes };
    case "update":
      return { kind, ...item, condition: undefined, add: 1, bytes };
    case "conditionalUpdate":
      return { kind: "update", ...item, condition: "unchanged", add: 1, bytes };
    case "delete":
      return { kind, ...item, condition: undefined, bytes: keyBytes };
    default:
      return assertNever(kind);
  }
}

function queryOf(
  workload: DrawnWorkload,
  { item }: ItemChoice,
  u32: () => number,
  at: LocalTime,
): Call {
  const { queries = { wants: { kind: "all" } }, reads, keyBytes } = workload;
  if (queries.index !== undefined) {
    return indexQueryOf({ ...queries, index: queries.index }, workload, item, u32, at);
  }
  const { sort, ...partition } = item;
  return {
    kind: "query",
    ...partition,
    ...queryAsked(queries, sort, at),
    ...shownOf(queries, workload, u32, at),
    consistency: nextConsistency(reads, u32),
    startAfter: undefined,
    bytes: (keyBytes ?? item.key.length) + sortBytes(sort),
  };
}

/** What a global index is asked for is a value that puts may have given to its attribute. */
function indexQueryOf(
  queries: Queries & { readonly index: IndexQueries },
  workload: DrawnWorkload,
  { key: tableKey, table }: ItemKey,
  u32: () => number,
  at: LocalTime,
): Call {
  const { attributes = [], keyBytes } = workload;
  const { name, by, sortBy, fetches = false, reads = "eventual" } = queries.index;
  const drawnOf = (attribute: string | undefined): SortKey | undefined => {
    const choice = attributes.find((one) => one.name === attribute);
    return choice === undefined ? undefined : drawValue(choice, u32, at);
  };
  const key = by === undefined ? tableKey : String(drawnOf(by) ?? "");
  return {
    kind: "query",
    ...itemKeyOf({ key, table }),
    ...queryAsked(queries, drawnOf(sortBy), at),
    index: name,
    ...(fetches ? { fetches } : {}),
    ...shownOf(queries, workload, u32, at),
    consistency: nextConsistency(reads, u32),
    startAfter: undefined,
    bytes: keyBytes ?? key.length,
  };
}

function scanOf(workload: DrawnWorkload, u32: () => number, at: LocalTime): Call {
  const { scans = {}, reads, table } = workload;
  const { limit, follow = true } = scans;
  return {
    kind: "scan",
    key: "",
    ...(table === undefined ? {} : { table }),
    consistency: nextConsistency(reads, u32),
    limit,
    follow,
    startAfter: undefined,
    bytes: 0,
    ...shownOf(scans, workload, u32, at),
  };
}

/** A filter is for a value that puts may have given to its attribute. */
function shownOf(
  { filterBy, projection }: Paging,
  { attributes = [] }: DrawnWorkload,
  u32: () => number,
  at: LocalTime,
): Shown {
  const choice = attributes.find(({ name }) => name === filterBy);
  const value = choice === undefined ? undefined : drawValue(choice, u32, at);
  return {
    ...(filterBy === undefined || value === undefined
      ? {}
      : { filter: { attribute: filterBy, equals: value } }),
    ...(projection === undefined ? {} : { projection }),
  };
}

/** A scan in several segments is as many calls at a time. */
export function inSegments(call: AnyCall, { scans }: DrawnWorkload): readonly AnyCall[] {
  const of = scans?.segments ?? 1;
  if (call.kind !== "scan" || of === 1) return [call];
  return Array.from({ length: of }, (_, index) => ({ ...call, segment: { index, of } }));
}

export function nextConsistency(reads: Reads, u32: () => number): Consistency {
  if (typeof reads === "string") return reads;
  return happens(reads.strong, u32) ? "strong" : "eventual";
}
