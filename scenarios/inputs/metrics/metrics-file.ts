/** CloudWatch's metrics of a table's consumed units, as the AWS CLI prints them and the console saves them. */

import { parse } from "csv-parse/sync";
import { kindOf } from "../file-kind.ts";
import { isObject, jsonIn, type Part, partsIn } from "../parsing.ts";
import { timeReader } from "../request-log/time-reader.ts";

/** What was consumed from an instant on, until the next value. */
export interface Consumption {
  /** µs since an origin that is the file's own affair. */
  readonly time: number;
  readonly units: number;
  /** How many requests that was, where the file says. */
  readonly requests?: number;
}

export interface Metrics {
  readonly read: readonly Consumption[];
  readonly write: readonly Consumption[];
}

type Direction = keyof Metrics;

export const looksLikeMetrics = (beginning: string): boolean =>
  /^\s*[{[]/.test(beginning)
    ? kindOf(beginning)?.is === "CloudWatch metrics"
    : directionIn(beginning) !== undefined;

/** @throws RangeError, whose message is a sentence on the file, for metrics that tell no load */
export function readMetrics(text: string): Metrics {
  const found: Record<Direction, Consumption[]> = { read: [], write: [] };
  const document = jsonIn(text);
  if (isObject(document)) addDocument(document, found);
  else addTable(text, found);
  if (found.read.length + found.write.length === 0) {
    throw new RangeError(
      "its metrics tell no load; expected the Sum of ConsumedReadCapacityUnits or ConsumedWriteCapacityUnits",
    );
  }
  for (const each of [found.read, found.write]) each.sort((one, other) => one.time - other.time);
  return found;
}

function directionIn(label: unknown): Direction | undefined {
  const [, direction] = /Consumed(Read|Write)CapacityUnits/i.exec(String(label)) ?? [];
  return direction?.toLowerCase() as Direction | undefined;
}

function addDocument(document: Part, found: Record<Direction, Consumption[]>): void {
  const direction = directionIn(document.Label);
  for (const point of partsIn(document.Datapoints)) {
    const { Timestamp, Sum, SampleCount } = point;
    if (direction !== undefined) add(found[direction], Timestamp, Sum, SampleCount);
  }
  for (const { Label, Id, Timestamps, Values } of partsIn(document.MetricDataResults)) {
    const of = directionIn(Label) ?? directionIn(Id);
    if (of === undefined || !Array.isArray(Timestamps) || !Array.isArray(Values)) continue;
    Timestamps.forEach((time, index) => {
      add(found[of], time, Values[index]);
    });
  }
}

/** Lines above the values name each column's metric; the first column has the times. */
function addTable(text: string, found: Record<Direction, Consumption[]>): void {
  const rows = parse(text, { relax_column_count: true, relax_quotes: true, trim: true });
  const columns: (Direction | undefined)[] = [];
  for (const [time = "", ...values] of rows) {
    values.forEach((value, column) => {
      columns[column] ??= directionIn(value);
      const of = columns[column];
      if (of !== undefined && value !== "") add(found[of], time, Number(value));
    });
  }
}

const timeOf = timeReader(false);

function add(to: Consumption[], written: unknown, units: unknown, requests?: unknown): void {
  const time = timeOf(String(written), typeof written === "number" ? "s" : undefined);
  if (typeof time !== "number" || typeof units !== "number" || !(units >= 0)) return;
  to.push({ time, units, ...(typeof requests === "number" ? { requests } : {}) });
}
