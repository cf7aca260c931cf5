/**
 * The evidence that every consistency result needs: a workload request observed an item that the
 * workload had written. Final reads come after recovery, and every replica starts with the initial
 * items, so those can show a violation but cannot support a pass.
 */

import { precedes } from "../../sim/client/event-order.ts";
import { isWrite, type Operation } from "../../sim/client/history.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { itemName, toItemKey } from "../../sim/parts/requests/item-key.ts";
import { createUnknownFinding, type Finding } from "../contracts/property.ts";
import { getRegionlessItemName } from "./global-item-name.ts";
import { defineView } from "./history-index.ts";
import { getOperationItem, mayProduce } from "./possible-writes.ts";
import { splitTransactions } from "./single-item-operations.ts";
import { matchesSortCondition } from "./sort-order.ts";

/** Whether the response depends on the item's state. Blind writes are legal in any order. */
export const observesState = ({ kind, condition, outcome }: Operation): boolean =>
  outcome !== "info" && (kind === "get" || kind === "update" || condition !== undefined);

/**
 * Turns a pass without evidence into an unknown result.
 * @param examined the requests whose responses the check examined
 * @param noun names one such request
 */
export function requireObservedWrite(
  finding: Finding,
  operations: readonly Operation[],
  examined: readonly Operation[],
  noun: string,
): Finding {
  if (finding.verdict !== "holds" || hasObservedWrite(operations, examined)) return finding;
  if (!splitTransactions(examined).some(isObserver))
    return explainMissingRequests(operations, noun);
  return createUnknownFinding(
    listWrites(operations).some(({ outcome }) => outcome === "ok")
      ? `no ${noun} observed an item that the workload had written; use fewer keys or more requests`
      : "the workload completed no write for a read to observe; add writes",
  );
}

export function explainMissingRequests(operations: readonly Operation[], noun: string): Finding {
  const sent = operations.filter(({ phase }) => phase === "load");
  const haveAllFailed = sent.length > 0 && sent.every(({ outcome }) => outcome === "info");
  const ending = haveAllFailed ? ", because all of its requests failed" : "; add such requests";
  return createUnknownFinding(`the workload completed no ${noun}${ending}`);
}

export function hasObservedWrite(
  operations: readonly Operation[],
  examined: readonly Operation[],
): boolean {
  let writes: ReturnType<typeof indexWrites> | undefined;
  return splitTransactions(examined).some((observer) => {
    if (!isObserver(observer)) return false;
    const { byItem, deletes } = (writes ??= indexWrites(operations));
    return (observer.page ? toItemReads(observer, deletes) : [observer]).some((read) =>
      byItem.get(getRegionlessItemName(read))?.some((write) => dependsOn(read, write)),
    );
  });
}

const listWrites = (operations: readonly Operation[]): readonly Operation[] =>
  splitTransactions(operations).filter(
    (each) => each.phase === "load" && each.outcome !== "fail" && isWrite(each),
  );

const indexWrites = defineView((operations) => {
  const writes = listWrites(operations);
  const deletes = writes.filter(({ kind }) => kind === "delete");
  return { byItem: groupBy(writes, getRegionlessItemName), deletes };
});

const isObserver = (operation: Operation): boolean =>
  operation.phase === "load" &&
  (operation.outcome === "ok" || operation.error === "condition-failed") &&
  (operation.page !== undefined || observesState(operation));

function dependsOn(observer: Operation, write: Operation): boolean {
  if (observer.request === write.request || precedes(observer, write)) return false;
  // Two writes must be ordered even if they overlap, but a read may ignore an unfinished write.
  if (write.outcome === "ok" && (isWrite(observer) || precedes(write, observer))) return true;
  const values = observer.siblings ?? [observer.result];
  return values.some((value) => value !== undefined && mayProduce(write, value));
}

/** A page observes the items that it returns. A table's last page also confirms the deletes in its range. */
function toItemReads(read: Operation, deletes: readonly Operation[]): readonly Operation[] {
  const { table, key } = getOperationItem(read);
  const { index, wanted } = read.range!;
  const absent = (index === undefined && read.page!.last === undefined ? deletes : [])
    .map(getOperationItem)
    .filter((each) => !wanted || (each.key === key && matchesSortCondition(wanted, each.sort)));
  const returned = read.page!.items.map((each) => ({ ...(each.of ?? each), value: each.value }));
  return [...returned, ...absent.map((each) => ({ ...each, value: undefined }))].map((each) => {
    const item = toItemKey({ ...each, table });
    return { ...read, key: itemName(item), item, result: each.value };
  });
}
