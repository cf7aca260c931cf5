import type { RatePart, ToldLoad } from "../../../scenarios/engine/overrides/workload-overrides.ts";
import type { DescribedScaling, DescribedUpdate } from "../../../scenarios/inputs/tables/table.ts";
import {
  hotSpot,
  type KeyChoice,
  latest,
  prefixed,
  sequential,
  uniformKeys,
  zipf,
} from "../../../sim/client/workload/keys.ts";
import {
  drawnSorts,
  randomIds,
  type SortChoice,
  timeSortable,
} from "../../../sim/client/workload/sort-keys.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { parseDuration } from "../../../sim/parts/duration-text.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { UsageError } from "../../usage-error.ts";
import { parseBytes, parseCount, parseRate, parseShare } from "./quantities.ts";
import { readRequests, requestKinds } from "./request-kinds.ts";
import { readFunction } from "./stream-function.ts";
import type { TableQuantities } from "./table-quantities.ts";

/** A load as it was typed: what stands behind each flag, by the flag's name. */
export type LoadTexts = Readonly<Record<string, string>>;

/** What flags say of the load, and of the table. */
export interface Told {
  readonly load: ToldLoad;
  readonly table: TableQuantities;
}

/** @throws UsageError for a flag whose text says no such quantity */
export function readTold(texts: LoadTexts): Told {
  const told = { load: {} as Record<string, unknown>, table: {} as Record<string, unknown> };
  for (const [name, text] of Object.entries(texts)) {
    const read = Object.hasOwn(readers, name) ? readers[name as keyof typeof readers] : undefined;
    if (read === undefined) {
      throw new UsageError(`unknown load "${name}"${didYouMean(name, Object.keys(readers))}`);
    }
    const value = read(text);
    if (value === undefined) {
      throw new UsageError(`${flagOf(name)} is "${text}": expected ${expected[name as Name]}`);
    }
    told[name in tableReaders ? "table" : "load"][name] = value;
  }
  const { requests } = told.load as ToldLoad;
  if (requests?.transactions !== undefined) told.table.transactions = true;
  return told;
}

export const flagOf = (name: string): string =>
  `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

type Name = keyof typeof readers;

const tableReaders = {
  onDemand: (text: string) => text === "" || undefined,
  wcu: readBought,
  rcu: readBought,
  updateTable: readUpdates,
  allRegions: (text: string) => text === "" || undefined,
  indexWcu: readBought,
  indexRcu: readBought,
  projection: (text: string) => (text === "all" || text === "keys-only" ? text : undefined),
  maxWcu: readUnits,
  maxRcu: readUnits,
  warmWcu: readUnits,
  warmRcu: readUnits,
  stored: parseBytes,
  function: readFunction,
};

const readers = {
  ...tableReaders,
  rate: readRate,
  requests: readRequests,
  writes: parseShare,
  itemBytes: (text: string) => within(parseBytes(text), 1, 409_600),
  keys: readKeys,
  items: (text: string) => within(parseCount(text), 0, 1e6),
  shards: (text: string) => within(parseCount(text), 1, 1_000),
  sortKeys: readSortKeys,
  attributes: readAttributes,
  condition: readNames,
  sets: readNames,
  oldItem: (text: string) => text === "" || undefined,
  batch: (text: string) => within(parseCount(text), 1, 100),
  filter: (text: string) => text.trim() || undefined,
  segments: (text: string) => within(parseCount(text), 1, 1_000),
  reads: (text: string) => (text === "strong" || text === "eventual" ? text : undefined),
  clients: (text: string) => within(parseCount(text), 1, 100_000),
  length: readLength,
};

/** In the order in which help shows them. */
export const loadNames = Object.keys(readers) as readonly Name[];

const expected: Readonly<Record<Name, string>> = {
  onDemand: "nothing behind it",
  wcu: "write units a second, from 1, or between which auto scaling keeps them: 1..25 or 1..25:50%",
  rcu: "read units a second, from 1, or between which auto scaling keeps them: 1..25 or 1..25:50%",
  allRegions: "nothing behind it",
  indexWcu: "write units a second of each index, such as 100 or 1..25",
  indexRcu: "read units a second of each index, such as 100 or 1..25",
  projection: "all or keys-only",
  updateTable:
    "when it is changed to what, such as 5min:on-demand, 5min:100 or 5min:100/50 (write and read units)",
  maxWcu: "write units a second, from 1",
  maxRcu: "read units a second, from 1",
  warmWcu: "write units a second, from 1",
  warmRcu: "read units a second, from 1",
  stored: "what the table holds, such as 25GB",
  function:
    "what its event source mapping says: batch=100, window=5s, parallel=10, only=expired, retries=3, bisect, partial, fails-on=key-1",
  rate: "requests a second such as 5000/s, a ramp such as 0..4000/s, or parts such as 0/s:5min,80/s:1min",
  requests: `one or more of ${requestKinds.join(", ")}, each with a weight if need be: get=7,put=3`,
  writes: "the share of requests that write, such as 0.3 or 30%",
  itemBytes: "the size of an item such as 900B, 2kB or 2KB (1,024 bytes each), up to 400KB",
  keys: "how many, such as 100k, or with a distribution: zipf:0.99:1e6, hot:0.9:1000, sequential:1000",
  items: "how many are there when the load begins, such as 100k, up to 1M",
  shards: "over how many partition keys each is spread, from 1 to 1,000",
  sortKeys: "how many each partition key has, such as 100, or time or random for ids that are new",
  attributes:
    "how many values each has, such as state=3,shop=zipf:0.99:1000, or when items expire: until=1h",
  condition: "one or more attributes, such as state,owner",
  sets: "one or more attributes, such as state,owner",
  oldItem: "nothing behind it",
  batch: "how many items at once, up to 100; DynamoDB writes up to 25",
  filter: "an attribute that an index is by",
  segments: "how many parts of a table a scan reads at a time, up to 1,000",
  reads: "strong or eventual",
  clients: "a whole number from 1 to 100,000",
  length: "a virtual length of time such as 30s or 10min, up to 31 days",
};

const within = (value: number | undefined, least: number, most: number): number | undefined =>
  value !== undefined && value >= least && value <= most ? value : undefined;

function readUnits(text: string): number | undefined {
  return within(parseCount(text), 1, 1e9);
}

/** "25", "1..25" or "1..25:50%" */
function readBought(text: string): DescribedScaling | undefined {
  const [bounds = "", share, ...more] = text.split(":");
  const [first = "", last = first, ...others] = bounds.split("..");
  const [least, most] = [readUnits(first), readUnits(last)];
  const target = share === undefined ? undefined : within(parseShare(share), 0.2, 0.9);
  if (least === undefined || most === undefined || most < least) return undefined;
  if (more.length + others.length > 0 || (share !== undefined && target === undefined)) {
    return undefined;
  }
  return target === undefined ? { least, most } : { least, most, target };
}

/** "5min:on-demand,20min:100/50" */
function readUpdates(text: string): readonly DescribedUpdate[] | undefined {
  const updates = text.split(",").map((part): DescribedUpdate | undefined => {
    const [time = "", what = "", ...more] = part.trim().split(":");
    const at = readLength(time);
    if (at === undefined || more.length > 0) return undefined;
    if (what === "on-demand") return { at, onDemand: true };
    const [writes = "", reads = writes, ...others] = what.split("/");
    const [write, read] = [readUnits(writes), readUnits(reads)];
    if (write === undefined || read === undefined || others.length > 0) return undefined;
    return { at, read, write };
  });
  if (!updates.every((each) => each !== undefined)) return undefined;
  return updates.every(({ at }, index) => index === 0 || at > updates[index - 1]!.at)
    ? updates
    : undefined;
}

const longest = 31 * 86_400_000_000;

function readLength(text: string): Duration | undefined {
  return within(parseDuration(text), 1, longest) as Duration | undefined;
}

/** Nobody's table has so many, and a machine would not end. */
const mostPerSecond = 1e8;

function readRate(text: string): readonly RatePart[] | undefined {
  const parts = text.split(",").map(readRatePart);
  return parts.every((part) => part !== undefined) ? parts : undefined;
}

/** "80/s", "80/s:1min" or "0..4000/s:10min" */
function readRatePart(text: string): RatePart | undefined {
  const [rates = "", time, ...more] = text.split(":");
  const [first = "", last = first, ...others] = rates.split("..");
  const unit = /\/.*$/.exec(last)?.[0] ?? "";
  const from = within(parseRate(first.includes("/") ? first : first + unit), 0, mostPerSecond);
  const to = within(parseRate(last), 0, mostPerSecond);
  const length = time === undefined ? undefined : readLength(time);
  if (from === undefined || to === undefined || more.length + others.length > 0) return undefined;
  if (time === undefined) return { from, to };
  return length === undefined ? undefined : { from, to, length };
}

/** The one key that "hot" is about. */
const hotKey = "hot-key";

function readKeys(text: string): KeyChoice | undefined {
  const words = text.split(":");
  const keys = within(parseCount(words.at(-1)!), 1, 2 ** 30);
  if (keys === undefined) return undefined;
  const [kind = "", figure = ""] = words;
  if (words.length === 1 || (words.length === 2 && kind === "uniform"))
    return uniformKeys({ keys });
  if (words.length === 2 && kind === "sequential") return sequential({ keys });
  if (words.length !== 3) return undefined;
  const exponent = /^\d+(\.\d+)?$/.test(figure) ? within(Number(figure), 0, 20) : undefined;
  const share = parseShare(figure);
  if (kind === "zipf" && exponent !== undefined) return zipf({ keys, exponent });
  if (kind === "latest" && exponent !== undefined) return latest({ keys, exponent });
  if (kind !== "hot" || share === undefined) return undefined;
  return hotSpot({ share, of: [hotKey], others: uniformKeys({ keys }) });
}

/** "state,owner" */
function readNames(text: string): readonly string[] | undefined {
  const names = text.split(",").map((name) => name.trim());
  return names.every((name) => name !== "") ? names : undefined;
}

function readSortKeys(text: string): SortChoice | undefined {
  if (text === "time") return timeSortable;
  if (text === "random") return randomIds;
  const of = within(parseCount(text), 1, 1e9);
  return of === undefined ? undefined : drawnSorts({ of });
}

/** "state=3,shop=zipf:0.99:1000,until=1h" */
function readAttributes(text: string): ToldLoad["attributes"] {
  const attributes = text.split(",").map((part) => {
    const [, name, values = ""] = /^([^=]+)=(.+)$/.exec(part.trim()) ?? [];
    if (name === undefined) return undefined;
    const expires = parseDuration(values);
    if (expires !== undefined) {
      const from = Math.round(expires / 1e6);
      return { name, values: { kind: "instants" as const, from, below: from + 1 } };
    }
    const keys = readKeys(values);
    return keys && { name, values: prefixed({ prefix: `${name}-`, keys }) };
  });
  return attributes.every((each) => each !== undefined) ? attributes : undefined;
}
