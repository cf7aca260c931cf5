/** Finds conditional writes that returned a timeout error, and the reads that followed them. */

import { precedes } from "../../../../sim/client/event-order.ts";
import { isStrong, isWrite, type Operation } from "../../../../sim/client/history.ts";
import { groupBy } from "../../../../sim/parts/collections/group-by.ts";

interface TimedOutWrite {
  readonly write: Operation;
  /** The later SERIAL reads of the same key. Never empty. */
  readonly afterwards: readonly Operation[];
}

export function findTimedOutWrites(operations: readonly Operation[]): readonly TimedOutWrite[] {
  const reads = groupBy(operations.filter(isSerialRead), ({ key }) => key);
  return findTimedOutPuts(operations)
    .map((write) => ({
      write,
      afterwards: (reads.get(write.key) ?? []).filter((read) => precedes(write, read)),
    }))
    .filter(({ afterwards }) => afterwards.length > 0);
}

const isSerialRead = (operation: Operation): boolean =>
  operation.kind === "get" && operation.outcome === "ok" && isStrong(operation);

/**
 * Finds the puts of unique values for which the coordinator reported a timeout. Client-side
 * timeouts are excluded, because the coordinator may still be processing the write.
 */
function findTimedOutPuts(operations: readonly Operation[]): readonly Operation[] {
  const writes = operations.filter(isWrite);
  const identifyWrite = ({ key, argument }: Operation): string => `${key} ${argument}`;
  const writesByValue = groupBy(writes, identifyWrite);
  return writes.filter(
    (put) =>
      put.kind === "put" &&
      put.outcome === "info" &&
      put.error === "write-timeout" &&
      writesByValue.get(identifyWrite(put))!.length === 1,
  );
}
