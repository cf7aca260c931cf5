/** Measures the longest period in which a write was pending and no write was acknowledged. */

import type { Measures } from "../../properties/property.ts";
import { isWrite, type Operation } from "../../sim/client/history.ts";
import { longestOutage } from "../../sim/client/outage.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { Script, ScriptOperation } from "../engine/shrinking/script.ts";

/** True if the operation writes an item, or several items in a transaction. */
export const isChange = ({ kind }: { readonly kind: ScriptOperation["call"]["kind"] }): boolean =>
  kind !== "batch" && (isWrite({ kind }) || kind === "transact-write" || kind === "transaction");

export const hasWritten = (operations: readonly Operation[]): boolean =>
  operations.some((operation) => isChange(operation) && operation.outcome === "ok");

/**
 * True if every request is part of a write, so that each read is the first step of a
 * read-modify-write. A read with `move` is a step of a money transfer.
 */
export const hasOnlyWrites = ({ operations }: Script): boolean =>
  operations.every(
    ({ call }) => isChange(call) || (call.kind === "get" && call.move !== undefined),
  );

/**
 * Computes `longestOutage`, which is omitted if there was no supported write. In a
 * read-modify-write, a pending read also counts as a pending write.
 */
export function measureWriteOutage(
  load: readonly Operation[],
  loadEnds: number,
  readsAreFirstSteps: boolean,
): Measures {
  const operations = listAwaitedWrites(load, readsAreFirstSteps);
  if (operations.length === 0) return {};
  const { length } = longestOutage({ operations }, 0 as SimTime, loadEnds as SimTime);
  return { longestOutage: { value: length / 1_000, unit: "ms" } };
}

/**
 * True if the workload ended during an outage of more than `deadline` µs, or during the longest
 * one. The measured outage is then a lower bound.
 */
export function endsDuringOutage(
  load: readonly Operation[],
  loadEnds: number,
  readsAreFirstSteps: boolean,
  deadline: number,
): boolean {
  const operations = listAwaitedWrites(load, readsAreFirstSteps);
  const findLongest = (from: number) =>
    longestOutage({ operations }, from as SimTime, loadEnds as SimTime);
  const last = findLongest(Math.max(0, loadEnds - deadline));
  return findLongest(0).until === loadEnds || (last.until === loadEnds && last.length >= deadline);
}

function listAwaitedWrites(load: readonly Operation[], readsAreFirstSteps: boolean): Operation[] {
  const writes = load.filter(isChange);
  if (writes.some(({ error }) => error === "unsupported") && !hasWritten(writes)) return [];
  return (readsAreFirstSteps ? load : writes).map(asWrite);
}

/**
 * Converts an operation to a put. A read then counts as pending like a write, but never as
 * acknowledged.
 */
const asWrite = (operation: Operation): Operation => {
  const { kind, outcome } = operation;
  const isAnsweredRead = !isChange(operation) && outcome === "ok";
  return kind === "put"
    ? operation
    : { ...operation, kind: "put", outcome: isAnsweredRead ? "fail" : outcome };
};
