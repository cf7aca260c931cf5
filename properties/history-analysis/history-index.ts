/**
 * The index of a history consists of views: selections, groupings and orders of its operations.
 * A view is computed when it is first read, and all checks, metrics and facts then share it.
 *
 * Only a sealed list has an index. The views of any other list are computed on each call, because a
 * run in progress appends operations and completes earlier ones in place.
 */

import { getEnd } from "../../sim/client/event-order.ts";
import { isWrite, type Operation } from "../../sim/client/history.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";

type Operations = readonly Operation[];
type View<Result> = (operations: Operations) => Result;

const indexes = new WeakMap<Operations, Map<View<unknown>, unknown>>();

/** A longer history keeps only its selections, so that its groupings are not all in memory at once. */
const maxIndexedOperations = 1 << 18;

/** Declares that neither the list nor its operations will change again. */
export function sealOperations(operations: Operations): Operations {
  if (!indexes.has(operations)) indexes.set(operations, new Map());
  return operations;
}

/** @param compute must depend only on the operations */
export const defineView =
  <Result>(compute: View<Result>, maxLength = maxIndexedOperations): View<Result> =>
  (operations) => {
    const index = operations.length <= maxLength ? indexes.get(operations) : undefined;
    if (index === undefined) return compute(operations);
    if (!index.has(compute)) index.set(compute, compute(operations));
    return index.get(compute) as Result;
  };

/** Defines a view that is a list of operations. It is sealed if its source is. */
export const defineListView = (compute: View<Operations>, maxLength?: number): View<Operations> =>
  defineView((operations) => {
    const list = compute(operations);
    return indexes.has(operations) ? sealOperations(list) : list;
  }, maxLength);

/** A history of any length keeps a selection, which costs one bit per spilled operation. */
export const defineSelection = (includes: (operation: Operation) => boolean): View<Operations> =>
  defineListView((operations) => operations.filter(includes), Number.POSITIVE_INFINITY);

/** Groups operations by item name, in order of invocation. Split transactions first. */
export const groupByItem = defineView(
  (operations): ReadonlyMap<string, Operations> => groupBy(operations, ({ key }) => key),
);

/** Like `groupByItem`, for the writes alone. */
export const groupWritesByItem = defineView(
  (operations): ReadonlyMap<string, Operations> =>
    groupBy(operations, (each) => (isWrite(each) ? each.key : undefined)),
);

export const indexByRequest = defineView(
  (operations): ReadonlyMap<number, Operation> =>
    new Map(operations.map((each) => [each.request, each])),
);

export const hasSucceeded = ({ outcome, completed }: Operation): boolean =>
  outcome === "ok" && completed !== undefined;

/** Lists the successful operations in the order of their responses. */
export const listByCompletion = defineListView((operations) =>
  operations.filter(hasSucceeded).sort((one, other) => getEnd(one) - getEnd(other)),
);
