/**
 * Simulates the application code that processes a batch of stream records. The code fails on any
 * record whose partition key is `spec.poison`. `spec.partial` is set if it reports partial batch
 * failures.
 */

import { parseItemKey } from "../../../../parts/items/primary-key.ts";
import type { StreamRecord } from "../messages.ts";
import type { ConsumerState, Totals } from "./state.ts";

/** True if the application code fails on these records. */
export const failsOn = (
  { setup: { spec } }: ConsumerState,
  records: readonly StreamRecord[],
): boolean => spec.poison !== undefined && findFirstFailure(spec.poison, records) !== -1;

const findFirstFailure = (poison: string, records: readonly StreamRecord[]): number =>
  records.findIndex(({ key }) => parseItemKey(key).partition === poison);

/**
 * Returns the records that the code completes: all of them or, if it reports partial batch
 * failures, those before the first failure.
 */
export function getCompletedRecords(
  { setup: { spec } }: ConsumerState,
  records: readonly StreamRecord[],
): readonly StreamRecord[] {
  if (spec.partial !== true || spec.poison === undefined) return records;
  const failureIndex = findFirstFailure(spec.poison, records);
  return failureIndex > 0 ? records.slice(0, failureIndex) : records;
}

export function applyRecords(state: ConsumerState, records: readonly StreamRecord[]): void {
  if (state.setup.spec.kind === "aggregate")
    state.totals = records.reduce(addToTotals, state.totals);
  else state.archived += records.length;
}

/** Updates the totals by the difference between a record's old and new images. */
function addToTotals({ items, sum }: Totals, { event, before, after }: StreamRecord): Totals {
  const itemDelta = event === "INSERT" ? 1 : event === "REMOVE" ? -1 : 0;
  return { items: items + itemDelta, sum: sum + toNumber(after?.value) - toNumber(before?.value) };
}

const toNumber = (value: unknown): number => (typeof value === "number" ? value : 0);
