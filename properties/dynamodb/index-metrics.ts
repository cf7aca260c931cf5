/** Metrics of what GSIs cost writers, as observed by clients. */

import type { Operation } from "../../sim/client/history.ts";
import type { Measure } from "../result.ts";

/**
 * `unitsPerPut` is the WCU that a put consumes on the table and all its GSIs, and
 * `indexUnitsPerPut` is the GSIs' part. `refusedByIndex` counts the writes throttled by GSI back
 * pressure. Returns no metrics if no table has an index.
 */
export function computeIndexMetrics(operations: readonly Operation[]): Record<string, Measure> {
  const puts = operations.filter(
    ({ kind, indexUnits }) => kind === "put" && indexUnits !== undefined,
  );
  const throttled = operations.filter(
    ({ throttle, kind }) =>
      throttle?.reason.startsWith("IndexWrite") === true && (kind as string) !== "query",
  );
  if (puts.length === 0 && throttled.length === 0) return {};
  const perPut = (units: number): Measure => ({ value: units / puts.length, unit: "units" });
  const onIndexes = puts.reduce((sum, { indexUnits = 0 }) => sum + indexUnits, 0);
  const onTable = puts.reduce((sum, { units = 0 }) => sum + units, 0);
  return {
    ...(puts.length === 0
      ? {}
      : { unitsPerPut: perPut(onTable + onIndexes), indexUnitsPerPut: perPut(onIndexes) }),
    refusedByIndex: { value: throttled.length, unit: "count" },
  };
}
