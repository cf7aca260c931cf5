import type { Trace, TraceKind, TraceRecord } from "../../../sim/kernel/trace/trace.ts";
import { readTraceFile } from "../../run-store/trace-file.ts";
import type { CasePair } from "./case-pairs.ts";
import { describeDivergence, findDivergence, type TraceDivergence } from "./difference.ts";
import { compareFile, type FileComparison } from "./file-comparison.ts";

export const compareTraces = (
  path: string,
  pairs: readonly CasePair[],
  isOtherVersion: boolean,
): FileComparison =>
  compareFile(path, () => {
    const traces = readTraceFile(path);
    const renamed = new Map<string, string>();
    for (const [index, { stored, trace }] of pairs.entries()) {
      const before = traces[index];
      if (before?.name !== stored.name) throw new RangeError(`it has no case "${stored.name}"`);
      const difference = isOtherVersion
        ? findEventDifference(stored.name, before.trace, trace, renamed)
        : findDivergence(stored.name, before.trace, trace);
      if (difference !== undefined) return { status: "different", difference };
    }
    const remarks = [...renamed].map(([old, now]) => `"${old}" in the trace is now "${now}"`);
    return { status: "same", remarks };
  });

/** These records are labeled with a machine name, so a different label means a different event. */
const machineKinds = new Set<TraceKind>(["crash", "restart", "pause", "resume", "wipe"]);

/**
 * Finds the first difference between traces of different versions. Ignores changes that do not
 * affect behavior: coverage marks, and a label that is consistently replaced by a new one. Adds
 * such labels to `renamed`.
 */
export function findEventDifference(
  name: string,
  stored: Trace,
  rerun: Trace,
  renamed: Map<string, string>,
): TraceDivergence | undefined {
  const isSameLabel = ({ kind, label: old }: TraceRecord, { label }: TraceRecord): boolean => {
    if (old === label || renamed.get(old) === label) return true;
    if (machineKinds.has(kind) || renamed.has(old)) return false;
    if (rerun.labels.includes(old) || stored.labels.includes(label)) return false;
    if ([...renamed.values()].includes(label)) return false;
    renamed.set(old, label);
    return true;
  };
  const [before, after] = [skipCoveragePoints(stored), skipCoveragePoints(rerun)];
  for (;;) {
    const [old, now] = [before.next().value, after.next().value];
    if (old === undefined && now === undefined) return undefined;
    if (old && now && isSameExceptLabel(old, now) && isSameLabel(old, now)) continue;
    return describeDivergence(name, old, now);
  }
}

const isSameExceptLabel = (old: TraceRecord, now: TraceRecord): boolean =>
  old.time === now.time &&
  old.kind === now.kind &&
  old.role === now.role &&
  old.peer === now.peer &&
  old.cause === now.cause;

function* skipCoveragePoints(trace: Trace): Generator<TraceRecord, undefined> {
  for (const record of trace.records()) if (record.kind !== "mark") yield record;
}
