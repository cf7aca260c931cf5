import type { Operation } from "../../sim/client/history.ts";
import type { Scratch } from "../../sim/kernel/scratch.ts";
import { storedList } from "../../sim/parts/collections/stored-list.ts";
import { StoredOperations } from "./stored-operations.ts";

export interface OperationBuffer {
  push(operation: Operation): void;
  /** Returns the operations in insertion order. */
  all(): readonly Operation[];
}

/**
 * Stores a history of any length. If `scratch` is given, older operations spill out of memory into
 * it.
 */
export function createOperationBuffer(scratch?: Scratch): OperationBuffer {
  const recent: Operation[] = [];
  let stored: StoredOperations | undefined;
  /** Reused until the history grows, so that readers can share what they derive from it. */
  let list: readonly Operation[] | undefined;
  return {
    push(operation) {
      recent.push(operation);
      if (scratch === undefined) return;
      const { held: memoryLimit } = scratch;
      // After the first spill, spill in smaller batches.
      if (recent.length < (stored ? memoryLimit / 8 : memoryLimit)) return;
      stored ??= new StoredOperations(scratch);
      // The most recent operations may still be in progress, so they stay in memory.
      const retained = Math.floor(memoryLimit / 16);
      for (const older of recent.splice(0, recent.length - retained)) stored.push(older);
    },
    all() {
      if (stored === undefined) return recent;
      for (const one of recent.splice(0)) stored.push(one);
      if (list?.length !== stored.length) list = storedList(stored);
      return list;
    },
  };
}
