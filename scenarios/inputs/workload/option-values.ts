/** Parsers of the values of table and workload options. Each returns undefined for an invalid one. */

import {
  hotSpot,
  type KeyChoice,
  latest,
  prefixed,
  scrambledZipf,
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
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import { parseNonNegative } from "../../../sim/parts/text/number-syntax.ts";
import type { DescribedScaling, DescribedUpdate } from "../../engine/described-table.ts";
import type { RateSegment } from "../../engine/overrides/rate-schedule.ts";
import type { WorkloadOverrides } from "../../engine/overrides/workload-overrides.ts";
import { type NamedParts, type Scalar, splitScalar, toNamedParts } from "./option-record.ts";
import { parseAmount, parseCount, parseRate, parseShare } from "./quantities.ts";
import type { IndexCapacity } from "./table-overrides.ts";

export const within = (value: number | undefined, min: number, max: number): number | undefined =>
  value !== undefined && value >= min && value <= max ? value : undefined;

export function readUnits(value: Scalar): number | undefined {
  return within(parseCount(value), 1, 1e9);
}

/** Parses provisioned capacity: "25", "1..25", or "1..25:50%" with a target utilization. */
export function readProvisioned(value: Scalar): DescribedScaling | undefined {
  const [bounds = "", share, ...more] = splitScalar(value, ":");
  const [first = "", last = first, ...others] = splitScalar(bounds, "..");
  const [min, max] = [readUnits(first), readUnits(last)];
  const target = share === undefined ? undefined : within(parseShare(share), 0.2, 0.9);
  if (min === undefined || max === undefined || max < min) return undefined;
  if (more.length + others.length > 0 || (share !== undefined && target === undefined)) {
    return undefined;
  }
  return target === undefined ? { least: min, most: max } : { least: min, most: max, target };
}

/** Parses the capacity of every GSI, or a list such as "by-day=100,by-state=1..25". */
export function readIndexCapacity(value: Scalar | NamedParts): IndexCapacity | undefined {
  if (typeof value !== "object" && splitScalar(value, "=").length === 1)
    return readProvisioned(value);
  const byName = new Map<string, DescribedScaling>();
  for (const [name, units = ""] of toNamedParts(value)) {
    const capacity = readProvisioned(units);
    if (capacity === undefined || byName.has(name)) return undefined;
    byName.set(name, capacity);
  }
  return { byName };
}

/** Parses capacity changes such as "5min:on-demand,20min:100/50". */
export function readUpdates(value: Scalar): readonly DescribedUpdate[] | undefined {
  if (typeof value === "number") return undefined;
  const updates = value.split(",").map((part): DescribedUpdate | undefined => {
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
export const maxDuration = 31 * 86_400_000_000;

export function readLength(value: Scalar, min = 1): Duration | undefined {
  if (typeof value === "number") return undefined;
  return within(parseDuration(value), min, maxDuration) as Duration | undefined;
}

/** No real table has a higher request rate, and simulating it would never finish. */
const maxRequestRate = 1e8;

/** Parses phases such as "100/s:55min,5000/s:5min", which may end with ",repeat". */
export function readRate(value: Scalar): readonly RateSegment[] | undefined {
  if (typeof value === "number") {
    const rate = within(parseAmount(value), 0, maxRequestRate);
    return rate === undefined ? undefined : [{ from: rate, to: rate }];
  }
  const phases = value.replace(/,\s*repeat\s*$/, "");
  const parts = phases
    .split(",")
    .map(readRatePart)
    .filter((part) => part?.length !== 0);
  if (parts.length === 0 || !parts.every((part) => part !== undefined)) return undefined;
  return phases === value ? parts : [...parts.slice(0, -1), { ...parts.at(-1)!, repeats: true }];
}

/** Parses "80/s", "80/s:1min" or "0..4000/s:10min". */
function readRatePart(text: string): RateSegment | undefined {
  const [rates = "", time, ...more] = text.split(":");
  const [first = "", last = first, ...others] = rates.split("..");
  const unit = /\/.*$/.exec(last)?.[0] ?? "";
  const from = within(parseRate(first.includes("/") ? first : first + unit), 0, maxRequestRate);
  const to = within(parseRate(last), 0, maxRequestRate);
  const length = time === undefined ? undefined : readLength(time, 0);
  if (from === undefined || to === undefined || more.length + others.length > 0) return undefined;
  if (time === undefined) return { from, to };
  return length === undefined ? undefined : { from, to, length };
}

const hotKey = "hot-key";

export function readKeys(value: Scalar): KeyChoice | undefined {
  const segments = splitScalar(value === "latest" ? "latest:0.99:10000" : value, ":");
  const keys = within(parseCount(segments.at(-1)!), 1, 1 << 30);
  if (keys === undefined) return undefined;
  const [kind = "", parameter = ""] = segments;
  if (segments.length === 1 || (segments.length === 2 && kind === "uniform"))
    return uniformKeys({ keys });
  if (segments.length === 2 && kind === "sequential") return sequential({ keys });
  if (segments.length !== 3) return undefined;
  const exponent = within(parseNonNegative(parameter), 0, 20);
  const share = parseShare(parameter);
  if (kind === "zipf" && exponent !== undefined) return zipf({ keys, exponent });
  if (kind === "scrambled-zipf" && exponent !== undefined) return scrambledZipf({ keys, exponent });
  if (kind === "latest" && exponent !== undefined) return latest({ keys, exponent });
  if (kind !== "hot" || share === undefined) return undefined;
  return hotSpot({ share, of: [hotKey], others: uniformKeys({ keys }) });
}

/** Parses a list such as "state,owner". */
export function readNames(value: Scalar): readonly string[] | undefined {
  const names = `${value}`.split(",").map((name) => name.trim());
  return names.every((name) => name !== "") ? names : undefined;
}

export function readSortKeys(value: Scalar): SortChoice | undefined {
  if (value === "time") return timeSortable;
  if (value === "random") return randomIds;
  const sortKeyCount = within(parseCount(value), 1, 1e9);
  return sortKeyCount === undefined ? undefined : drawnSorts({ of: sortKeyCount });
}

/** Parses a list such as "state=3,shop=zipf:0.99:1000,until=1h". */
export function readAttributes(value: Scalar | NamedParts): WorkloadOverrides["attributes"] {
  const attributes = toNamedParts(value).map(([name, values = ""]) => {
    if (name === "") return undefined;
    const expires = typeof values === "string" ? parseDuration(values) : undefined;
    if (expires !== undefined) {
      const from = Math.round(expires / 1e6);
      return { name, values: { kind: "instants" as const, from, below: from + 1 } };
    }
    const keys = readKeys(values);
    return keys && { name, values: prefixed({ prefix: `${name}-`, keys }) };
  });
  return attributes.every((each) => each !== undefined) ? attributes : undefined;
}
