/**
 * Replication also reads a global table's stream, so the developer guide (ServiceQuotas) recommends
 * at most one other reader. DynamoDB still serves additional readers, and so does the simulator.
 */

import type { ConsumerSpec } from "../streams/consumer/spec.ts";
import type { TableSpec } from "../tables.ts";

/** Returns a warning for each global table whose stream has more than one reader. */
export const listStreamReaderWarnings = (
  tables: readonly TableSpec[],
  consumers: readonly ConsumerSpec[],
): readonly string[] =>
  tables.flatMap(({ name, replica }) => {
    const readers = consumers.filter(({ table }) => table === name).map((reader) => reader.name);
    if (replica === undefined || readers.length < 2) return [];
    return [
      `DynamoDB may throttle ${readers.join(", ")}: AWS recommends at most one reader for a global table's stream, but ${name} has ${readers.length}.`,
    ];
  });
