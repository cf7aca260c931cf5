/**
 * A table's initial `bytes` have no items, so their backfill is only a delay: one write for each
 * entry, at the GSI's initial write capacity (developer guide, managing GSIs).
 */

import type { Duration } from "../../../kernel/time.ts";
import { tableRate } from "../admission/allocation.ts";
import type { Config } from "../config.ts";
import { applyDefaultPeaks } from "../partitions.ts";
import type { IndexSpec, TableSpec } from "../tables.ts";

const writeUnitBytes = 1_024;

export function computeStoredBackfillTime(
  { bytes }: TableSpec,
  index: IndexSpec,
  config: Config,
): Duration {
  if (!bytes || !config.backfillsStoredData) return 0 as Duration;
  const { name, capacity = { mode: "on-demand" }, projection = "all", coverage = 1 } = index;
  const { storedItemBytes = writeUnitBytes } = index;
  const projectedBytes =
    projection === "all" ? storedItemBytes : projection === "keys-only" ? 0 : projection.bytes;
  const entryUnits = Math.ceil(Math.min(storedItemBytes, projectedBytes) / writeUnitBytes) || 1;
  const units = (bytes / storedItemBytes) * coverage * entryUnits;
  const [indexTable] = applyDefaultPeaks([{ name, capacity }], config);
  const rate = Math.max(1, tableRate(indexTable!, "write", config.tableQuota));
  return Math.ceil((units / rate) * 1e6) as Duration;
}
