/**
 * Chooses the items to read after all faults have healed: a bounded number of the most frequently
 * used keys.
 */

import type { AnyCall } from "../../../../sim/client/call.ts";
import { listCallItems } from "../../../../sim/client/call-items.ts";
import { isGeneratedSortKey } from "../../../../sim/client/workload/sort-keys.ts";
import {
  getTransferOptions,
  listAccounts,
  listHottestKeys,
} from "../../../../sim/client/workload/transactions.ts";
import { isRecorded, type Workload } from "../../../../sim/client/workload/workload.ts";
import { type ItemKey, itemName, toItemKey } from "../../../../sim/parts/requests/item-key.ts";

export const maxFinalReads = 400;

/**
 * Lists the keys that are known in advance. If keys are generated during the run, each client
 * instead reads the keys that it remembers.
 *
 * @param loads the number of workloads that share the time for final reads
 */
export function listFinalReadKeys(workload: Workload, loads = 1): readonly ItemKey[] {
  const bound = Math.ceil(maxFinalReads / loads);
  if (isRecorded(workload)) {
    const { table } = workload;
    const { calls, keys, keyNames, sorts } = workload.arrivals.log;
    if (calls !== undefined) return listDistinctItems(calls).slice(0, bound);
    if (sorts !== undefined) {
      const items = new Map<string, ItemKey>();
      for (let entry = 0; entry < sorts.length && items.size < bound; entry += 1) {
        const item = toItemKey({ key: keyNames[keys[entry]!]!, sort: sorts[entry], table });
        items.set(itemName(item), item);
      }
      return [...items.values()];
    }
    return keyNames.slice(0, bound).map((key) => toItemKey({ key, table }));
  }
  const { table, sort } = workload;
  if (isGeneratedSortKey(sort)) return [];
  const transfers = getTransferOptions(workload);
  if (transfers !== undefined) return listAccounts(workload, transfers).slice(0, bound);
  const names = listHottestKeys(workload, bound);
  if (sort?.kind !== "drawn") return names.map((key) => toItemKey({ key, table }));
  return names
    .flatMap((key) =>
      Array.from({ length: Math.min(sort.of, bound) }, (_, sortIndex) =>
        toItemKey({ key, sort: sortIndex, table }),
      ),
    )
    .slice(0, bound);
}

function listDistinctItems(calls: readonly AnyCall[]): ItemKey[] {
  const items = new Map<string, ItemKey>();
  for (const call of calls) {
    for (const item of listCallItems(call)) items.set(itemName(item), item);
  }
  return [...items.values()];
}
