/** Replays the operations on one item in log order and verifies their results. */

import type { Operation } from "../../../sim/client/history.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { isConditionMet } from "../../history-analysis/rules/condition.ts";
import { illegal } from "../linearizability/model.ts";
import { keyValue } from "../linearizability/models/key-value.ts";
import { getLogPosition, type ItemOrder, type LogOrderViolation } from "./item-order.ts";

type Item = Value | undefined;

/** Returns the first operation whose result contradicts the log, or undefined. */
export function replayItemOrder({ placed }: ItemOrder): LogOrderViolation | undefined {
  let item: Item;
  let lastWrite: Operation | undefined;
  for (const operation of placed) {
    if (operation.kind === "get") {
      if (lastWrite === undefined || getLogPosition(lastWrite) !== operation.version) {
        return {
          operation,
          why: "refers to a log position that no client wrote",
          other: undefined,
        };
      }
      if (operation.result === item) continue;
      return { operation, why: "does not match the write at that log position", other: lastWrite };
    }
    const next = applyLoggedWrite(item, lastWrite, operation);
    if (next === illegal) {
      const explanation = "has a result that is impossible at its log position";
      return {
        operation,
        why: lastWrite === undefined ? explanation : `${explanation}, directly after`,
        other: lastWrite,
      };
    }
    item = next;
    lastWrite = operation;
  }
  return undefined;
}

function applyLoggedWrite(
  item: Item,
  lastWrite: Operation | undefined,
  write: Operation,
): Item | typeof illegal {
  const { kind, outcome, condition } = write;
  // Two writes may not share a log position. The exception is a delete that found nothing, which
  // reports the position of the earlier delete that removed the item.
  const isNoOpDelete = kind === "delete" && item === undefined;
  if (
    !isNoOpDelete &&
    lastWrite !== undefined &&
    getLogPosition(lastWrite) === getLogPosition(write)
  )
    return illegal;
  // The outcome "info" means that the write was not acknowledged. It is in the log, so it was
  // applied and its condition must have been true.
  if (outcome === "info" && !isConditionMet(condition, item)) return illegal;
  return keyValue.step(item, write);
}
