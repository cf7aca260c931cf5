/** The outage of a comparison, as release 0.1.0 exported it. Runs now measure it themselves. */

import type { Measures } from "../../properties/results/measure.ts";
import { hasWritten } from "../../scenarios/comparison/requests.ts";
import type { Script, ScriptOperation } from "../../scenarios/engine/shrinking/script.ts";
import type { Operation } from "../../sim/client/history.ts";
import { longestOutage } from "../../sim/client/outage.ts";
import { mayWrite } from "../../sim/client/request-classes.ts";
import type { SimTime } from "../../sim/kernel/time.ts";

export const isChange = ({ kind }: { readonly kind: ScriptOperation["call"]["kind"] }): boolean =>
  kind !== "batch" && mayWrite({ kind });

/** A read with `move` is a step of a money transfer. */
export const hasOnlyWrites = ({ operations }: Script): boolean =>
  operations.every(
    ({ call }) => isChange(call) || (call.kind === "get" && call.move !== undefined),
  );

/** Computes `longestOutage`, which is omitted if there was no supported write. */
export function measureWriteOutage(
  operations: readonly Operation[],
  loadEnds: number,
  readsStartWrites: boolean,
): Measures {
  const writes = operations.filter(mayWrite);
  const isUnsupported = !hasWritten(writes) && writes.some(({ error }) => error === "unsupported");
  if (isUnsupported || (readsStartWrites ? operations : writes).length === 0) return {};
  const history = { operations, scopes: { startsWrite: () => readsStartWrites } };
  const { length } = longestOutage(history, 0 as SimTime, loadEnds as SimTime);
  return { longestOutage: { value: length / 1_000, unit: "ms" } };
}
