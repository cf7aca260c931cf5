/** Estimates the capacity that first attempts requested, including those that never ran. */

import type { Operation } from "../../../../sim/client/history.ts";
import { splitAtPauses } from "../../../facts/incident-periods.ts";
import { type Period, spanPeriods } from "../../../history-analysis/periods.ts";
import { writeUnits } from "../../../history-analysis/rules/capacity-units.ts";

/** An attempt on one item or range. */
export type ItemAccess = Pick<
  Operation,
  "kind" | "key" | "item" | "range" | "bytes" | "attempt" | "invoked" | "consistency" | "units"
>;

/** Splits a transaction into its items, which share its cost. */
export function listItemAccesses(operation: Operation): readonly ItemAccess[] {
  const { parts, attempt, invoked, outcome, replayed, units } = operation;
  if (parts === undefined) return [operation];
  const minCosts = parts.map(({ bytes = 0 }) => 2 * writeUnits(0, bytes));
  // A canceled or replayed transaction does not show the full cost.
  const hasCost = outcome === "ok" && !replayed && units !== undefined;
  const excess = minCosts.reduce((rest, cost) => rest - cost, units ?? 0);
  // Reading a missing item costs only the minimum.
  const existing = parts.filter(({ kind, result }) => kind !== "get" || result !== undefined);
  return parts.map((part, index) => ({
    attempt,
    invoked,
    consistency: undefined,
    ...part,
    kind: operation.kind,
    units: hasCost
      ? minCosts[index]! + (existing.includes(part) ? excess / existing.length : 0)
      : undefined,
  }));
}

/** The shortest window in which demand is measured, in µs. A shorter one would show only a burst. */
export const minWindow = 1_000_000;

export const listBursts = (attempts: readonly Operation[], max?: number, minPause?: number) =>
  splitAtPauses(
    attempts.map(({ invoked }) => ({ from: invoked, until: invoked })),
    max,
    minPause,
  ).map(spanPeriods);

/** Leaves out the time between bursts and the retries after each, which would dilute the demand. */
export function listDemandWindows(throttled: readonly Operation[]): readonly Period[] {
  const firstAttempts = throttled.filter(({ attempt }) => attempt === 0);
  return listBursts(firstAttempts, firstAttempts.length, minWindow);
}

/**
 * Returns units per second. An attempt that did not run is priced like those of its type that did,
 * in proportion to its size. If none ran and its size is unknown, so is the demand.
 */
export function measureDemand(
  accesses: readonly ItemAccess[],
  windows: readonly Period[],
): number | undefined {
  const length = windows.reduce((sum, { from, until }) => sum + until - from, 0);
  if (length < minWindow) return undefined;
  const samples = new Map<string, { units: number; weight: number }>();
  for (const access of accesses) {
    if (!access.units) continue;
    const type = getCostType(access);
    const { units = 0, weight = 0 } = samples.get(type) ?? {};
    samples.set(type, { units: units + access.units, weight: weight + getWeight(access) });
  }
  let total = 0;
  for (const access of accesses) {
    const { attempt, invoked, units, bytes } = access;
    if (attempt > 0 || !windows.some(({ from, until }) => from <= invoked && invoked < until))
      continue;
    const sample = samples.get(getCostType(access));
    if (sample === undefined && bytes === undefined) return undefined;
    total += units || getWeight(access) * (sample ? sample.units / sample.weight : 1);
  }
  return total === 0 ? undefined : (total * 1e6) / length;
}

const getCostType = ({ kind, consistency, range, bytes }: ItemAccess): string =>
  `${kind} ${consistency} ${range?.index} ${range?.limit} ${bytes === undefined}`;

const getWeight = ({ kind, bytes = 0 }: ItemAccess): number =>
  (kind === "transact-write" ? 2 : 1) * writeUnits(0, bytes);
