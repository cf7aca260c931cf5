/**
 * Records system-specific document changes in a form that every checker understands: a put of the
 * resulting item, or a delete, conditional on the old item that the change found. Checkers thus
 * need not know the system's update rules, and still detect any write between the old and the new
 * item.
 */

import type { Completed, Invoked } from "../../sim/client/facts.ts";
import type { Operation, PartOperation } from "../../sim/client/history.ts";
import type { Condition, Value } from "../../sim/parts/requests/condition.ts";
import type { PartDone } from "../../sim/parts/requests/operation.ts";

export type MutableOperation = { -readonly [Field in keyof Operation]: Operation[Field] };

/**
 * A condition that is never true, because no item is an empty string. A change has it until its
 * effect is observed.
 */
export const unsatisfiableCondition: Condition = { kind: "equals", value: "" };

export const hasUnknownEffect = ({ condition }: Pick<Operation, "condition">): boolean =>
  condition === unsatisfiableCondition;

export const changesDocuments = (request: Invoked["request"]): boolean =>
  request.kind === "change-document" ||
  (request.kind === "transact-write" &&
    request.actions.some(({ kind }) => kind === "change-document"));

/** Computes an item's size in bytes from its value. */
export type ItemSizer = (item: Value) => number;

/** Describes the write that produces this value: a put, or a delete if the value is undefined. */
export const toResultingWrite = (value: Value | undefined, sizeOf?: ItemSizer) =>
  value === undefined
    ? ({ kind: "delete", argument: undefined, condition: undefined } as const)
    : ({
        kind: "put",
        argument: value,
        condition: undefined,
        ...(sizeOf && { bytes: sizeOf(value) }),
      } as const);

/**
 * Records the result of a change found in the log, whether or not it is ever acknowledged. The old
 * item is not checked.
 */
export function recordLoggedResult(
  change: MutableOperation,
  value: Value | undefined,
  sizeOf?: ItemSizer,
): void {
  if (change.kind === "put" && change.argument === value) change.condition = undefined;
  else Object.assign(change, toResultingWrite(value, sizeOf));
}

/**
 * Records a change's outcome from its response. `found` is the old item, and `parts` are a
 * transaction's actions.
 */
export function recordChangeResponse(
  change: MutableOperation,
  fact: Completed,
  sizeOf?: ItemSizer,
): void {
  const { outcome, error, result, found, parts } = fact;
  if (change.parts !== undefined) {
    if (outcome !== "ok") return;
    change.parts = change.parts.map((part, at) => withPartResult(part, parts?.[at], sizeOf));
  } else if (outcome === "ok") {
    recordLoggedResult(change, result, sizeOf);
    change.condition = toOldItemCondition(found);
  } else if (error === "condition-failed") {
    change.condition = { kind: found === undefined ? "exists" : "absent" };
  }
}

const toOldItemCondition = (found: Value | undefined): Condition =>
  found === undefined ? { kind: "absent" } : { kind: "equals", value: found };

/**
 * Adds the result of one transaction action. An action that another coordinator finished has
 * version 0 and does not report its old item, so it is left unchanged.
 */
function withPartResult(
  part: PartOperation,
  done: PartDone | undefined,
  sizeOf?: ItemSizer,
): PartOperation {
  if (done === undefined || done.version === 0) return part;
  const condition = toOldItemCondition(done.before);
  return part.kind === "condition-check"
    ? { ...part, condition }
    : { ...part, ...toResultingWrite(done.value, sizeOf), condition };
}
