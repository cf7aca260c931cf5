/** Groups the writes of a history by item, and computes an item's states when a read needs them. */

import { type History, isWrite, type Operation } from "../../../sim/client/history.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { getRegionlessItemName } from "../global-item-name.ts";
import { splitTransactions } from "../single-item-operations.ts";
import { ItemStates } from "./item-states.ts";

export interface WrittenItems {
  /** The writes that may have taken effect. The replicas of a global table count as one item. */
  readonly writes: ReadonlyMap<string, readonly Operation[]>;
  getStates(name: string): ItemStates;
}

export function indexWrittenItems({ operations, finalState }: History): WrittenItems {
  const writes = groupBy(splitTransactions(operations), (each) =>
    isWrite(each) && each.outcome !== "fail" ? getRegionlessItemName(each) : undefined,
  );
  for (const write of finalState?.serviceWrites ?? []) writes.get(write.key)?.push(write);
  const states = new Map<string, ItemStates>();
  const unwritten = new ItemStates([]);
  return {
    writes,
    getStates(name) {
      if (writes.has(name) && !states.has(name))
        states.set(name, new ItemStates(writes.get(name)!, finalState?.timeToLive));
      return states.get(name) ?? unwritten;
    },
  };
}
