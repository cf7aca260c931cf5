/**
 * Applies an update expression to an item. Every action reads the original item, so the order of
 * the actions does not matter. List indexes also refer to the original item. A function here that
 * returns a string is returning an error message.
 */

import { nestingLimit } from "../../../parts/items/item-size.ts";
import type { AttributeValue, Document } from "./document.ts";
import type { NewValue, Path, UpdateAction } from "./expression.ts";
import { addNumbers, negateNumber } from "./number.ts";
import { getAttribute, groupByPathStep, setAttribute, valueAt } from "./path.ts";
import { getSetElements, getValueType } from "./value-comparison.ts";

const errorMessages = {
  type: "An operand in the update expression has an incorrect data type",
  legacyType: "Type mismatch for attribute to update",
  depth: "Nesting Levels have exceeded supported limits",
  missing: "The provided expression refers to an attribute that does not exist in the item",
  path: "The document path provided in the update expression is invalid for update",
} as const;

/** Returns the updated item, or the API's error message if the actions cannot be applied. */
export function applyUpdateActions(
  item: Document,
  actions: readonly UpdateAction[],
): Document | string {
  const edits: Edit[] = [];
  for (const action of actions) {
    const value = evaluateAction(item, action);
    const isLegacyAction = "isOlder" in action;
    if (value === errorMessages.type && isLegacyAction) return errorMessages.legacyType;
    if (typeof value === "string") return value;
    if (value !== undefined && isTooDeep(value, action.path.length)) return errorMessages.depth;
    edits.push({ path: action.path, value });
  }
  return editMap(item, edits, 0) ?? errorMessages.path;
}

/** The new value at `path`. An undefined value removes the attribute. */
interface Edit {
  readonly path: Path;
  readonly value: AttributeValue | undefined;
}

const getEditPath = ({ path }: Edit): Path => path;

function evaluateAction(item: Document, action: UpdateAction): AttributeValue | undefined | string {
  switch (action.kind) {
    case "set":
      return evaluateNewValue(item, action.value);
    case "remove":
      return undefined;
    case "add":
      return applyAdd(valueAt(item, action.path), action.value);
    case "delete":
      return applyDelete(valueAt(item, action.path), action.value);
  }
}

function evaluateNewValue(item: Document, value: NewValue): AttributeValue | string {
  switch (value.kind) {
    case "value":
      return value.value;
    case "path":
      return valueAt(item, value.path) ?? errorMessages.missing;
    case "if_not_exists": {
      // The fallback value must exist even if it is not used.
      const otherwise = evaluateNewValue(item, value.otherwise);
      return typeof otherwise === "string" ? otherwise : (valueAt(item, value.path) ?? otherwise);
    }
    default: {
      const left = evaluateNewValue(item, value.left);
      if (typeof left === "string") return left;
      const right = evaluateNewValue(item, value.right);
      if (typeof right === "string") return right;
      return value.kind === "list_append"
        ? appendLists(left, right)
        : addOrSubtract(left, right, value.kind === "-");
    }
  }
}

/**
 * True if the value, or a list or map inside it, would exceed the nesting limit. `level` is the
 * depth of the value itself.
 */
function isTooDeep(value: AttributeValue, level: number): boolean {
  const children = "L" in value ? value.L : "M" in value ? Object.values(value.M) : undefined;
  if (children === undefined) return false;
  return level >= nestingLimit || children.some((child) => isTooDeep(child, level + 1));
}

const appendLists = (left: AttributeValue, right: AttributeValue): AttributeValue | string =>
  "L" in left && "L" in right ? { L: [...left.L, ...right.L] } : errorMessages.type;

function addOrSubtract(
  left: AttributeValue,
  right: AttributeValue,
  subtracts = false,
): AttributeValue | string {
  if (!("N" in left && "N" in right)) return errorMessages.type;
  const sum = addNumbers(left.N, subtracts ? negateNumber(right.N) : right.N);
  return sum.kind === "number" ? { N: sum.text } : sum.message;
}

/**
 * The ADD action: adds to a number, or adds elements to a set. It also appends to a list, which
 * only legacy requests use.
 */
function applyAdd(
  current: AttributeValue | undefined,
  value: AttributeValue,
): AttributeValue | string {
  if (current === undefined) return value;
  if ("N" in value) return addOrSubtract(current, value);
  if ("L" in value) return appendLists(current, value);
  const type = getValueType(value);
  const elements = getSetElements(value);
  if (elements === undefined || !(type in current)) return errorMessages.type;
  return {
    [type]: [...new Set([...getSetElements(current)!, ...elements])],
  } as unknown as AttributeValue;
}

/** The DELETE action. A set that loses its last element is removed. */
function applyDelete(
  current: AttributeValue | undefined,
  value: AttributeValue,
): AttributeValue | undefined | string {
  if (current === undefined) return undefined;
  const type = getValueType(value);
  const elements = getSetElements(value);
  if (elements === undefined || !(type in current)) return errorMessages.type;
  const removed = new Set(elements);
  const remaining = getSetElements(current)!.filter((element) => !removed.has(element));
  return remaining.length === 0 ? undefined : ({ [type]: remaining } as unknown as AttributeValue);
}

/**
 * Applies edits to a map. Paths never overlap, so an edit that ends at a step is the only edit
 * under that step. Returns undefined if a path passes through a missing value or a value of the
 * wrong type.
 */
function editMap(map: Document, edits: readonly Edit[], depth: number): Document | undefined {
  const edited: Record<string, AttributeValue> = { ...map };
  for (const [step, stepEdits] of groupByPathStep(edits, depth, getEditPath)) {
    if (typeof step === "number") return undefined;
    const [edit] = stepEdits;
    if (edit!.path.length > depth + 1) {
      const value = editValue(getAttribute(map, step), stepEdits, depth + 1);
      if (value === undefined) return undefined;
      setAttribute(edited, step, value);
    } else if (edit!.value !== undefined) setAttribute(edited, step, edit!.value);
    else delete edited[step];
  }
  return edited;
}

function editList(
  list: readonly AttributeValue[],
  edits: readonly Edit[],
  depth: number,
): AttributeValue[] | undefined {
  // Removed elements stay as undefined so that indexes do not shift.
  const edited: (AttributeValue | undefined)[] = [...list];
  const beyondEnd: (readonly [position: number, value: AttributeValue])[] = [];
  for (const [step, stepEdits] of groupByPathStep(edits, depth, getEditPath)) {
    if (typeof step === "string") return undefined;
    const [edit] = stepEdits;
    if (edit!.path.length > depth + 1) {
      const value = editValue(list[step], stepEdits, depth + 1);
      if (value === undefined) return undefined;
      edited[step] = value;
    } else if (step < list.length) edited[step] = edit!.value;
    else if (edit!.value !== undefined) beyondEnd.push([step, edit!.value]);
  }
  // Lists have no gaps, so values set beyond the end are appended in index order.
  beyondEnd.sort(([one], [other]) => one - other);
  return [...edited, ...beyondEnd.map(([, value]) => value)].filter((value) => value !== undefined);
}

function editValue(
  value: AttributeValue | undefined,
  edits: readonly Edit[],
  depth: number,
): AttributeValue | undefined {
  if (value === undefined) return undefined;
  if ("M" in value) {
    const map = editMap(value.M, edits, depth);
    return map && { M: map };
  }
  const list = "L" in value ? editList(value.L, edits, depth) : undefined;
  return list && { L: list };
}
