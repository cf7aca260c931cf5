/** Formats `trace.jsonl`, which has one trace record per line, in time order. */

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
  const plans = cases.map((each) => ({ ...each, ...selectRecords(each, limit) }));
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
  for (const plan of plans) yield* formatRecords(plan);
}

interface TraceSelection extends CaseTrace {
  readonly shown: number;
  /** The number of records to keep outside the windows, counting from the start. */
  readonly early: number;
  /** The number of records to keep inside the windows. */
  readonly close: number;
}

function selectRecords(
  { trace, windows }: CaseTrace,
  limit: number,
): Omit<TraceSelection, keyof CaseTrace> {
  // The first field of a trace row is its time.
  let recordsInWindows = 0;
  for (let index = 0; index < trace.length; index += 1) {
    if (isWithin(windows, trace.row(index)[0])) recordsInWindows += 1;
  }
  const close = Math.min(recordsInWindows, limit);
  const early = Math.min(trace.length - recordsInWindows, limit - close);
  return { shown: close + early, early, close };
}

function* formatRecords({ name, trace, windows, early, close }: TraceSelection): Generator<string> {
  const remaining = { early, close };
  for (const { event, time, kind, role, peer, label, cause } of trace.records()) {
    const category = isWithin(windows, time) ? "close" : "early";
    if (remaining[category] === 0) continue;
    remaining[category] -= 1;
    yield line({ case: name, event, time, kind, role, from: peer, label, cause });
  }
}

const isWithin = (windows: CaseTrace["windows"], time: number): boolean =>
  windows.some(({ from, until }) => time >= from && time <= until);

const line = (document: unknown): string => `${JSON.stringify(document)}\n`;

const sum = (counts: readonly number[]): number => counts.reduce((total, each) => total + each, 0);
