import type { Operation } from "../../sim/client/history.ts";

interface Selection {
  /** The length of the history when it was filtered. A history in progress grows in place. */
  readonly length: number;
  readonly workload: readonly Operation[];
}

const selections = new WeakMap<readonly Operation[], Selection>();

/**
 * Returns the workload's operations, without preloaded items, TTL deletes and the checker's final
 * reads. All metrics share the result, so each history is filtered only once.
 */
export function listWorkloadOperations(operations: readonly Operation[]): readonly Operation[] {
  const cached = selections.get(operations);
  if (cached?.length === operations.length) return cached.workload;
  const workload = operations.filter(({ phase }) => phase === "load");
  selections.set(operations, { length: operations.length, workload });
  return workload;
}
