/**
 * Computes the capacity that the workload consumed and its cost, and compares it with a prediction
 * from item sizes alone.
 */

import { consumesWriteUnits, type History, type Operation } from "../../sim/client/history.ts";
import { computeBill } from "../../sim/parts/items/prices.ts";
import { splitHistoryByItem } from "../history-analysis/by-item.ts";
import { iterateExpectedUnits } from "../history-analysis/expected-units.ts";
import type { Measure } from "../results/measure.ts";

/** Returns the predicted units and the on-demand cost, or no metrics if nothing was consumed. */
export const measureConsumption = (history: History): Record<string, Measure> => ({
  ...predictUnits(history),
  ...computeOnDemandCost(history),
});

/**
 * Compares the units consumed on the base table with the units predicted from the types and sizes
 * of the same responses. The two should be equal, because billing is predictable (claim H7).
 * Returns no metrics if no sizes are known.
 *
 * If a size is uncertain, the largest possible value is used, so the prediction is an upper bound.
 * A response that cannot be predicted at all is excluded from both totals. `responsesWithUncertainCapacity` counts
 * both kinds of response.
 */
function predictUnits(history: History): Record<string, Measure> {
  const tally = { counted: 0, read: 0, write: 0, uncertain: 0, predicted: 0 };
  for (const part of splitHistoryByItem(history)) {
    for (const [operation, possible] of iterateExpectedUnits(part, "load")) {
      if (possible.length !== 1) tally.uncertain += 1;
      const upperBound = possible.at(-1);
      if (upperBound === undefined) continue;
      tally.predicted += 1;
      tally.counted += (operation.units ?? 0) - (operation.localIndexUnits ?? 0);
      tally[getCapacityKind(operation)] += upperBound;
    }
  }
  if (tally.predicted === 0) return {};
  return {
    units: units(tally.counted),
    predictedCapacityUnits: units(tally.read + tally.write),
    predictedReadUnits: units(tally.read),
    predictedWriteUnits: units(tally.write),
    responsesWithUncertainCapacity: { value: tally.uncertain, unit: "count" },
  };
}

/**
 * Computes the cost at on-demand prices regardless of the table's capacity mode, because a
 * per-request rate is easier to compare. The cost per million divides the total cost, including
 * failed requests, by the number of successful requests.
 */
function computeOnDemandCost({ operations }: History): Record<string, Measure> {
  let [read, write, succeeded] = [0, 0, 0];
  for (const operation of operations) {
    const billed = billedUnits(operation);
    read += billed.read;
    write += billed.write;
    if (operation.phase === "load" && operation.outcome === "ok") succeeded += 1;
  }
  if (read + write === 0) return {};
  const { nanodollars } = computeBill({
    "on-demand-read-unit": read,
    "on-demand-write-unit": write,
  });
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

const getCapacityKind = (operation: Operation): "read" | "write" =>
  consumesWriteUnits(operation) ? "write" : "read";

/** The units consumed in each second of the run, keyed by second. */
type UnitsPerSecond = ReadonlyMap<number, { readonly read: number; readonly write: number }>;

/**
 * Prices enough capacity for the busiest second, from the first second with a request to the last.
 * Returns no metrics if nothing was consumed.
 */
export function provisionedBill(history: History): Record<string, Measure> {
  const seconds = unitsPerSecond(history);
  if (seconds.size === 0) return {};
  const all = [...seconds.values()];
  const sum = (direction: "read" | "write"): number =>
    all.reduce((total, each) => total + each[direction], 0);
  const getPeak = (direction: "read" | "write"): number =>
    all.reduce((max, each) => Math.max(max, each[direction]), 0);
  // The keys are in time order, because the operations are.
  const activeSeconds = [...seconds.keys()];
  const durationSeconds = activeSeconds.at(-1)! - activeSeconds[0]! + 1;
  return priceCapacity(
    { read: getPeak("read") * durationSeconds, write: getPeak("write") * durationSeconds },
    { read: sum("read"), write: sum("write") },
  );
}

/**
 * Both arguments are in unit-seconds. Utilization is weighted by price. Provisioned and on-demand
 * mode cost the same at 28.9% (`computeBreakEvenUtilization` in `sim/parts/items/prices.ts`).
 */
export function priceCapacity(capacity: BilledUnits, used: BilledUnits): Record<string, Measure> {
  const provisionedPrice = priceUnitSeconds(capacity.read, capacity.write);
  const usedPrice = priceUnitSeconds(used.read, used.write);
  const onDemand = computeBill({
    "on-demand-read-unit": used.read,
    "on-demand-write-unit": used.write,
  }).nanodollars;
  return {
    provisionedCost: { value: provisionedPrice / 1_000, unit: "µ$" },
    // Burst capacity lets a short run consume more than it was provisioned with.
    capacityUtilization: { value: Math.min(1, usedPrice / provisionedPrice), unit: "share" },
    ...(onDemand > 0 && {
      provisionedToOnDemandCostRatio: { value: provisionedPrice / onDemand, unit: "times" },
    }),
  };
}

function unitsPerSecond({ operations }: History): UnitsPerSecond {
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

/**
 * Returns the cost of these unit-seconds in nanodollars. It is not rounded, because a second is a
 * tiny fraction of an hour.
 */
function priceUnitSeconds(readSeconds: number, writeSeconds: number): number {
  const { nanodollars } = computeBill({
    "provisioned-read-unit-hour": readSeconds,
    "provisioned-write-unit-hour": writeSeconds,
  });
  return nanodollars / 3_600;
}

export interface BilledUnits {
  readonly read: number;
  /** Includes writes to indexes and other Regions, which have the same unit price. */
  readonly write: number;
}

/**
 * Returns the units billed for an operation. The checker's final reads (phase "audit") are free,
 * because no customer would send them. Items that expire are still billed.
 */
export function billedUnits(operation: Operation): BilledUnits {
  const { phase, units = 0, indexUnits = 0, otherRegionUnits = 0 } = operation;
  if (phase === "audit") return noUnits;
  return consumesWriteUnits(operation)
    ? { read: 0, write: units + indexUnits + otherRegionUnits }
    : { read: units, write: 0 };
}

const noUnits: BilledUnits = { read: 0, write: 0 };
