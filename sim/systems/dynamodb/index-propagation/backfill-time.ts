/**
 * A table's initial `bytes` have no items, so their backfill is only a delay: one write for each
 * entry, at an assumed rate per partition. A GSI's write capacity does not shorten it (developer
 * guide, managing GSIs).
 */

import type { Duration } from "../../../kernel/time.ts";
import type { Config } from "../config.ts";
import { countInitialPartitions } from "../partitions.ts";
import type { IndexSpec, TableSpec } from "../tables.ts";

const writeUnitBytes = 1_024;

export function computeStoredBackfillTime(
  table: TableSpec,
  index: IndexSpec,
  config: Config,
): Duration {
  const { bytes } = table;
  if (!bytes) return 0 as Duration;
  const { projection = "all", coverage = 1 } = index;
  const { storedItemBytes = writeUnitBytes } = index;
  const projectedBytes =
    projection === "all" ? storedItemBytes : projection === "keys-only" ? 0 : projection.bytes;
  const entryUnits = Math.ceil(Math.min(storedItemBytes, projectedBytes) / writeUnitBytes) || 1;
  const units = (bytes / storedItemBytes) * coverage * entryUnits;
  const rate = config.backfillRate * countInitialPartitions(table);
  return Math.ceil((units / rate) * 1e6) as Duration;
}
