/**
 * Computes capacity units from DynamoDB's published rules and the item sizes in a history, as an
 * independent reference for the units that a system reports.
 */

import { getEnd, getStart } from "../../sim/client/event-order.ts";
import {
  type History,
  isPaged,
  type Operation,
  type PartOperation,
} from "../../sim/client/history.ts";
import { groupWritesByItem } from "./history-index.ts";
import { findPossibleWrites, mayProduce, type PossibleStates } from "./possible-writes.ts";
import { readUnits, writeUnits } from "./rules/capacity-units.ts";
import { mergeTokenAttempts } from "./single-item-operations.ts";
import { omitUnobservedItems } from "./untouched-items.ts";

/**
 * Maps each charged operation, in order, to the units that it may have consumed on the base table,
 * in ascending order. The list has one value if the sizes are certain, and none if they are
 * unknown.
 */
export const computeExpectedUnits = (history: History): Map<Operation, readonly number[]> =>
  new Map(iterateExpectedUnits(history));

/**
 * Yields the expected units for one operation at a time, to save memory.
 *
 * @param phase selects the operations; by default all
 */
export function* iterateExpectedUnits(
  history: History,
  phase?: Operation["phase"],
): Generator<[operation: Operation, units: readonly number[]], void> {
  const { operations } = omitUnobservedItems(history);
  // Merge the attempts that share an idempotency token, because a replayed transaction does not
  // write again. Then split each transaction into its writes.
  const merged = mergeTokenAttempts(operations);
  const itemOperations = merged.some(({ parts }) => parts !== undefined)
    ? merged.flatMap((each) => (each.parts === undefined ? each : listTransactionWrites(each)))
    : merged;
  const writesByItem = groupWritesByItem(itemOperations);
  const items = new Map<string, ItemWrites>();
  const estimate = (operation: Operation) => {
    const { key } = operation;
    let item = items.get(key);
    if (item === undefined) items.set(key, (item = indexWrites(writesByItem.get(key) ?? [])));
    return estimateOperation(operation, item);
  };
  for (const operation of operations) {
    if (!isCharged(operation) || (phase && operation.phase !== phase)) continue;
    const isTransaction = operation.parts !== undefined;
    yield [
      operation,
      isTransaction ? estimateTransaction(operation, estimate) : estimate(operation),
    ];
  }
}

/**
 * Whether the operation has a charge that can be checked. None does if the system reports no units.
 * A failed condition is charged, whether alone or in a transaction. Two kinds of cancellation are
 * excluded: a retried one may be free, and the cost of one caused by a conflict is unknown.
 */
function isCharged({ outcome, error, units, reasons = [], attempt }: Operation): boolean {
  if (units === undefined) return false;
  if (outcome === "ok" || error === "condition-failed") return true;
  return (
    error === "transaction-canceled" &&
    attempt === 0 &&
    reasons.every((reason) => reason === "None" || reason === "ConditionalCheckFailed")
  );
}

/**
 * A transaction costs twice as much as its actions would alone. Returns no values unless every
 * action's cost is certain.
 */
function estimateTransaction(
  transaction: Operation,
  estimate: (operation: Operation) => readonly number[],
): readonly number[] {
  let units = 0;
  for (const part of toItemOperations(transaction)) {
    const possible = estimate(part);
    if (possible.length !== 1) return [];
    // A replayed transaction is charged as reads, in 4 KB steps instead of 1 KB steps.
    units += 2 * (transaction.replayed === true ? Math.ceil(possible[0]! / 4) : possible[0]!);
  }
  return [units];
}

/** What the history shows about one item. */
interface ItemWrites {
  readonly writes: readonly Operation[];
  /**
   * Every size that the item may have had. 0 means absent, and undefined means that a write's size
   * is unknown.
   */
  readonly sizes: readonly (number | undefined)[];
  /** The sizes, keyed by resulting value. Updates with an unknown result are under `anyNumber`. */
  readonly sizesByValue: ReadonlyMap<unknown, readonly (number | undefined)[]>;
}

function indexWrites(writes: readonly Operation[]): ItemWrites {
  const sizesByValue = new Map<unknown, (number | undefined)[]>();
  for (const write of writes) {
    if (write.outcome === "fail" || write.kind === "delete") continue;
    const value = write.kind === "put" ? write.argument : getUpdateResult(write);
    const sizes = sizesByValue.get(value);
    if (sizes === undefined) sizesByValue.set(value, [write.bytes]);
    else if (!sizes.includes(write.bytes)) sizes.push(write.bytes);
  }
  return { writes, sizes: [...new Set([0, ...writes.map(getSizeAfter)])], sizesByValue };
}

const getUpdateResult = ({ outcome, result }: Operation): unknown =>
  outcome === "ok" ? result : anyNumber;

function estimateOperation(operation: Operation, itemWrites: ItemWrites): readonly number[] {
  if (isPaged(operation)) return estimatePage(operation);
  return operation.kind === "get"
    ? estimateGet(operation, itemWrites)
    : estimateWrite(operation, itemWrites);
}

const anyNumber = Symbol("any number");

/**
 * Returns the possible costs of a read. They depend on the item size in each write that could have
 * produced the value read.
 */
function estimateGet(
  { result, consistency }: Operation,
  { sizesByValue }: ItemWrites,
): readonly number[] {
  if (result === undefined) return [readUnits(0, consistency ?? "strong")];
  const exact = sizesByValue.get(result) ?? [];
  const unknown = typeof result === "number" ? sizesByValue.get(anyNumber) : undefined;
  const sizes = unknown === undefined ? exact : [...exact, ...unknown];
  if (sizes.includes(undefined)) return [];
  return distinct(sizes.map((bytes) => readUnits(bytes ?? 0, consistency ?? "strong")));
}

/**
 * If an item has more writes than this, the estimate ignores their order and assumes that any of
 * them may have been the latest.
 */
const maxOrderedWrites = 2_000;

/**
 * A write's cost depends on the larger of the old and new item. A put whose condition failed is
 * charged for the item that it would have written.
 */
function estimateWrite(write: Operation, { writes, sizes }: ItemWrites): readonly number[] {
  const leavesNothing = write.error === "condition-failed" && write.kind !== "put";
  const after = leavesNothing ? 0 : getSizeAfter(write);
  if (after === undefined || sizes.includes(undefined)) return [];
  const unitsForSizes = (candidates: readonly (number | undefined)[]) =>
    distinct(candidates.map((size) => writeUnits(size ?? 0, after)));
  const allUnits = unitsForSizes(sizes);
  // Allow every size if there are too many writes to order, or for a replayed transaction, whose
  // original item may have been replaced long ago.
  const ignoresOrder = write.replayed === true || writes.length > maxOrderedWrites;
  if (allUnits.length === 1 || ignoresOrder) return allUnits;
  const others = writes.filter(({ request }) => request !== write.request);
  const start = getStart(write);
  const end = write.completed === undefined ? start : getEnd(write);
  return unitsForSizes(listPriorSizes(write, findPossibleWrites(others, start, end)));
}

/** Lists the sizes that the item may have had before the write. A condition narrows them down. */
function listPriorSizes(
  { condition: requested, outcome }: Operation,
  { writes, untouched }: PossibleStates,
): readonly (number | undefined)[] {
  const condition = outcome === "ok" ? requested : undefined;
  const sizes = (candidates: readonly Operation[]) => candidates.map(getSizeAfter);
  switch (condition?.kind) {
    case "absent":
      return [0];
    case "equals":
      return sizes(writes.filter((write) => mayProduce(write, condition.value)));
    case "exists":
    case "below":
    case "at-least":
      return sizes(writes.filter(({ kind }) => kind !== "delete"));
    case undefined:
      // No condition applies, so any possible earlier write gives a size. Size 0 is included if the
      // item may never have been written (`untouched`).
      return untouched || writes.length === 0 ? [0, ...sizes(writes)] : sizes(writes);
  }
}

const getSizeAfter = ({ kind, bytes }: Operation): number | undefined =>
  kind === "delete" ? 0 : bytes;

/** Only queries are estimated, because a scan's charge per partition is not documented. */
function estimatePage({ kind, page, consistency }: Operation): readonly number[] {
  if (kind !== "query" || page === undefined) return [];
  const bytes = page.read?.bytes ?? page.items.reduce((sum, item) => sum + item.bytes, 0);
  return [readUnits(bytes, consistency ?? "strong")];
}

const distinct = (units: readonly number[]): readonly number[] =>
  units.every((each) => each === units[0])
    ? units.slice(0, 1)
    : [...new Set(units)].sort((one, other) => one - other);

/**
 * Converts each action of a transaction into a single-item operation with the same timing. A
 * condition check becomes a delete, because both read the existing item and write no data.
 */
const toItemOperations = (transaction: Operation): readonly Operation[] =>
  (transaction.parts ?? []).map((part) => ({
    ...transaction,
    ...part,
    kind: toOperationKind(part),
  }));

/** Lists the actions that may have written something, which excludes condition checks. */
const listTransactionWrites = (transaction: Operation): readonly Operation[] =>
  toItemOperations(transaction).filter(
    (_, index) => transaction.parts?.[index]?.kind !== "condition-check",
  );

const toOperationKind = ({ kind }: PartOperation): Operation["kind"] =>
  kind === "condition-check" ? "delete" : kind;
