import type { Trace, TraceRecord } from "../../sim/kernel/trace/trace.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";

/** Selects the trace records to export. */
export interface Interval {
  /** Times in microseconds. Both ends are inclusive. */
  readonly from: number;
  readonly until: number;
  /** The maximum number of events. ShiViz is slow to draw tens of thousands. */
  readonly most: number;
}

/** A vector clock: the number of known events of each role (a simulated process). */
type VectorClock = Readonly<Record<string, number>>;

/**
 * Formats a trace with vector clocks for ShiViz (bitbucket.org/bestchai/shiviz). Each event has one
 * line with its role and clock, and one line with its description. Events before the interval are
 * treated as known to all roles.
 */
export function formatShivizLines(trace: Trace, interval: Interval): Generator<string> {
  validateOptions("exportShiviz", interval, { from: true, until: true, most: true });
  return generateLines(trace, interval);
}

function* generateLines(
  trace: Trace,
  { from, until, most: maxEvents }: Interval,
): Generator<string> {
  const clocks = new Map<string, VectorClock>();
  const clocksByEvent = new Map<number, VectorClock>();
  let count = 0;
  for (const record of trace.records()) {
    const { time, role, event, cause } = record;
    if (role === undefined || event === undefined || time < from) continue;
    if (time > until || count === maxEvents) return;
    count += 1;
    const localClock = clocks.get(role) ?? {};
    const merged = mergeClocks(
      localClock,
      cause === undefined ? undefined : clocksByEvent.get(cause),
    );
    const clock = { ...merged, [role]: (localClock[role] ?? 0) + 1 };
    clocks.set(role, clock);
    clocksByEvent.set(event, clock);
    yield `${role} ${JSON.stringify(clock)}\n${describeRecord(record)}\n`;
  }
}

function mergeClocks(localClock: VectorClock, other: VectorClock | undefined): VectorClock {
  if (other === undefined) return localClock;
  const merged = { ...localClock };
  for (const [role, count] of Object.entries(other)) {
    merged[role] = Math.max(count, merged[role] ?? 0);
  }
  return merged;
}

function describeRecord({ kind, label, peer, time }: TraceRecord): string {
  const sender = peer === undefined ? "" : ` from ${peer}`;
  const description = kind === "message" ? label : `${kind} ${label}`;
  return `${description}${sender} at ${(time / 1_000).toFixed(3)} ms`;
}
