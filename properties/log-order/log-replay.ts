/** Replays the operations on one item in log order and verifies their results. */

import type { Operation } from "../../sim/client/history.ts";
import type { Value } from "../../sim/parts/condition.ts";
import { illegal } from "../linearizability/model.ts";
import { keyValue } from "../linearizability/models/key-value.ts";
import { isConditionMet } from "../rules/condition.ts";
import { getLogPosition, type ItemOrder, type LogOrderViolation } from "./item-order.ts";

type Item = Value | undefined;

/** Returns the first operation whose result contradicts the log, or undefined. */
export function replayItemOrder({ placed }: ItemOrder): LogOrderViolation | undefined {
  let item: Item;
  let newest: Operation | undefined;
  for (const operation of placed) {
    if (operation.kind === "get") {
      if (newest === undefined || getLogPosition(newest) !== operation.version) {
        return {
          operation,
          why: "refers to a log position that no client wrote",
          other: undefined,
        };
      }
      if (operation.result === item) continue;
      return { operation, why: "does not match the write at that log position", other: newest };
    }
    const next = applyLoggedWrite(item, newest, operation);
    if (next === illegal) {
      const why = "has a result that is impossible at its log position";
      return {
        operation,
        why: newest === undefined ? why : `${why}, directly after`,
        other: newest,
      };
    }
    item = next;
    newest = operation;
  }
  return undefined;
}

function applyLoggedWrite(
  item: Item,
  newest: Operation | undefined,
  write: Operation,
): Item | typeof illegal {
  const { kind, outcome, condition } = write;
  // A delete that found nothing reports the position of the earlier delete that removed the item.
  const isEmpty = kind === "delete" && item === undefined;
  if (!isEmpty && newest !== undefined && getLogPosition(newest) === getLogPosition(write))
    return illegal;
  // A write that is in the log was applied, whether or not it was acknowledged.
  if (outcome === "info" && !isConditionMet(condition, item)) return illegal;
  return keyValue.step(item, write);
}
