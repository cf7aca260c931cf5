/** Formats `trace.jsonl`, which has one trace record per line, in time order. */

import { TextWriter } from "../../properties/export/text-writer.ts";
import type { Trace } from "../../sim/kernel/trace/trace.ts";

/** The trace of one case, with the time windows whose records take priority. */
export interface CaseTrace {
  readonly name: string;
  readonly trace: Trace;
  /** Times in microseconds. Both ends are inclusive. */
  readonly windows: readonly { readonly from: number; readonly until: number }[];
}

/** The maximum number of records per case, unless `--trace-all` is given. */
export const maxTraceRecords = 100_000;

/**
 * The first line counts all records and the omitted ones. Records inside a window, such as around a
 * violation, are kept first. The remaining space goes to the earliest records.
 *
 * @param limit the maximum number of records per case
 */
export function* traceLines(cases: readonly CaseTrace[], limit: number): Generator<Uint8Array> {
  const plans = cases.map((each) => {
    const ranges = selectRecords(each, limit);
    return { ...each, ranges, shown: countRecords(ranges) };
  });
  const records = sum(plans.map(({ trace }) => trace.length));
  const shown = sum(plans.map((plan) => plan.shown));
  yield line({
    records,
    shown,
    leftOut: records - shown,
    cases: plans.map((plan) => ({
      case: plan.name,
      records: plan.trace.length,
      shown: plan.shown,
    })),
  });
  for (const plan of plans) for (const range of plan.ranges) yield* encodeRecords(plan, range);
}

/** The trace records with indexes from `start` up to but excluding `end`. */
interface RecordRange {
  readonly start: number;
  readonly end: number;
}

/** Selects the records by their indexes, so that the others are never read. */
function selectRecords({ trace, windows }: CaseTrace, limit: number): readonly RecordRange[] {
  const inWindows: RecordRange[] = [];
  let covered = 0;
  for (const { from, until } of windows.toSorted((one, other) => one.from - other.from)) {
    const start = Math.max(covered, trace.indexAt(from));
    let end = Math.max(start, trace.indexAt(until));
    // The first field of a trace row is its time.
    while (end < trace.length && trace.row(end)[0] <= until) end += 1;
    inWindows.push({ start, end });
    covered = end;
  }
  let leftInside = Math.min(countRecords(inWindows), limit);
  let leftOutside = limit - leftInside;
  const selected: RecordRange[] = [];
  let previousEnd = 0;
  for (const { start, end } of [...inWindows, { start: trace.length, end: trace.length }]) {
    const before = Math.min(start - previousEnd, leftOutside);
    const inside = Math.min(end - start, leftInside);
    selected.push(
      { start: previousEnd, end: previousEnd + before },
      { start, end: start + inside },
    );
    leftOutside -= before;
    leftInside -= inside;
    previousEnd = end;
  }
  return selected.filter(({ start, end }) => end > start);
}

const countRecords = (ranges: readonly RecordRange[]): number =>
  sum(ranges.map(({ start, end }) => end - start));

function* encodeRecords({ name, trace }: CaseTrace, range: RecordRange): Generator<Uint8Array> {
  const writer = new TextWriter();
  let left = range.end - range.start;
  for (const record of trace.records(range.start)) {
    writer.field('{"case":', name);
    writer.field(',"event":', record.event);
    writer.field(',"time":', record.time);
    writer.field(',"kind":', record.kind);
    writer.field(',"role":', record.role);
    writer.field(',"from":', record.peer);
    writer.field(',"label":', record.label);
    writer.field(',"cause":', record.cause);
    writer.text("}\n");
    left -= 1;
    if (left === 0) break;
    if (writer.isFull) yield writer.take();
  }
  yield writer.take();
}

const line = (document: unknown): Uint8Array => Buffer.from(`${JSON.stringify(document)}\n`);

const sum = (counts: readonly number[]): number => counts.reduce((total, each) => total + each, 0);
