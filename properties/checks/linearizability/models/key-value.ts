import type { Operation } from "../../../../sim/client/history.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";
import { isConditionMet } from "../../../history-analysis/rules/condition.ts";
import { type Footprint, illegal, type Model } from "../model.ts";

/** An item's value, or undefined if it does not exist. */
type Item = Value | undefined;

/** The result of an increment that was acknowledged without the new sum. */
export const hiddenSum = Number.NaN;

const returnsSum = ({ outcome, result }: Operation): boolean =>
  outcome === "ok" && !Object.is(result, hiddenSum);

/**
 * A model of one key of a table, with put, get, update (add) and delete. Each write may have a
 * condition.
 *
 * A failed condition shows that the condition was false at some instant. An unfinished write has no
 * effect if its condition is false when it is applied. Responses to puts and deletes carry no
 * value, and the response to an update is the new sum.
 */
export const keyValue: Model<Item, Operation> = {
  name: "key-value",
  initial: undefined,

  step(item, operation) {
    if (operation.kind === "get") return operation.result === item ? item : illegal;
    const { condition, outcome } = operation;
    const allowed = isConditionMet(condition, item);
    if (outcome === "fail") return allowed ? illegal : item;
    if (outcome === "ok") return allowed ? applyWrite(item, operation) : illegal;
    const next = allowed ? applyWrite(item, operation) : item;
    return next === illegal ? item : next;
  },

  keyOf: (item) => item,
  // The rank orders states so that the search can prune. Absent and non-numeric items rank lowest,
  // because an increment never leads to a smaller number or to an absent item.
  rank: (item) => (typeof item === "number" ? item : Number.NEGATIVE_INFINITY),
  footprint: computeFootprint,

  signature({ kind, argument, condition, outcome, result }) {
    const answer = outcome === "ok" ? result : undefined;
    return JSON.stringify([kind, argument, condition, outcome, typeof answer, answer]);
  },
};

function applyWrite(item: Item, operation: Operation): Item | typeof illegal {
  if (operation.kind === "put") return operation.argument;
  if (operation.kind === "delete") return undefined;
  if (typeof item === "string") return illegal;
  const sum = (item ?? 0) + (operation.argument as number);
  return returnsSum(operation) && operation.result !== sum ? illegal : sum;
}

function computeFootprint(operation: Operation): Footprint<Item> {
  const { kind, argument, result, condition, outcome } = operation;
  if (kind === "get") {
    const observed = [result];
    return { isReadOnly: true, watches: observed, needs: true, leaves: observed, lowers: false };
  }
  const watches = listWatchedStates(operation);
  if (outcome === "fail") {
    return { isReadOnly: true, watches, needs: false, leaves: undefined, lowers: false };
  }
  const needsWatchedState =
    kind === "update" || condition?.kind === "equals" || condition?.kind === "absent";
  return {
    isReadOnly: false,
    watches,
    needs: watches !== undefined && needsWatchedState,
    leaves: listResultStates(operation),
    lowers: kind !== "update" || (argument as number) < 0,
  };
}

/** Lists the states that a write distinguishes from all others. */
function listWatchedStates(write: Operation): readonly Item[] | undefined {
  if (write.kind === "update" && write.outcome !== "fail") return listPriorStates(write);
  switch (write.condition?.kind) {
    case undefined:
      return [];
    case "exists":
    case "absent":
      return [undefined];
    case "equals":
      return [write.condition.value];
    case "below":
    case "at-least":
      return undefined;
  }
}

/** Lists the states to which an update can have been applied, or undefined if unknown. */
function listPriorStates({ outcome, result, argument }: Operation): readonly Item[] | undefined {
  // Compute the prior value only for integers, because floating-point subtraction does not always
  // undo an addition.
  if (outcome !== "ok" || !Number.isSafeInteger(result) || !Number.isSafeInteger(argument)) {
    return undefined;
  }
  const before = (result as number) - (argument as number);
  // An update treats an absent item as 0.
  return before === 0 ? [0, undefined] : [before];
}

function listResultStates(write: Operation): readonly Item[] | undefined {
  const { kind, result, argument } = write;
  if (kind === "put") return [argument];
  if (kind === "delete") return [undefined];
  return returnsSum(write) ? [result] : undefined;
}
