/**
 * Parses CloudWatch metrics of a table's consumed capacity, from AWS CLI output or a console CSV
 * export.
 */

import { parse } from "csv-parse/sync";
import { detectFileKind } from "../file-kind.ts";
import { asObjectArray, isObject, type JsonObject, tryParseJson } from "../parsing.ts";
import { createTimeReader } from "../request-log/time-reader.ts";

/** The capacity consumed from one data point until the next. */
export interface Consumption {
  /** Microseconds since an arbitrary origin. */
  readonly time: number;
  readonly units: number;
  /** The number of requests, if the file provides it. */
  readonly requests?: number;
}

export interface Metrics {
  readonly read: readonly Consumption[];
  readonly write: readonly Consumption[];
  /** The length of one data point in µs, if the file states it. */
  readonly period?: number;
  /** Throttle events per data point, in `units`. Each is a request that was not served. */
  readonly throttled?: { readonly read: readonly Consumption[]; readonly write: readonly Consumption[] };
  /** Sentences about the columns that were ignored and the assumptions that were made. */
  readonly remarks?: readonly string[];
}

type Direction = "read" | "write";

export const looksLikeMetrics = (beginning: string): boolean =>
  /^\s*[{[]/.test(beginning)
    ? detectFileKind(beginning)?.is === "CloudWatch metrics"
    : parseDirection(beginning) !== undefined;

/** @throws RangeError if the file has no consumed capacity metrics */
export function readMetrics(text: string): Metrics {
  const metrics: Record<Direction, Consumption[]> = { read: [], write: [] };
  const document = tryParseJson(text);
  if (isObject(document)) addDocument(document, metrics);
  else addCsv(text, metrics);
  if (metrics.read.length + metrics.write.length === 0) {
    throw new RangeError(
      "it has no consumed capacity data; expected the Sum of ConsumedReadCapacityUnits or ConsumedWriteCapacityUnits",
    );
  }
  for (const each of [metrics.read, metrics.write])
    each.sort((one, other) => one.time - other.time);
  return metrics;
}

function parseDirection(label: unknown): Direction | undefined {
  const [, direction] = /Consumed(Read|Write)CapacityUnits/i.exec(String(label)) ?? [];
  return direction?.toLowerCase() as Direction | undefined;
}

function addDocument(document: JsonObject, metrics: Record<Direction, Consumption[]>): void {
  const direction = parseDirection(document.Label);
  for (const point of asObjectArray(document.Datapoints)) {
    const { Timestamp, Sum, SampleCount } = point;
    if (direction !== undefined) addDataPoint(metrics[direction], Timestamp, Sum, SampleCount);
  }
  for (const { Label, Id, Timestamps, Values } of asObjectArray(document.MetricDataResults)) {
    const metricDirection = parseDirection(Label) ?? parseDirection(Id);
    if (metricDirection === undefined || !Array.isArray(Timestamps) || !Array.isArray(Values))
      continue;
    Timestamps.forEach((time, index) => {
      addDataPoint(metrics[metricDirection], time, Values[index]);
    });
  }
}

/**
 * Parses a CSV export. Its header rows name each column's metric, and the first column holds the
 * timestamps.
 */
function addCsv(text: string, metrics: Record<Direction, Consumption[]>): void {
  const rows = parse(text, { relax_column_count: true, relax_quotes: true, trim: true });
  const columns: (Direction | undefined)[] = [];
  for (const [time = "", ...values] of rows) {
    values.forEach((value, column) => {
      columns[column] ??= parseDirection(value);
      const metricDirection = columns[column];
      if (metricDirection !== undefined && value !== "")
        addDataPoint(metrics[metricDirection], time, Number(value));
    });
  }
}

const parseTime = createTimeReader(false);

function addDataPoint(
  to: Consumption[],
  timestamp: unknown,
  units: unknown,
  requests?: unknown,
): void {
  const time = parseTime(String(timestamp), typeof timestamp === "number" ? "s" : undefined);
  if (typeof time !== "number" || typeof units !== "number" || !(units >= 0)) return;
  to.push({ time, units, ...(typeof requests === "number" ? { requests } : {}) });
}
