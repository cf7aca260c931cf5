/** Finds conditional writes that returned a timeout error, and the reads that followed them. */

import { isStrong, isWrite, type Operation } from "../../../sim/client/history.ts";

interface TimedOutWrite {
  readonly write: Operation;
  /** The later SERIAL reads of the same key. Never empty. */
  readonly afterwards: readonly Operation[];
}

export function findTimedOutWrites(operations: readonly Operation[]): readonly TimedOutWrite[] {
  const reads = groupSerialReads(operations);
  return findTimedOutPuts(operations)
    .map((write) => ({
      write,
      afterwards: (reads.get(write.key) ?? []).filter(({ invoked }) => invoked > write.completed!),
    }))
    .filter(({ afterwards }) => afterwards.length > 0);
}

function groupSerialReads(
  operations: readonly Operation[],
): ReadonlyMap<string, readonly Operation[]> {
  const reads = new Map<string, Operation[]>();
  for (const operation of operations) {
    const { kind, outcome, key } = operation;
    if (kind !== "get" || outcome !== "ok" || !isStrong(operation)) continue;
    const list = reads.get(key);
    if (list === undefined) reads.set(key, [operation]);
    else list.push(operation);
  }
  return reads;
}

/**
 * Finds the puts of unique values for which the coordinator reported a timeout. Client-side
 * timeouts are excluded, because the coordinator may still be processing the write.
 */
function findTimedOutPuts(operations: readonly Operation[]): readonly Operation[] {
  const writers = new Map<string, number>();
  const puts = operations.filter(({ kind }) => isWrite({ kind }));
  const identifyWrite = ({ key, argument }: Operation): string => `${key} ${argument}`;
  for (const put of puts)
    writers.set(identifyWrite(put), (writers.get(identifyWrite(put)) ?? 0) + 1);
  return puts.filter(
    (put) =>
      put.kind === "put" &&
      put.outcome === "info" &&
      put.error === "write-timeout" &&
      writers.get(identifyWrite(put)) === 1,
  );
}
