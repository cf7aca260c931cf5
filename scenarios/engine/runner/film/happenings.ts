/** What a trace has of a short interval: who caused what. */

import type { Trace, TraceRecord } from "../../../../sim/kernel/trace/trace.ts";

export interface Happenings {
  readonly records: readonly TraceRecord[];
  readonly byEvent: ReadonlyMap<number, TraceRecord>;
}

/** A busy interval is read up to here. */
const mostRecords = 100_000;

export function happenings(trace: Trace, from: number, until: number): Happenings {
  const records: TraceRecord[] = [];
  for (const record of trace.records(trace.indexAt(from))) {
    if (record.time > until || records.length >= mostRecords) break;
    records.push(record);
  }
  const events = records.flatMap((record) =>
    record.event === undefined ? [] : [[record.event, record] as const],
  );
  return { records, byEvent: new Map(events) };
}

const isWait = ({ kind }: TraceRecord): boolean => kind === "timer" || kind === "start";

/**
 * The event with all that led to it, last first: back to where somebody had only waited, or to where
 * the interval begins.
 */
export function pathTo(last: TraceRecord, { byEvent }: Happenings): readonly TraceRecord[] {
  const path = [last];
  for (let at = last; !isWait(at) || at === last; ) {
    const before = at.cause === undefined ? undefined : byEvent.get(at.cause);
    if (before === undefined) break;
    path.push(before);
    at = before;
  }
  return path;
}

/**
 * What these events led to: messages that were sent for them, lost ones too, and writes to disks, over
 * so many hops. What somebody does later, when a timer rings, is no consequence.
 */
export function consequences(
  of: readonly TraceRecord[],
  { records }: Happenings,
  hops: number,
): readonly TraceRecord[] {
  const away = new Map(of.flatMap(({ event }) => (event === undefined ? [] : [[event, 0]])));
  return records.filter((record) => {
    const before = record.cause === undefined ? undefined : away.get(record.cause);
    if (before === undefined || before >= hops || isWait(record)) return false;
    if (record.event !== undefined && !away.has(record.event)) away.set(record.event, before + 1);
    return record.kind === "message" || record.kind === "copy" || record.kind === "dropped";
  });
}
