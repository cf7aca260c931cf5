/** Formats `trace.jsonl`, which has one trace record per line, in time order. */

import { memoizeText } from "../../properties/export/memoize-text.ts";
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
export function* traceLines(cases: readonly CaseTrace[], limit: number): Generator<string> {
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
  for (const plan of plans) for (const range of plan.ranges) yield* formatRecords(plan, range);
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

/** Concatenates each line from cached fields, which is several times faster than `JSON.stringify`. */
function* formatRecords(
  { name, trace }: CaseTrace,
  { start, end }: RecordRange,
): Generator<string> {
  const head = `{"case":${JSON.stringify(name)}`;
  const [formatKind, formatRole, formatPeer, formatLabel] = [
    createFieldFormatter("kind"),
    createFieldFormatter("role"),
    createFieldFormatter("from"),
    createFieldFormatter("label"),
  ];
  let left = end - start;
  for (const { event, time, kind, role, peer, label, cause } of trace.records(start)) {
    const names = `${formatKind(kind)}${role === undefined ? "" : formatRole(role)}${peer === undefined ? "" : formatPeer(peer)}${formatLabel(label)}`;
    yield `${head}${event === undefined ? "" : `,"event":${event}`},"time":${time}${names}${cause === undefined ? "" : `,"cause":${cause}`}}\n`;
    left -= 1;
    if (left === 0) return;
  }
}

const createFieldFormatter = (name: string): ((text: string) => string) =>
  memoizeText((text) => `,"${name}":${JSON.stringify(text)}`);

const line = (document: unknown): string => `${JSON.stringify(document)}\n`;

const sum = (counts: readonly number[]): number => counts.reduce((total, each) => total + each, 0);
