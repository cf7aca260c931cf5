/**
 * A new GSI cannot be read until it is active (developer guide, managing GSIs). AWS does not say how
 * routers learn this. In this model, each leader reports its backfilled key range to every router,
 * and the GSI is active once the ranges cover the table.
 */

import { inKeyOrder, type KeyRange } from "../../../parts/items/key-range.ts";
import type { RangeBackfilled } from "../messages/tables.ts";
import type { ReplicaEffects } from "../messages.ts";
import type { ReplicaState } from "../replication-group/state.ts";
import type { IndexSpec, TableSpec } from "../tables.ts";
import type { IndexQueue } from "./index-queues.ts";

/** The API layer keeps the status of a document table's GSIs itself. */
export const needsActivation = (table: TableSpec, index: IndexSpec): boolean =>
  index.from !== undefined && table.documents !== true;

/** Leader only: starts to report a committed backfill, once for each leader. */
export function reportBackfill(
  state: ReplicaState,
  queue: IndexQueue,
  effects: ReplicaEffects,
): void {
  if (queue.isReported || !needsActivation(state.setup.derived!.table, queue.index)) return;
  queue.isReported = true;
  sendBackfillReports(state, effects);
}

/** The reports are repeated like the control plane's announcements, for routers that missed them. */
export function sendBackfillReports(state: ReplicaState, effects: ReplicaEffects): void {
  const { config, derived } = state.setup;
  for (const { name: index, isReported } of state.propagating?.feeds ?? []) {
    if (!isReported) continue;
    for (const router of derived!.routers)
      effects.send(router, { kind: "range-backfilled", index, range: state.range });
    effects.setTimer("backfill-report", config.healthReportInterval, config.healthReportInterval);
  }
}

/** A router's knowledge of each new GSI: the backfilled ranges, merged and in key order. */
export type BackfilledRanges = ReadonlyMap<string, readonly KeyRange[]>;

/** Ranges overlap if a partition reports again after a split or a failover. */
export function addBackfilledRange(
  known: BackfilledRanges | undefined,
  { index, range }: RangeBackfilled,
): BackfilledRanges {
  const ranges = [...(known?.get(index) ?? []), range];
  const merged: KeyRange[] = [];
  for (const { from, to } of ranges.sort((left, right) => inKeyOrder(left.from, right.from))) {
    const last = merged.at(-1);
    if (last === undefined || (last.to !== undefined && last.to < from)) merged.push({ from, to });
    else if (last.to !== undefined && (to === undefined || to > last.to))
      merged[merged.length - 1] = { from: last.from, to };
  }
  return new Map(known).set(index, merged);
}

export function isBackfilled(known: BackfilledRanges | undefined, index: string): boolean {
  const first = known?.get(index)?.[0];
  return first?.from === "" && first.to === undefined;
}
