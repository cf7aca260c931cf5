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
import type { DescribedScaling, DescribedUpdate } from "../../engine/described-table.ts";
import type { RateSegment, WorkloadOverrides } from "../../engine/overrides/workload-overrides.ts";
import { InputError } from "../parsing.ts";
import { parseBytes, parseCount, parseRate, parseShare } from "./quantities.ts";
import { readRequests, requestKinds } from "./request-kinds.ts";
import { readFunction } from "./stream-function.ts";
import type { IndexCapacity, TableOverrides } from "./table-overrides.ts";

/** The unparsed value of each table and workload flag, keyed by flag name. */
export type WorkloadFlagValues = Readonly<Record<string, string>>;

/** The parsed workload and table flags. */
export interface ParsedWorkloadFlags {
  readonly load: WorkloadOverrides;
  readonly table: TableOverrides;
}

/**
 * Parses the flags into workload and table overrides.
 *
 * @throws InputError if a flag is unknown or its value is invalid
 */
export function parseWorkloadFlags(texts: WorkloadFlagValues): ParsedWorkloadFlags {
  const parsed = { load: {} as Record<string, unknown>, table: {} as Record<string, unknown> };
  for (const [name, text] of Object.entries(texts)) {
    const read = Object.hasOwn(readers, name) ? readers[name as keyof typeof readers] : undefined;
    if (read === undefined) {
      throw new InputError(
        `unknown workload option "${name}"${didYouMean(name, Object.keys(readers))}`,
      );
    }
    const value = read(text);
    if (value === undefined) {
      throw new InputError(
        `invalid ${toFlagName(name)} "${text}": expected ${expected[name as FlagName]}`,
      );
    }
    parsed[name in tableReaders ? "table" : "load"][name] = value;
  }
  const { requests } = parsed.load as WorkloadOverrides;
  if (parsed.load.index !== undefined) parsed.table.queriedIndex = parsed.load.index;
  if (requests?.transactions !== undefined) parsed.table.transactions = true;
  return parsed;
}

export const toFlagName = (name: string): string =>
  `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

type FlagName = keyof typeof readers;

/**
 * The parser of each table flag. A parser returns undefined for an invalid value, and a flag that
 * takes no value has the text "".
 */
const tableReaders = {
  onDemand: (text: string) => text === "" || undefined,
  wcu: readProvisioned,
  rcu: readProvisioned,
  updateTable: readUpdates,
  allRegions: (text: string) => text === "" || undefined,
  indexWcu: readIndexCapacity,
  indexRcu: readIndexCapacity,
  indexWarmWcu: readUnits,
  indexWarmRcu: readUnits,
  indexCoverage: parseShare,
  projection: (text: string) => (text === "all" || text === "keys-only" ? text : undefined),
  maxWcu: readUnits,
  maxRcu: readUnits,
  warmWcu: readUnits,
  warmRcu: readUnits,
  stored: parseBytes,
  tableClass: (text: string) => (text === "standard" || text === "standard-ia" ? text : undefined),
  start: (text: string) => (text === "new" || text === "in-service" ? text : undefined),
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
  index: (text: string) => text.trim() || undefined,
  filter: (text: string) => text.trim() || undefined,
  segments: (text: string) => within(parseCount(text), 1, 1_000),
  reads: (text: string) => (text === "strong" || text === "eventual" ? text : undefined),
  clients: (text: string) => within(parseCount(text), 1, 100_000),
  length: readLength,
};

/** The names of all table and workload flags, in help order. */
export const workloadFlagNames = Object.keys(readers) as readonly FlagName[];

const expected: Readonly<Record<FlagName, string>> = {
  onDemand: "no value",
  wcu: "a number of WCU (at least 1), or an auto scaling range such as 1..25 or 1..25:50%",
  rcu: "a number of RCU (at least 1), or an auto scaling range such as 1..25 or 1..25:50%",
  allRegions: "no value",
  indexWcu:
    "the WCU of each GSI, such as 100 or 1..25, or of named GSIs, such as by-day=100,by-state=1..25",
  indexRcu:
    "the RCU of each GSI, such as 100 or 1..25, or of named GSIs, such as by-day=100,by-state=1..25",
  indexWarmWcu: "write units per second, at least 1",
  indexWarmRcu: "read units per second, at least 1",
  indexCoverage: "the fraction of items that have the index's key, such as 0.1 or 10%",
  tableClass: "standard or standard-ia",
  start: "new or in-service",
  index: "the name of an index",
  projection: "all or keys-only",
  updateTable:
    "a time and a new capacity, such as 5min:on-demand, 5min:100 or 5min:100/50 (WCU/RCU)",
  maxWcu: "write units per second, at least 1",
  maxRcu: "read units per second, at least 1",
  warmWcu: "write units per second, at least 1",
  warmRcu: "read units per second, at least 1",
  stored: "a table size such as 25GB",
  function:
    "event source mapping options, such as batch=100, window=5s, parallel=10, only=expired, retries=3, bisect, partial, fails-on=key-1",
  rate: "a request rate such as 5000/s, a ramp such as 0..4000/s, or phases such as 0/s:5min,80/s:1min",
  requests: `one or more of ${requestKinds.join(", ")}, each with an optional weight, as in get=7,put=3`,
  writes: "the fraction of requests that are writes, such as 0.3 or 30%",
  itemBytes: "an item size of up to 400KB, such as 900B, 2kB or 2KB (1KB is 1,024 bytes)",
  keys: "a key count such as 100k, or a distribution such as zipf:0.99:1e6, hot:0.9:1000 or sequential:1000",
  items: "an initial item count of up to 1M, such as 100k",
  shards: "a number of shards per partition key, from 1 to 1,000",
  sortKeys:
    "a number of sort keys per partition key, such as 100, or time or random to generate new ones",
  attributes:
    "each attribute's number of values, such as state=3,shop=zipf:0.99:1000, or an expiration time, such as until=1h",
  condition: "one or more attributes, such as state,owner",
  sets: "one or more attributes, such as state,owner",
  oldItem: "no value",
  batch: "a batch size of up to 100 items; DynamoDB allows up to 25 for writes",
  filter: "the name of an index key attribute",
  segments: "a number of parallel scan segments, up to 1,000",
  reads: "strong or eventual",
  clients: "an integer from 1 to 100,000",
  length: "a simulated duration of up to 31 days, such as 30s or 10min",
};

const within = (value: number | undefined, min: number, max: number): number | undefined =>
  value !== undefined && value >= min && value <= max ? value : undefined;

function readUnits(text: string): number | undefined {
  return within(parseCount(text), 1, 1e9);
}

/** Parses provisioned capacity: "25", "1..25", or "1..25:50%" with a target utilization. */
function readProvisioned(text: string): DescribedScaling | undefined {
  const [bounds = "", share, ...more] = text.split(":");
  const [first = "", last = first, ...others] = bounds.split("..");
  const [min, max] = [readUnits(first), readUnits(last)];
  const target = share === undefined ? undefined : within(parseShare(share), 0.2, 0.9);
  if (min === undefined || max === undefined || max < min) return undefined;
  if (more.length + others.length > 0 || (share !== undefined && target === undefined)) {
    return undefined;
  }
  return target === undefined ? { least: min, most: max } : { least: min, most: max, target };
}

/** Parses the capacity of every GSI, or a list such as "by-day=100,by-state=1..25". */
function readIndexCapacity(text: string): IndexCapacity | undefined {
  if (!text.includes("=")) return readProvisioned(text);
  const byName = new Map<string, DescribedScaling>();
  for (const part of text.split(",")) {
    const [name = "", units = "", ...more] = part.trim().split("=");
    const capacity = readProvisioned(units);
    if (capacity === undefined || more.length > 0 || byName.has(name)) return undefined;
    byName.set(name, capacity);
  }
  return { byName };
}

/** Parses capacity changes such as "5min:on-demand,20min:100/50". */
function readUpdates(text: string): readonly DescribedUpdate[] | undefined {
  const updates = text.split(",").map((part): DescribedUpdate | undefined => {
    const [time = "", capacity = "", ...more] = part.trim().split(":");
    const at = readLength(time);
    if (at === undefined || more.length > 0) return undefined;
    if (capacity === "on-demand") return { at, onDemand: true };
    const [writes = "", reads = writes, ...others] = capacity.split("/");
    const [write, read] = [readUnits(writes), readUnits(reads)];
    if (write === undefined || read === undefined || others.length > 0) return undefined;
    return { at, read, write };
  });
  if (!updates.every((each) => each !== undefined)) return undefined;
  return updates.every(({ at }, index) => index === 0 || at > updates[index - 1]!.at)
    ? updates
    : undefined;
}

/** 31 days, in microseconds. */
const maxDuration = 31 * 86_400_000_000;

function readLength(text: string): Duration | undefined {
  return within(parseDuration(text), 1, maxDuration) as Duration | undefined;
}

/** No real table has a higher request rate, and simulating it would never finish. */
const maxRequestRate = 1e8;

function readRate(text: string): readonly RateSegment[] | undefined {
  const parts = text.split(",").map(readRatePart);
  return parts.every((part) => part !== undefined) ? parts : undefined;
}

/** Parses "80/s", "80/s:1min" or "0..4000/s:10min". */
function readRatePart(text: string): RateSegment | undefined {
  const [rates = "", time, ...more] = text.split(":");
  const [first = "", last = first, ...others] = rates.split("..");
  const unit = /\/.*$/.exec(last)?.[0] ?? "";
  const from = within(parseRate(first.includes("/") ? first : first + unit), 0, maxRequestRate);
  const to = within(parseRate(last), 0, maxRequestRate);
  const length = time === undefined ? undefined : readLength(time);
  if (from === undefined || to === undefined || more.length + others.length > 0) return undefined;
  if (time === undefined) return { from, to };
  return length === undefined ? undefined : { from, to, length };
}

/** The hot key of the "hot" distribution. */
const hotKey = "hot-key";

function readKeys(text: string): KeyChoice | undefined {
  const segments = text.split(":");
  const keys = within(parseCount(segments.at(-1)!), 1, 1 << 30);
  if (keys === undefined) return undefined;
  const [kind = "", parameter = ""] = segments;
  if (segments.length === 1 || (segments.length === 2 && kind === "uniform"))
    return uniformKeys({ keys });
  if (segments.length === 2 && kind === "sequential") return sequential({ keys });
  if (segments.length !== 3) return undefined;
  const exponent = /^\d+(\.\d+)?$/.test(parameter) ? within(Number(parameter), 0, 20) : undefined;
  const share = parseShare(parameter);
  if (kind === "zipf" && exponent !== undefined) return zipf({ keys, exponent });
  if (kind === "latest" && exponent !== undefined) return latest({ keys, exponent });
  if (kind !== "hot" || share === undefined) return undefined;
  return hotSpot({ share, of: [hotKey], others: uniformKeys({ keys }) });
}

/** Parses a list such as "state,owner". */
function readNames(text: string): readonly string[] | undefined {
  const names = text.split(",").map((name) => name.trim());
  return names.every((name) => name !== "") ? names : undefined;
}

function readSortKeys(text: string): SortChoice | undefined {
  if (text === "time") return timeSortable;
  if (text === "random") return randomIds;
  const sortKeyCount = within(parseCount(text), 1, 1e9);
  return sortKeyCount === undefined ? undefined : drawnSorts({ of: sortKeyCount });
}

/** Parses a list such as "state=3,shop=zipf:0.99:1000,until=1h". */
function readAttributes(text: string): WorkloadOverrides["attributes"] {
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
