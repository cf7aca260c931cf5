import type { Driver } from "../../../../sim/client/driver.ts";
import { isRecorded, type Workload } from "../../../../sim/client/workload/workload.ts";
import { nearestSuffix } from "../../../../sim/parts/text/nearest.ts";

/**
 * @throws RangeError if the workload uses a consistency level, isolation level, batch or locking
 * read that the system does not support
 */
export function validateWorkloadSupport(
  system: string,
  { reads, writes = {}, isolation = {}, locksReads, retries, ignoresSortKeys }: Driver,
  workload: Workload,
): void {
  const requested = listRequestedLevels(workload);
  requireSupported(system, "read consistency level", requested.reads, Object.keys(reads));
  requireSupported(system, "write consistency level", requested.writes, Object.keys(writes));
  if (!isRecorded(workload) && workload.batch !== undefined && retries?.batches !== true) {
    throw new RangeError(`${system} does not support batches: remove \`batch\` from the workload`);
  }
  if (ignoresSortKeys && !isRecorded(workload) && workload.sort !== undefined) {
    throw new RangeError(
      `this ${system} system has no table with a sort key: use my-table, a scenario file or fleet()`,
    );
  }
  if (isRecorded(workload) || !workload.mix.transaction) return;
  const levels = Object.keys(isolation);
  const { isolation: level, locks = false } = workload.transactions ?? {};
  if (levels.length === 0) {
    throw new RangeError(
      `${system} does not support interactive transactions: remove them from the workload`,
    );
  }
  if (locks && locksReads !== true) {
    throw new RangeError(
      `${system} does not support locking reads: remove \`locks\` from the workload`,
    );
  }
  if (level !== undefined) requireSupported(system, "isolation level", [level], levels);
}

interface ConsistencyLevels {
  readonly reads: readonly string[];
  readonly writes: readonly string[];
}

function listRequestedLevels(workload: Workload): ConsistencyLevels {
  const { reads } = workload;
  const defaultReads = typeof reads === "string" ? [reads] : [];
  if (!isRecorded(workload)) {
    const { queries, writeConsistency } = workload;
    const indexReads = queries?.index?.reads;
    return {
      reads: typeof indexReads === "string" ? [...defaultReads, indexReads] : defaultReads,
      writes: writeConsistency === undefined ? [] : [writeConsistency],
    };
  }
  const levels = { reads: new Set<string>(defaultReads), writes: new Set<string>() };
  for (const call of workload.arrivals.log.calls ?? []) {
    if (!("consistency" in call) || call.consistency === undefined) continue;
    const isWrite = call.kind === "put" || call.kind === "update" || call.kind === "delete";
    levels[isWrite ? "writes" : "reads"].add(call.consistency);
  }
  return { reads: [...levels.reads], writes: [...levels.writes] };
}

function requireSupported(
  system: string,
  noun: string,
  requested: readonly string[],
  supported: readonly string[],
): void {
  const unknown = requested.find((name) => !supported.includes(name));
  if (unknown === undefined) return;
  const expected =
    supported.length === 0
      ? "it has no levels to choose from"
      : `expected one of ${supported.join(", ")}${nearestSuffix(unknown, supported)}`;
  throw new RangeError(`${system} does not support the ${noun} "${unknown}": ${expected}`);
}
