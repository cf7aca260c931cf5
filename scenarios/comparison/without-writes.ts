/** How long nobody's write was acknowledged, although somebody waited for one. */

import type { Measures } from "../../properties/property.ts";
import { isWrite, type Operation } from "../../sim/client/history.ts";
import { longestOutage } from "../../sim/client/outage.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { Script, ScriptOperation } from "../engine/shrinking/script.ts";

/** Whether it changes an item, or several in a transaction. */
export const isChange = ({ kind }: { readonly kind: ScriptOperation["call"]["kind"] }): boolean =>
  kind !== "batch" && (isWrite({ kind }) || kind === "transact-write" || kind === "transaction");

export const hasWritten = (operations: readonly Operation[]): boolean =>
  operations.some((one) => isChange(one) && one.outcome === "ok");

/** Whether all that is asked changes something: then reads are the first steps of writes. */
export const onlyChanges = ({ operations }: Script): boolean =>
  operations.every(
    ({ call }) => isChange(call) || (call.kind === "get" && call.move !== undefined),
  );

/**
 * `longestOutage`; absent where nobody asked for a write that the system knows. Whoever counts reads before it
 * writes: while its read has no answer it waits to write as well.
 */
export function withoutWrites(
  load: readonly Operation[],
  loadEnds: number,
  readsAreFirstSteps: boolean,
): Measures {
  const asked = load.filter(isChange);
  const knowsNone = asked.some(({ error }) => error === "unsupported") && !hasWritten(asked);
  const awaited = readsAreFirstSteps ? load : asked;
  if (knowsNone || awaited.length === 0) return {};
  const operations = awaited.map(asWrite);
  const { length } = longestOutage({ operations }, 0 as SimTime, loadEnds as SimTime);
  return { longestOutage: { value: length / 1_000, unit: "ms" } };
}

/** A read is waited for as a write is, and acknowledges none. */
const asWrite = (operation: Operation): Operation => {
  const { kind, outcome } = operation;
  const isAnsweredRead = !isChange(operation) && outcome === "ok";
  return kind === "put"
    ? operation
    : { ...operation, kind: "put", outcome: isAnsweredRead ? "fail" : outcome };
};
