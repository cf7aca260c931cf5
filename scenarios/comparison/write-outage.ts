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
  const writes = load.filter(isChange);
  const writesUnsupported =
    writes.some(({ error }) => error === "unsupported") && !hasWritten(writes);
  const awaited = readsAreFirstSteps ? load : writes;
  if (writesUnsupported || awaited.length === 0) return {};
  const operations = awaited.map(asWrite);
  const { length } = longestOutage({ operations }, 0 as SimTime, loadEnds as SimTime);
  return { longestOutage: { value: length / 1_000, unit: "ms" } };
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
