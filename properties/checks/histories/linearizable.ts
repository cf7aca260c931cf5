import { getEnd, getStart } from "../../../sim/client/event-order.ts";
import type { History, Operation } from "../../../sim/client/history.ts";
import { isInitialPut, isPaged, isStrong, isWeak } from "../../../sim/client/history.ts";
import { toSeconds } from "../../../sim/kernel/time.ts";
import { appendTo } from "../../../sim/parts/collections/group-by.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { defineHistoryCheck, type Finding, type HistoryCheck } from "../../contracts/property.ts";
import { observesState, requireObservedWrite } from "../../history-analysis/observed-writes.ts";
import { splitTransactions } from "../../history-analysis/single-item-operations.ts";
import { omitUntouchedItems } from "../../history-analysis/untouched-items.ts";
import { checkLinearizable } from "../linearizability/check.ts";
import { explainEarliestViolation } from "../linearizability/explain.ts";
import { isLegalInLoggedOrder, type LoggedWrite } from "../linearizability/logged-order.ts";
import { illegal } from "../linearizability/model.ts";
import { keyValue } from "../linearizability/models/key-value.ts";
import { createPart, type Part } from "../linearizability/part.ts";

/**
 * Checks each item separately and ignores weaker reads, which are not guaranteed to be
 * linearizable. Queries and scans span items and are left to `queries-are-correct`. For a transaction,
 * the effect on each item is checked, but atomicity across items is not.
 */
export const linearizable = defineHistoryCheck({
  name: "linearizable",
  label: "linearizable",
  aspect: "consistency",
  violation: "not linearizable",
  isGeneral: true,
  statement:
    "Writes and strongly consistent reads of a key appear to take effect one at a time, each between its request and its response.",
  source: "Herlihy and Wing 1990; claim R3",

  check: (history) => checkHistory(history),
});

/** Returns an item's writes in the order of the system's final log. */
type LogReader = (item: string) => readonly LoggedWrite[];

/**
 * The same check, using the log as a hint. It searches only if the log's own order is not a valid
 * linearization.
 */
export const linearizableGivenLog = (readLog: LogReader): HistoryCheck =>
  defineHistoryCheck({ ...linearizable, check: (history) => checkHistory(history, readLog) });

function checkHistory(history: History, readLog?: LogReader): Finding {
  const { operations } = omitUntouchedItems(history);
  return requireStrongObservation(searchLinearization(operations, readLog), operations);
}

/** Requires evidence from the requests that linearizability and serializability cover. */
export function requireStrongObservation(
  finding: Finding,
  operations: readonly Operation[],
): Finding {
  const hasOtherReads = operations.some((each) => each.kind === "get" && !isStrong(each));
  const noun = `${hasOtherReads ? "linearizable" : "single-item"} read or conditional write`;
  return requireObservedWrite(finding, operations, operations.filter(isCheckable), noun);
}

export function searchLinearization(
  operations: readonly Operation[],
  readLog?: LogReader,
): Finding {
  const keys = groupByKey(operations);
  const checked = keys.reduce((sum, [, calls]) => sum + calls.length, 0);
  const reason = `found a valid linearization of ${counted(checked, "operation")} on ${counted(keys.length, "key")}`;
  const pass: Finding = { verdict: "holds", checked, reason };
  if (!keys.some(([, calls]) => calls.some(observesState))) return pass;
  const firstAttempts = new Map<number, number>();
  for (const { request, retryOf } of readLog ? operations : [])
    if (retryOf !== undefined) firstAttempts.set(request, retryOf);
  const parts = keys.filter(([, calls]) => !isLegalAsSent(calls)).map(toPart);
  const unresolved = parts.filter(
    (part) =>
      readLog === undefined || !isLegalInLoggedOrder(part, readLog(part.name), firstAttempts),
  );
  const result = checkWithLoggedOutcomes(operations) ?? checkLinearizable(unresolved, keyValue);
  switch (result.verdict) {
    case "holds":
      return pass;
    case "unknown":
      return {
        verdict: "unknown",
        checked,
        reason: `the search budget ran out for ${result.open.length} of ${counted(keys.length, "key")}`,
      };
    case "broken":
      return describeViolation(
        explainEarliestViolation(
          result.broken.map((index) => unresolved[index]!),
          keyValue,
        ),
        checked,
      );
  }
}

/**
 * Checks the history after guessing unknown outcomes from the system's log. A linearization under
 * any such guess is valid for the original history. Returns undefined if none was found.
 */
function checkWithLoggedOutcomes(operations: readonly Operation[]) {
  const assumed = assumeLoggedOutcomes(splitTransactions(operations));
  const result = assumed && checkLinearizable(splitIntoKeyHistories(assumed), keyValue);
  return result?.verdict === "holds" ? result : undefined;
}

/** Groups the checkable operations by item. */
export const splitIntoKeyHistories = (operations: readonly Operation[]): Part<Operation>[] =>
  groupByKey(operations).map(toPart);

type KeyCalls = readonly [key: string, calls: readonly Operation[]];

/**
 * Whether the order of invocation is a linearization. It is for nearly all items, because their
 * requests rarely overlap, and they then need neither a `Part` nor a search. An item with a call that
 * may never take effect is left to the search.
 */
function isLegalAsSent(calls: readonly Operation[]): boolean {
  let item = keyValue.initial;
  let latestStart = Number.NEGATIVE_INFINITY;
  for (const call of calls) {
    latestStart = Math.max(latestStart, getStart(call));
    const next = keyValue.step(item, call);
    const returned = getReturnTime(call);
    if (next === illegal || returned < latestStart || returned === Infinity) return false;
    item = next;
  }
  return true;
}

const toPart = ([key, calls]: KeyCalls): Part<Operation> =>
  createPart(
    key,
    calls.map((call) => ({ call, invoked: getStart(call), returned: getReturnTime(call) })),
  );

function groupByKey(operations: readonly Operation[]): readonly KeyCalls[] {
  const byKey = new Map<string, Operation[]>();
  for (const each of splitTransactions(operations)) {
    if (!isCheckable(each)) continue;
    const operation =
      each.siblings === undefined ? each : { ...each, result: joinSiblings(each.siblings) };
    appendTo(byKey, operation.key, operation);
  }
  return [...byKey];
}

/** Joins siblings (concurrent versions) into a value that no single write can have produced. */
const joinSiblings = (siblings: readonly Value[]): string => siblings.join(" beside ");

/**
 * Whether an operation belongs in the check. Successful strong reads do, and so do all writes that
 * were not rejected. A rejected write had no effect, so it is included only if its condition
 * failed, which means that it observed the item.
 */
function isCheckable(operation: Operation): boolean {
  const { kind, outcome, error } = operation;
  if (isPaged({ kind })) return false;
  if (kind === "get") return isStrong(operation) && outcome === "ok";
  return outcome !== "fail" || error === "condition-failed";
}

/**
 * Returns the instant by which the operation must have taken effect. A write with an unknown outcome
 * has no such limit, and a weak write may also take effect after its response.
 */
function getReturnTime(operation: Operation): number {
  return operation.outcome === "info" || isWeak(operation)
    ? Number.POSITIVE_INFINITY
    : getEnd(operation);
}

function describeViolation(
  { part, breach: violation }: ReturnType<typeof explainEarliestViolation<Operation>>,
  checked: number,
): Finding {
  const { stuck: firstImpossible, core: contradicting, order } = violation;
  const involved = (contradicting.length > 0 ? contradicting : [firstImpossible]).map(
    (index) => part.calls[index]!,
  );
  const { invoked, completed = invoked } = part.calls[firstImpossible]!;
  return {
    verdict: "broken",
    checked,
    reason: `the history of ${part.name} is not linearizable: ${involved.map(describeOperation).join("; ")}`,
    key: part.name,
    at: completed,
    operations: involved.map(({ request }) => request),
    order: order.map((index) => part.calls[index]!.request),
  };
}

/** For example, "read r7 returned 3 (client-1, 0.5 to 0.502 s)". */
export function describeOperation(operation: Operation): string {
  const { kind, request, process, argument, result, invoked, completed, outcome, error } =
    operation;
  if (isInitialPut(operation)) return `the initial value was ${argument}`;
  const summary =
    kind === "get"
      ? `read r${request} returned ${result ?? "nothing"}`
      : `${kind} r${request}${argument === undefined ? "" : ` of value ${argument}`} ${outcome === "ok" ? "succeeded" : (error ?? outcome)}`;
  return `${summary} (${process}, ${toSeconds(invoked)} to ${completed === undefined ? "?" : toSeconds(completed)} s)`;
}

/**
 * Guesses unknown outcomes from the system's log, because each increment with an unknown outcome
 * doubles the search for a legal order. A write that is not in the log is assumed not to have
 * happened. An increment in the log is assumed to have added to the preceding logged value. Returns
 * undefined if there is no such increment or no log.
 */
function assumeLoggedOutcomes(operations: readonly Operation[]): readonly Operation[] | undefined {
  if (!operations.some(({ kind, outcome }) => kind === "update" && outcome === "info"))
    return undefined;
  const logged = operations
    .filter(({ position }) => position !== undefined)
    .sort((left, right) => left.position! - right.position!);
  if (logged.length === 0) return undefined;
  const values = new Map<string, Value | undefined>();
  const assumed = new Map<Operation, Operation>();
  for (const write of logged) {
    const { kind, key, argument, outcome } = write;
    const result = kind === "update" ? Number(values.get(key) ?? 0) + Number(argument) : argument;
    values.set(key, result);
    if (outcome === "info")
      assumed.set(
        write,
        kind === "update" ? { ...write, outcome: "ok", result, completed: undefined } : write,
      );
  }
  return operations.flatMap((each) => (each.outcome === "info" ? (assumed.get(each) ?? []) : each));
}
