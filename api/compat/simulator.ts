/** Released functions of `quorate/sim/*` that Quorate itself no longer uses. */

import { splitIntoCells } from "../../scenarios/inputs/request-log/csv-cells.ts";
import { readTable } from "../../scenarios/inputs/request-log/csv-log.ts";
import { createObjectReader } from "../../scenarios/inputs/request-log/json-entry.ts";
import {
  type FieldLookup,
  type LogEntry,
  parseLogEntry,
} from "../../scenarios/inputs/request-log/log-entry.ts";
import { createTimeReader } from "../../scenarios/inputs/request-log/time-reader.ts";
import type { TimeUnit } from "../../scenarios/inputs/request-log/timestamp.ts";
import { readUnits } from "../../sim/parts/items/capacity-units.ts";
import type { LedgerEntry } from "../../sim/systems/dynamodb/transactions/ledger.ts";

/** @deprecated Use `readLog` from `sim/client/recorded-log`, which reads whole files. */
export const splitCsvLine = (line: string): readonly string[] | undefined =>
  splitIntoCells([line], ",")[0];

const spelling = { time: createTimeReader(false), decimalComma: false };

/** @deprecated Use `parseLogEntry`. */
export const rowOf = (fields: FieldLookup, unit: TimeUnit | undefined): LogEntry | string =>
  parseLogEntry(0, fields, unit, spelling);

/** @deprecated Use `readLog` from `sim/client/recorded-log`, which reads whole files. */
export type LogFormat = "twitter" | "csv" | "jsonl";

/** @deprecated Use `readLog` from `sim/client/recorded-log`, which reads whole files. */
export interface LineReader {
  readonly format: LogFormat;
  readonly hasHeader: boolean;
  read(line: string): LogEntry | string;
}

/** @deprecated Use `readLog` from `sim/client/recorded-log`, which reads whole files. */
export function readerFor(firstLines: readonly string[]): LineReader {
  const jsonLineCount = firstLines.filter((line) => line.trimStart().startsWith("{")).length;
  if (jsonLineCount * 2 > firstLines.length) return jsonReader();
  const { format, hasHeader } = readTable(firstLines, []);
  return {
    format: format as "twitter" | "csv",
    hasHeader,
    read(line) {
      const entry = [...readTable(firstLines, [[...firstLines, line]]).entries].at(-1);
      if (entry === undefined) return "the line is blank";
      return "why" in entry ? entry.why : entry;
    },
  };
}

function jsonReader(): LineReader {
  const reader = createObjectReader();
  const read = (line: string): LogEntry | string => {
    try {
      const value: unknown = JSON.parse(line);
      if (typeof value === "object" && value !== null) return reader.read(0, value);
    } catch {
      // Invalid JSON gets the same result as JSON that is not an object.
    }
    return "not a JSON object";
  };
  return { format: "jsonl", hasHeader: false, read };
}

/**
 * Returns the entries whose time is out of order by more than `tolerance`, with the reason for
 * each.
 *
 * @deprecated Logs are sorted by time, and `findTimeOutliers` finds outliers.
 */
export function timesOutOfOrder(
  times: readonly number[],
  tolerance: number,
): ReadonlyMap<number, string> {
  const outOfOrder = new Map<number, string>();
  let latest = Number.NEGATIVE_INFINITY;
  times.forEach((time, index) => {
    const nextTwoTimes = [times[index + 1] ?? time, times[index + 2] ?? Number.POSITIVE_INFINITY];
    const [lowest, highest] = [Math.min(...nextTwoTimes), Math.max(...nextTwoTimes)];
    if (time < latest - tolerance) {
      outOfOrder.set(
        index,
        `the time is ${formatSeconds(latest - time)} before that of an earlier line`,
      );
    } else if (highest < time - tolerance && lowest >= latest - tolerance) {
      outOfOrder.set(
        index,
        `the time is ${formatSeconds(time - highest)} ahead of the lines after it`,
      );
    } else if (index === 0 && lowest - time > day && highest - lowest <= day) {
      outOfOrder.set(
        index,
        `the time is ${formatSeconds(lowest - time)} before the lines after it`,
      );
    } else latest = Math.max(latest, time);
  });
  return outOfOrder;
}

const day = 86_400_000_000;
const formatSeconds = (micros: number): string => `${Math.round(micros / 1_000) / 1_000} s`;

/** @deprecated The response to a repeated transaction includes its cost. */
export const replayUnits = ({ actions }: LedgerEntry): number =>
  actions.reduce(
    (sum, { action }) => sum + 2 * readUnits("bytes" in action ? action.bytes : 0, "strong"),
    0,
  );
