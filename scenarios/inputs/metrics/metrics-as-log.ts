/**
 * The requests that a table's metrics stand for. A value says how much was consumed in its minute, and not by
 * whom: requests are spread over the minute and over keys, each of the size that is told or follows.
 */

import { bytesText, countOf, countText } from "../../../properties/number-text.ts";
import { chooseKeyName, type KeyChoice, zipf } from "../../../sim/client/workload/keys.ts";
import { streamsOf } from "../../../sim/kernel/random/random.ts";
import { readUnits, writeUnits } from "../../../sim/parts/capacity-units.ts";
import type { Consumption, Metrics } from "./metrics-file.ts";

/** What metrics do not say. */
export interface Spread {
  readonly keys?: KeyChoice | undefined;
  readonly itemBytes?: number | undefined;
}

export interface MetricsLog {
  /** A request log, in pieces. */
  readonly pieces: Iterable<string>;
  /** What was taken for granted. */
  readonly remark: string;
}

/** As long as a log may be. */
const mostRequests = 20_000_000;

const usualKeys = 10_000;

/** @throws RangeError, whose message is a sentence on the file, for more requests than a run can have */
export function metricsAsLog(metrics: Metrics, { keys, itemBytes }: Spread): MetricsLog {
  const bytes = itemBytes ?? sizeIn(metrics);
  const perRequest = { get: readUnits(bytes, "eventual"), put: writeUnits(0, bytes) };
  const minutes = minutesOf(metrics, perRequest);
  const sum = (of: "get" | "put"): number => minutes.reduce((all, each) => all + each[of], 0);
  const [gets, puts] = [sum("get"), sum("put")];
  if (gets + puts > mostRequests) {
    throw new RangeError(
      `its metrics stand for ${countText(gets + puts)} requests; expected at most 20 million, such as those of its busiest minutes`,
    );
  }
  const spread =
    keys === undefined ? `${countText(usualKeys)} keys by Zipf's law` : "the keys of --keys";
  return {
    pieces: linesOf(minutes, keys ?? zipf({ keys: usualKeys, exponent: 0.99 }), bytes),
    remark: `its units were taken for ${countOf(gets, "eventual read")} and ${countOf(puts, "write")} of items of ${bytesText(bytes)}, spread over ${spread}${itemBytes === undefined || keys === undefined ? "; --keys and --item-bytes say it better" : ""}`,
  };
}

/** A write's mean size, where the file has the number of requests; else one unit's. */
function sizeIn({ write }: Metrics): number {
  const counted = write.filter(({ requests = 0 }) => requests > 0);
  const units = counted.reduce((sum, each) => sum + each.units, 0);
  const requests = counted.reduce((sum, each) => sum + each.requests!, 0);
  return requests === 0 ? 1_024 : Math.max(1, Math.round(units / requests)) * 1_024;
}

interface Minute {
  /** µs */
  readonly from: number;
  readonly length: number;
  get: number;
  put: number;
}

function minutesOf(
  { read, write }: Metrics,
  perRequest: Readonly<Record<"get" | "put", number>>,
): readonly Minute[] {
  const length = periodOf([...read, ...write]);
  const minutes = new Map<number, Minute>();
  for (const [of, values] of [["get", read] as const, ["put", write] as const]) {
    for (const { time, units } of values) {
      const minute = minutes.get(time) ?? { from: time, length, get: 0, put: 0 };
      minute[of] += Math.round(units / perRequest[of]);
      minutes.set(time, minute);
    }
  }
  return [...minutes.values()].sort((one, other) => one.from - other.from);
}

const minute = 60_000_000;

/** From one value to the next: the shortest time between two. */
function periodOf(values: readonly Consumption[]): number {
  const times = [...new Set(values.map(({ time }) => time))].sort((one, other) => one - other);
  const gaps = times.slice(1).map((time, index) => time - times[index]!);
  return gaps.reduce((least, gap) => Math.min(least, gap), gaps[0] ?? minute);
}

function* linesOf(minutes: readonly Minute[], keys: KeyChoice, bytes: number): Generator<string> {
  const stream = streamsOf(0)("metrics");
  const u32 = (): number => stream.u32();
  const state = { next: 0, stride: 1 };
  const begin = minutes[0]?.from ?? 0;
  yield "time_us,operation,key,bytes\n";
  for (const { from, length, get, put } of minutes) {
    const count = get + put;
    let written = 0;
    for (let request = 0; request < count; request += 1) {
      // Evenly mixed, and at a time of luck in its own part of the minute.
      const writes = Math.round(((request + 1) * put) / count) > written;
      if (writes) written += 1;
      const within = (request + u32() / 0x1_0000_0000) / count;
      const time = Math.floor(from - begin + within * length);
      const key = chooseKeyName(keys, state, { inserts: writes, counter: false }, u32);
      yield `${time},${writes ? "put" : "get"},${key},${bytes}\n`;
    }
  }
}
