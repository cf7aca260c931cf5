import type { History } from "../../../sim/client/history.ts";
import type { SimTime } from "../../../sim/kernel/time.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { defineHistoryCheck, type Finding } from "../../contracts/property.ts";
import { omitUntouchedItems } from "../../history-analysis/untouched-items.ts";
import type { ItemOrder, LogOrderViolation } from "../log-order/item-order.ts";
import { replayItemOrder } from "../log-order/log-replay.ts";
import { buildItemOrders } from "../log-order/order-builder.ts";
import { checkUnpositioned } from "../log-order/unpositioned-operations.ts";
import { describeOperation, requireStrongObservation } from "./linearizable.ts";

/**
 * Checks linearizability with information that only a simulation has: the log position of each
 * write, and the position that each read observed. No search is needed, because that order must
 * itself be valid. A run can fail this check even if another valid order exists and no client could
 * detect the problem.
 */
export const logOrderIsLinearizable = defineHistoryCheck({
  name: "log-order-is-linearizable",
  label: "log order is linearizable",
  aspect: "consistency",
  violation: "not linearizable",
  isGeneral: true,
  statement:
    "The log's order of the writes and strongly consistent reads of a key respects real time and explains every response.",
  source: "Herlihy and Wing 1990; claim R3",

  check: (history) => requireStrongObservation(checkLogOrder(history).finding, history.operations),
});

export interface LogOrderResult {
  readonly finding: Finding;
  /** Whether every item was checked, which requires that all writes have known positions. */
  readonly isComplete: boolean;
}

export function checkLogOrder(history: History): LogOrderResult {
  const itemOrders = buildItemOrders(omitUntouchedItems(history).operations);
  const checkable = itemOrders.filter(
    (order) => !hasUnknownPosition(order) && !hasUnknownOutcome(order),
  );
  return {
    finding: createFinding(checkable, itemOrders.length),
    isComplete: checkable.length === itemOrders.length,
  };
}

const hasUnknownPosition = ({ isOpen }: ItemOrder): boolean => isOpen;

/**
 * Whether a write with an unknown outcome could explain the item's violation. `mayHaveMore` means
 * that the log was not recorded, so such writes may have taken effect.
 */
const hasUnknownOutcome = (itemOrder: ItemOrder): boolean =>
  itemOrder.mayHaveMore && findViolation(itemOrder) !== undefined;

function createFinding(checkable: readonly ItemOrder[], keys: number): Finding {
  const count = (measure: (itemOrder: ItemOrder) => number): number =>
    checkable.reduce((sum, itemOrder) => sum + measure(itemOrder), 0);
  // `placed` operations have a log position and `loose` ones do not. `absent` counts the
  // unacknowledged writes that are not in the log.
  const completedCount = count(({ placed, loose }) => placed.length + loose.length);
  if (completedCount === 0)
    return { verdict: "unknown", checked: 0, reason: "no operation has a known log position" };
  const absent = count((itemOrder) => itemOrder.absent);
  const checked = completedCount + absent;
  const violations = checkable.flatMap((itemOrder) => findViolation(itemOrder) ?? []);
  if (violations.length > 0) return describeEarliest(violations, checked);
  const reasons = [
    `the log's order of ${counted(completedCount, "operation")} on ${counted(checkable.length, "key")} is a valid linearization`,
    ...(absent === 0
      ? []
      : [`the log shows that ${counted(absent, "write")} with unknown outcome never took effect`]),
    ...(keys === checkable.length
      ? []
      : [`keys skipped because a write's log position is unknown: ${keys - checkable.length}`]),
  ];
  return { verdict: "holds", checked, reason: reasons.join("; ") };
}

interface KeyViolation extends LogOrderViolation {
  readonly key: string;
}

function findViolation(itemOrder: ItemOrder): KeyViolation | undefined {
  const breach = itemOrder.breach ?? replayItemOrder(itemOrder) ?? checkUnpositioned(itemOrder);
  return breach === undefined ? undefined : { key: itemOrder.name, ...breach };
}

function describeEarliest(violations: readonly KeyViolation[], checked: number): Finding {
  const first = violations.reduce((one, two) =>
    getViolationTime(two) < getViolationTime(one) ? two : one,
  );
  const { key, operation, why: explanation, other } = first;
  const involved = other === undefined ? [operation] : [other, operation];
  const otherText = other === undefined ? "" : `: ${describeOperation(other)}`;
  return {
    verdict: "broken",
    checked,
    reason: `on ${key}, ${describeOperation(operation)} ${explanation}${otherText}`,
    at: getViolationTime(first) as SimTime,
    operations: involved.map(({ request }) => request),
  };
}

const getViolationTime = ({ operation: { completed, invoked } }: KeyViolation): number =>
  completed ?? invoked;
