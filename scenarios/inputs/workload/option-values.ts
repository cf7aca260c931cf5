/** Parsers of the values of table and workload options. Each returns undefined for an invalid one. */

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
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import { parseNonNegative } from "../../../sim/parts/text/number-syntax.ts";
import type { DescribedScaling, DescribedUpdate } from "../../engine/described-table.ts";
import type { RateSegment } from "../../engine/overrides/rate-schedule.ts";
import type { WorkloadOverrides } from "../../engine/overrides/workload-overrides.ts";
import { parseCount, parseRate, parseShare } from "./quantities.ts";
import type { IndexCapacity } from "./table-overrides.ts";

export const within = (value: number | undefined, min: number, max: number): number | undefined =>
  value !== undefined && value >= min && value <= max ? value : undefined;

export function readUnits(text: string): number | undefined {
  return within(parseCount(text), 1, 1e9);
}

/** Parses provisioned capacity: "25", "1..25", or "1..25:50%" with a target utilization. */
export function readProvisioned(text: string): DescribedScaling | undefined {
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
export function readIndexCapacity(text: string): IndexCapacity | undefined {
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
export function readUpdates(text: string): readonly DescribedUpdate[] | undefined {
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

export function readLength(text: string): Duration | undefined {
  return within(parseDuration(text), 1, maxDuration) as Duration | undefined;
}

/** No real table has a higher request rate, and simulating it would never finish. */
const maxRequestRate = 1e8;

/** Parses phases such as "100/s:55min,5000/s:5min", which may end with ",repeat". */
export function readRate(text: string): readonly RateSegment[] | undefined {
  const phases = text.replace(/,\s*repeat\s*$/, "");
  const parts = phases.split(",").map(readRatePart);
  if (!parts.every((part) => part !== undefined)) return undefined;
  return phases === text ? parts : [...parts.slice(0, -1), { ...parts.at(-1)!, repeats: true }];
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

const hotKey = "hot-key";

export function readKeys(text: string): KeyChoice | undefined {
  const segments = (text === "latest" ? "latest:0.99:10000" : text).split(":");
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
  if (kind === "latest" && exponent !== undefined) return latest({ keys, exponent });
  if (kind !== "hot" || share === undefined) return undefined;
  return hotSpot({ share, of: [hotKey], others: uniformKeys({ keys }) });
}

/** Parses a list such as "state,owner". */
export function readNames(text: string): readonly string[] | undefined {
  const names = text.split(",").map((name) => name.trim());
  return names.every((name) => name !== "") ? names : undefined;
}

export function readSortKeys(text: string): SortChoice | undefined {
  if (text === "time") return timeSortable;
  if (text === "random") return randomIds;
  const sortKeyCount = within(parseCount(text), 1, 1e9);
  return sortKeyCount === undefined ? undefined : drawnSorts({ of: sortKeyCount });
}

/** Parses a list such as "state=3,shop=zipf:0.99:1000,until=1h". */
export function readAttributes(text: string): WorkloadOverrides["attributes"] {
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
