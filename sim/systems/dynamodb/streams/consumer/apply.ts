/**
 * Simulates the application code that processes a batch of stream records. The code fails on any
 * record whose partition key is `spec.poison`.
 */

import { parseItemKey } from "../../../../parts/items/primary-key.ts";
import type { StreamApplied } from "../facts.ts";
import type { StreamRecord } from "../messages.ts";
import { isIdempotent } from "./spec.ts";
import type { ConsumerEffects, ConsumerState, ShardReader, Totals } from "./state.ts";

export const findFirstFailure = (poison: string, records: readonly StreamRecord[]): number =>
  records.findIndex(({ key }) => parseItemKey(key).partition === poison);

function applyRecords(state: ConsumerState, records: readonly StreamRecord[]): void {
  if (state.setup.spec.kind === "aggregate")
    state.totals = records.reduce(addToTotals, state.totals);
  else state.archived += records.length;
}

export function applyAndReport(
  state: ConsumerState,
  { id: shard }: ShardReader,
  applied: readonly StreamRecord[],
  effects: ConsumerEffects,
): void {
  applyRecords(state, applied);
  const records = applied.map(({ sequence, key }) => ({ sequence, key }));
  const fact: StreamApplied = { kind: "stream-applied", shard, records };
  effects.note(fact);
}

/** An idempotent copy ignores a change that is older than the one that it has, even after a delete. */
export function updateCopy({ copy, setup }: ConsumerState, records: readonly StreamRecord[]): void {
  if (copy === undefined) return;
  for (const { key, sequence, after } of records) {
    if (isIdempotent(setup.spec) && sequence <= (copy.items.get(key)?.sequence ?? 0)) continue;
    const item = { key, sequence, value: after?.value };
    copy.items.set(key, item);
    copy.unwritten.push(item);
  }
}

/** Updates the totals by the difference between a record's old and new images. */
function addToTotals({ items, sum }: Totals, { event, before, after }: StreamRecord): Totals {
  const itemDelta = event === "INSERT" ? 1 : event === "REMOVE" ? -1 : 0;
  return { items: items + itemDelta, sum: sum + toNumber(after?.value) - toNumber(before?.value) };
}

const toNumber = (value: unknown): number => (typeof value === "number" ? value : 0);
