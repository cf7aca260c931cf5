/** What the load consumed and what that costs, beside what can be predicted from sizes alone. */

import { type History, type Operation, paysForWrites } from "../../sim/client/history.ts";
import { billOf } from "../../sim/parts/prices.ts";
import { partsByItem } from "../histories/by-item.ts";
import { eachExpected } from "../histories/expected-units.ts";
import type { Measure } from "../result.ts";

/** Empty where nothing was consumed. */
export const bill = (history: History): Record<string, Measure> => ({
  ...prediction(history),
  ...price(history),
});

/**
 * Units counted on the table alone, and those predicted from the kinds and sizes of the same answers:
 * equal when both are right (claim H7). Where a size is not certain the larger of the possible figures is taken, so
 * the prediction is an upper bound then; `unitsUncertain` counts such answers, and those of which
 * nothing can be predicted, which count in neither. Empty where sizes are not known at all.
 */
function prediction(history: History): Record<string, Measure> {
  const tally = { counted: 0, read: 0, write: 0, uncertain: 0, predicted: 0 };
  for (const part of partsByItem(history)) {
    for (const [operation, possible] of eachExpected(part)) {
      if (operation.phase !== "load") continue;
      if (possible.length !== 1) tally.uncertain += 1;
      const most = possible.at(-1);
      if (most === undefined) continue;
      tally.predicted += 1;
      tally.counted += (operation.units ?? 0) - (operation.localIndexUnits ?? 0);
      tally[sideOf(operation)] += most;
    }
  }
  if (tally.predicted === 0) return {};
  return {
    units: units(tally.counted),
    predictedUnits: units(tally.read + tally.write),
    predictedReadUnits: units(tally.read),
    predictedWriteUnits: units(tally.write),
    unitsUncertain: { value: tally.uncertain, unit: "count" },
  };
}

/**
 * At the prices on demand, whatever the table is billed by: a rate is easier to compare. The price of
 * a million is that of a million requests that succeeded, with all that was paid beside them.
 */
function price({ operations }: History): Record<string, Measure> {
  let [read, write, succeeded] = [0, 0, 0];
  for (const operation of operations) {
    const billed = billedUnits(operation);
    read += billed.read;
    write += billed.write;
    if (operation.phase === "load" && operation.outcome === "ok") succeeded += 1;
  }
  if (read + write === 0) return {};
  const { nanodollars } = billOf({ "on-demand-read-unit": read, "on-demand-write-unit": write });
  const cost: Record<string, Measure> = {
    billedReadUnits: units(read),
    billedWriteUnits: units(write),
    onDemandCost: { value: nanodollars / 1_000, unit: "µ$" },
  };
  if (succeeded === 0) return cost;
  return {
    ...cost,
    onDemandCostPerMillion: { value: nanodollars / (1_000 * succeeded), unit: "$" },
  };
}

const units = (value: number): Measure => ({ value, unit: "units" });

const sideOf = (operation: Operation): "read" | "write" =>
  paysForWrites(operation) ? "write" : "read";

/** Units consumed in each second of the run, by its number. */
type PerSecond = ReadonlyMap<number, { readonly read: number; readonly write: number }>;

/**
 * Capacity for the busiest second, bought from the first second with a request to the last and billed
 * by the hour whether used or not. `capacityUsed` is the share of it that was, by price. On demand a
 * unit costs as much as `breakEvenUtilisation` of `parts/prices.ts` says: 28.9 % used is as dear.
 * Empty where nothing was consumed.
 */
export function provisionedBill(history: History): Record<string, Measure> {
  const seconds = unitsPerSecond(history);
  if (seconds.size === 0) return {};
  const all = [...seconds.values()];
  const sum = (of: "read" | "write"): number => all.reduce((total, each) => total + each[of], 0);
  const most = (of: "read" | "write"): number =>
    all.reduce((most, each) => Math.max(most, each[of]), 0);
  // In the order of time, as operations are.
  const numbers = [...seconds.keys()];
  const lasted = numbers.at(-1)! - numbers[0]! + 1;
  const bought = hourly(most("read") * lasted, most("write") * lasted);
  const used = hourly(sum("read"), sum("write"));
  const onDemand = billOf({
    "on-demand-read-unit": sum("read"),
    "on-demand-write-unit": sum("write"),
  }).nanodollars;
  return {
    provisionedCost: { value: bought / 1_000, unit: "µ$" },
    capacityUsed: { value: used / bought, unit: "share" },
    provisionedToOnDemand: { value: bought / onDemand, unit: "times" },
  };
}

function unitsPerSecond({ operations }: History): PerSecond {
  const seconds = new Map<number, { read: number; write: number }>();
  for (const operation of operations) {
    const { read, write } = billedUnits(operation);
    if (read + write === 0) continue;
    const second = Math.floor(operation.invoked / 1_000_000);
    const units = seconds.get(second) ?? { read: 0, write: 0 };
    units.read += read;
    units.write += write;
    seconds.set(second, units);
  }
  return seconds;
}

/** Nanodollars of so many units for a second each, not rounded: seconds are a sliver of an hour. */
function hourly(readSeconds: number, writeSeconds: number): number {
  const { nanodollars } = billOf({
    "provisioned-read-unit-hour": readSeconds,
    "provisioned-write-unit-hour": writeSeconds,
  });
  return nanodollars / 3_600;
}

export interface BilledUnits {
  readonly read: number;
  /** Those of indexes and of other Regions among them: a replicated unit costs what any other does. */
  readonly write: number;
}

/** Nothing for the reads after the load, which no customer asks. Items that expire are paid for. */
export function billedUnits(operation: Operation): BilledUnits {
  const { phase, units = 0, indexUnits = 0, otherRegionUnits = 0 } = operation;
  if (phase === "audit") return nothing;
  return paysForWrites(operation)
    ? { read: 0, write: units + indexUnits + otherRegionUnits }
    : { read: units, write: 0 };
}

const nothing: BilledUnits = { read: 0, write: 0 };
