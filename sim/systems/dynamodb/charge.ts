/**
 * The consumed capacity reported in a response: on the table, on its indexes and in other Regions.
 */

import type { Done } from "../../parts/requests/operation.ts";

export type Charge = Pick<
  Done,
  "indexUnits" | "localIndexUnits" | "otherRegionUnits" | "replayed"
> & { readonly units: number };

/** Returns true if only the base table was charged, which is the common case. */
export const isTableOnlyCharge = (charge: Charge): boolean =>
  charge.indexUnits === undefined &&
  charge.localIndexUnits === undefined &&
  charge.otherRegionUnits === undefined &&
  charge.replayed === undefined;

/** Sums the charges of a transaction's parts. The total has index units only if some part does. */
export function sumCharges(charges: readonly Partial<Charge>[]): Charge {
  let [units, lsiUnits, inOtherRegions] = [0, 0, 0];
  let gsiUnits: number | undefined;
  for (const charge of charges) {
    const { units: tableUnits = 0, indexUnits, localIndexUnits = 0, otherRegionUnits = 0 } = charge;
    units += tableUnits;
    lsiUnits += localIndexUnits;
    inOtherRegions += otherRegionUnits;
    if (indexUnits !== undefined) gsiUnits = (gsiUnits ?? 0) + indexUnits;
  }
  return {
    units,
    ...(gsiUnits === undefined ? {} : { indexUnits: gsiUnits }),
    ...(lsiUnits === 0 ? {} : { localIndexUnits: lsiUnits }),
    ...(inOtherRegions === 0 ? {} : { otherRegionUnits: inOtherRegions }),
  };
}
