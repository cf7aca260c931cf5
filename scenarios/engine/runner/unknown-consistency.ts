import type { Driver } from "../../../sim/client/driver.ts";
import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import { nearestSuffix } from "../../../sim/parts/nearest.ts";

/** Throws a RangeError for a load that asks for a consistency, or for batches, that the system does not have. */
export function refuseUnknownConsistency(
  system: string,
  { reads, writes = {}, isolation = {}, locksReads, retries }: Driver,
  workload: Workload,
): void {
  const asked = namesIn(workload);
  refuse(`${system} has no read consistency`, asked.reads, Object.keys(reads));
  refuse(`${system} has no write consistency`, asked.writes, Object.keys(writes));
  if (!isRecorded(workload) && workload.batch !== undefined && retries?.batches !== true) {
    throw new RangeError(`${system} has no batches: leave \`batch\` out`);
  }
  if (isRecorded(workload) || !workload.mix.transaction) return;
  const levels = Object.keys(isolation);
  const { isolation: level, locks = false } = workload.transactions ?? {};
  if (levels.length === 0) {
    throw new RangeError(`${system} has no transactions of several requests: leave them out`);
  }
  if (locks && locksReads !== true) {
    throw new RangeError(`${system} has no reads that lock for a write: leave \`locks\` out`);
  }
  refuse(`${system} has no isolation`, level === undefined ? [] : [level], levels);
}

interface Names {
  readonly reads: readonly string[];
  readonly writes: readonly string[];
}

function namesIn(workload: Workload): Names {
  const { reads } = workload;
  const usual = typeof reads === "string" ? [reads] : [];
  if (!isRecorded(workload)) {
    const { queries, writeConsistency } = workload;
    const byIndex = queries?.index?.reads;
    return {
      reads: typeof byIndex === "string" ? [...usual, byIndex] : usual,
      writes: writeConsistency === undefined ? [] : [writeConsistency],
    };
  }
  const named: { reads: Set<string>; writes: Set<string> } = {
    reads: new Set(usual),
    writes: new Set(),
  };
  for (const call of workload.arrivals.log.calls ?? []) {
    if (!("consistency" in call) || call.consistency === undefined) continue;
    const isWrite = call.kind === "put" || call.kind === "update" || call.kind === "delete";
    named[isWrite ? "writes" : "reads"].add(call.consistency);
  }
  return { reads: [...named.reads], writes: [...named.writes] };
}

function refuse(complaint: string, asked: readonly string[], known: readonly string[]): void {
  const unknown = asked.find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const expected =
    known.length === 0
      ? "expected none"
      : `expected one of ${known.join(", ")}${nearestSuffix(unknown, known)}`;
  throw new RangeError(`${complaint} "${unknown}": ${expected}`);
}
