import { findCartAdditions } from "../history-analysis/cart-changes.ts";
/** Metrics that show the effect of API choices, such as read consistency and conditional writes. */

import type { History, Operation } from "../../sim/client/history.ts";
import { countLostIncrements, countLostUpdates } from "../history-analysis/lost-updates.ts";
import { countRepeatedIncrements } from "../history-analysis/repeated-increments.ts";
import type { Measures } from "../results/measure.ts";
import { listWorkloadOperations } from "./workload-operations.ts";

/**
 * Reports `requestTypes` (the number of distinct request kinds) and the mean units per read at
 * each consistency level. It adds `conditionsFailed` if any condition failed, and `lostIncrements`
 * if counters had final reads. `lostUpdates` counts those that a read-modify-write lost, if any.
 */
export function computeRequestMetrics(history: History): Measures {
  const operations = listWorkloadOperations(history.operations);
  const kinds = new Set<Operation["kind"]>();
  const [strong, eventual] = [createReadUnits(), createReadUnits()];
  let failed = 0;
  for (const { kind, consistency, outcome, error, units, neededHealing } of operations) {
    kinds.add(kind);
    if (error === "condition-failed" && !neededHealing) failed += 1;
    if (kind !== "get" || outcome !== "ok") continue;
    if (consistency !== "strong" && consistency !== "eventual") continue;
    const level = consistency === "strong" ? strong : eventual;
    level.reads += 1;
    if (units !== undefined) level.units = (level.units ?? 0) + units;
  }
  const lost = countLostIncrements(history);
  const mayIncrement = ["update", "transact-write", "transaction"] as const;
  const repeats = mayIncrement.some((kind) => kinds.has(kind))
    ? countRepeatedIncrements(history)
    : undefined;
  const overwritten =
    lost || kinds.has("put") || kinds.has("transaction") ? countLostUpdates(history) : 0;
  return {
    requestTypes: { value: kinds.size, unit: "calls" },
    ...measureMeanUnits("rcuPerStrongRead", strong),
    ...measureMeanUnits("rcuPerEventualRead", eventual),
    ...(failed === 0 ? {} : { conditionsFailed: { value: failed, unit: "count" } }),
    ...(lost === undefined ? {} : { lostIncrements: { value: lost, unit: "count" } }),
    ...(repeats === undefined ? {} : { appliedTwice: { value: repeats, unit: "count" } }),
    ...(overwritten === 0 ? {} : { lostUpdates: { value: overwritten, unit: "count" } }),
    ...(history.scopes?.hasSets && measureAdditions(history)),
  };
}

function measureAdditions(history: History): Measures {
  const { additions, lost } = findCartAdditions(history);
  if (additions.length === 0) return {};
  return {
    additions: { value: additions.length, unit: "count" },
    lostSetAdditions: { value: lost.length / additions.length, unit: "share" },
  };
}

/** The successful reads at one consistency level. `units` is undefined if none reported any. */
interface ReadUnits {
  reads: number;
  units: number | undefined;
}

const createReadUnits = (): ReadUnits => ({ reads: 0, units: undefined });

const measureMeanUnits = (name: string, { reads, units }: ReadUnits): Measures =>
  units === undefined ? {} : { [name]: { value: units / reads, unit: "units" } };
