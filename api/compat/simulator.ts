/** Released functions of `quorate/sim/*` that Quorate itself no longer uses. */

import { cellsOf } from "../../scenarios/inputs/request-log/csv-cells.ts";
import { readTable } from "../../scenarios/inputs/request-log/csv-log.ts";
import { objectReader } from "../../scenarios/inputs/request-log/json-entry.ts";
import {
  entryOf,
  type Fields,
  type LogEntry,
} from "../../scenarios/inputs/request-log/log-entry.ts";
import { timeReader } from "../../scenarios/inputs/request-log/time-reader.ts";
import type { TimeUnit } from "../../scenarios/inputs/request-log/timestamp.ts";
import { readUnits } from "../../sim/parts/capacity-units.ts";
import type { LedgerEntry } from "../../sim/systems/dynamodb/transactions/ledger.ts";

/** @deprecated `readLog` of `sim/client/recorded-log` reads whole files. */
export const splitCsvLine = (line: string): readonly string[] | undefined =>
  cellsOf([line], ",")[0];

const spelling = { time: timeReader(false), decimalComma: false };

/** @deprecated The name is `entryOf`. */
export const rowOf = (fields: Fields, unit: TimeUnit | undefined): LogEntry | string =>
  entryOf(0, fields, unit, spelling);

/** @deprecated `readLog` of `sim/client/recorded-log` reads whole files. */
export type LogFormat = "twitter" | "csv" | "jsonl";

/** @deprecated `readLog` of `sim/client/recorded-log` reads whole files. */
export interface LineReader {
  readonly format: LogFormat;
  readonly hasHeader: boolean;
  read(line: string): LogEntry | string;
}

/** @deprecated `readLog` of `sim/client/recorded-log` reads whole files. */
export function readerFor(firstLines: readonly string[]): LineReader {
  const objects = firstLines.filter((line) => line.trimStart().startsWith("{")).length;
  if (objects * 2 > firstLines.length) return jsonReader();
  const { format, remarks } = readTable(firstLines, []);
  return {
    format: format as "twitter" | "csv",
    hasHeader: !remarks.some((remark) => remark.startsWith("it has no header")),
    read(line) {
      const entry = [...readTable(firstLines, [[...firstLines, line]]).entries].at(-1);
      if (entry === undefined) return "the line is blank";
      return "why" in entry ? entry.why : entry;
    },
  };
}

function jsonReader(): LineReader {
  const reader = objectReader();
  const read = (line: string): LogEntry | string => {
    try {
      const value: unknown = JSON.parse(line);
      if (typeof value === "object" && value !== null) return reader.read(0, value);
    } catch {
      // As for any other text.
    }
    return "not a JSON object";
  };
  return { format: "jsonl", hasHeader: false, read };
}

/**
 * Entries whose time steps back further than `tolerance`, with the reason.
 *
 * @deprecated Logs are put in the order of their times; `strayTimes` finds the times that are far off.
 */
export function timesOutOfOrder(
  times: readonly number[],
  tolerance: number,
): ReadonlyMap<number, string> {
  const wrong = new Map<number, string>();
  let latest = Number.NEGATIVE_INFINITY;
  times.forEach((time, index) => {
    const after = [times[index + 1] ?? time, times[index + 2] ?? Number.POSITIVE_INFINITY];
    const [lowest, highest] = [Math.min(...after), Math.max(...after)];
    if (time < latest - tolerance) {
      wrong.set(index, `the time is ${span(latest - time)} before that of an earlier line`);
    } else if (highest < time - tolerance && lowest >= latest - tolerance) {
      wrong.set(index, `the time is ${span(time - highest)} ahead of the lines after it`);
    } else if (index === 0 && lowest - time > day && highest - lowest <= day) {
      wrong.set(index, `the time is ${span(lowest - time)} before the lines after it`);
    } else latest = Math.max(latest, time);
  });
  return wrong;
}

const day = 86_400_000_000;
const span = (micros: number): string => `${Math.round(micros / 1_000) / 1_000} s`;

/** @deprecated What a repeated transaction costs is in its answer. */
export const replayUnits = ({ actions }: LedgerEntry): number =>
  actions.reduce(
    (sum, { action }) => sum + 2 * readUnits("bytes" in action ? action.bytes : 0, "strong"),
    0,
  );
