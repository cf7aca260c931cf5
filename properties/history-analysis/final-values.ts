/** Pairs the writes to each item with the values that the item had at the end of the run. */

import type { OperationSpan } from "../../sim/client/event-order.ts";
import {
  type FinalState,
  type History,
  isWrite,
  type Operation,
} from "../../sim/client/history.ts";
import { getRegionlessItemName } from "./global-item-name.ts";
import { getOperationItem } from "./possible-writes.ts";
import { splitTransactions } from "./single-item-operations.ts";

/** A client's final read of an item, or an inspection of its replicas. */
export interface FinalValue extends Pick<Operation, "key">, OperationSpan {
  /** The item's value, or its concurrent values. The value of an absent item is undefined. */
  readonly values: readonly Operation["result"][];
}

export type ItemWrite = Operation & { readonly isRolledBack?: boolean };

export interface WrittenItem {
  /** The writes to the item in all Regions, including those of transactions. */
  readonly writes: ItemWrite[];
  readonly finalValues: FinalValue[];
  /** A final read that may be stale, so that it shows what clients see but not what was lost. */
  weakRead?: FinalValue;
}

/** Lists the items that were written. The replicas of a global table count as one item. */
export function listWrittenItems(history: History): readonly WrittenItem[] {
  const { finalState } = history;
  const items = new Map<string, WrittenItem>();
  for (const write of listItemWrites(history)) {
    const name = getRegionlessItemName(write);
    const item = items.get(name);
    if (item === undefined) items.set(name, { writes: [write], finalValues: [] });
    else item.writes.push(write);
  }
  for (const write of finalState?.serviceWrites ?? []) items.get(write.key)?.writes.push(write);
  for (const read of findFinalReads(history).values()) {
    const { key, invoked, invokedTick, completed, completedTick, siblings, result } = read;
    const item = items.get(getRegionlessItemName(read));
    if (item === undefined) continue;
    const finalValue = {
      key,
      invoked,
      invokedTick,
      completed,
      completedTick,
      values: siblings ?? [result],
    };
    if (finalState?.overridesFinalReads && finalState.read(getOperationItem(read)).length > 0)
      item.weakRead = finalValue;
    else item.finalValues.push(finalValue);
  }
  if (finalState !== undefined)
    for (const item of items.values()) inspectReplicas(item, finalState);
  return [...items.values()];
}

/** Adds the value that the replicas hold in each Region in which the item was written. */
function inspectReplicas({ writes, finalValues }: WrittenItem, { at, read }: FinalState): void {
  const inspected: string[] = [];
  for (const write of writes) {
    const { key } = write;
    if (inspected.includes(key)) continue;
    inspected.push(key);
    const values = read(getOperationItem(write));
    // The replicas are inspected after the last event, which may have the same time.
    const invoked = (at + 1) as typeof at;
    if (values.length > 0) finalValues.push({ key, invoked, completed: invoked, values });
  }
}

function listItemWrites({ operations, finalState, scopes }: History): readonly ItemWrite[] {
  const candidates = operations.filter((each) => isWrite(each) || each.parts !== undefined);
  const requests = candidates.map((attempt) => {
    const isRolledBack = attempt.outcome === "ok" && scopes?.rolledBack?.has(attempt.request);
    const operation = isRolledBack ? { isRolledBack, ...attempt } : attempt;
    if (operation.parts === undefined) return operation;
    const { token, ...transaction } = operation;
    // Without versions, an update counts as acknowledged even if the response lacks its result.
    const parts = operation.parts.filter(isWrite).map((part) => ({ ...part, version: undefined }));
    const hasToken = token !== undefined && finalState?.ignoresTokens !== true;
    return { ...transaction, parts, ...(hasToken && { token }) };
  });
  return splitTransactions(requests);
}

/** Finds the first successful final read of each key. */
export function findFinalReads({ operations }: History): Map<string, Operation> {
  const seen = new Map<string, Operation>();
  for (const operation of operations) {
    const { phase, kind, key, outcome } = operation;
    if (phase === "audit" && kind === "get" && outcome === "ok" && !seen.has(key)) {
      seen.set(key, operation);
    }
  }
  return seen;
}
