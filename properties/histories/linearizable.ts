import { isPaged, isStrong, isWeak, type Operation } from "../../sim/client/history.ts";
import { type SimTime, toSeconds } from "../../sim/kernel/time.ts";
import type { Value } from "../../sim/parts/condition.ts";
import { counted } from "../../sim/parts/counted.ts";
import { check } from "../linearizability/check.ts";
import { explain } from "../linearizability/explain.ts";
import { isLegalInLoggedOrder, type LoggedWrite } from "../linearizability/logged-order.ts";
import { keyValue } from "../linearizability/models/key-value.ts";
import { type Part, partOf } from "../linearizability/part.ts";
import type { Finding, HistoryProperty } from "../property.ts";
import { assumeLoggedOutcomes } from "./logged-outcomes.ts";
import { singly } from "./singly.ts";

/**
 * Weaker reads promise nothing of the kind and are left out. Judged item by item, so queries and
 * scans, which are no one item's, are left out too: see `queries-agree`. Of transactions, what they
 * did to each item is judged here, and whether that was one instant is not.
 */
export const linearizable: HistoryProperty = {
  kind: "history",
  name: "linearizable",
  statement:
    "Writes and strong reads of a key take effect one after the other, each between its call and its answer.",
  source: "Herlihy and Wing 1990; claim R3",

  judge: ({ operations }) => checkHistory(operations),
};

/** Returns an item's writes in the order of the system's final log. */
type LogReader = (item: string) => readonly LoggedWrite[];

/** The same check. It searches only where the log's own order is not legal. */
export const linearizableGivenLog = (readLog: LogReader): HistoryProperty => ({
  ...linearizable,
  judge: ({ operations }) => checkHistory(operations, readLog),
});

function checkHistory(operations: readonly Operation[], readLog?: LogReader): Finding {
  const parts = partsOf(operations);
  const checked = parts.reduce((sum, { calls }) => sum + calls.length, 0);
  if (checked === 0) return { verdict: "unknown", checked, reason: "nothing to judge was asked" };
  if (!parts.some(({ calls }) => calls.some(observesState))) {
    return {
      verdict: "unknown",
      checked: 0,
      reason: "no linearizable read or conditional write completed",
    };
  }
  const firstAttempts = new Map<number, number>();
  for (const { request, retryOf } of readLog ? operations : [])
    if (retryOf !== undefined) firstAttempts.set(request, retryOf);
  const open = parts.filter(
    (part) =>
      readLog === undefined || !isLegalInLoggedOrder(part, readLog(part.name), firstAttempts),
  );
  const answer = checkWithLoggedOutcomes(operations) ?? check(open, keyValue);
  switch (answer.verdict) {
    case "holds":
      return {
        verdict: "holds",
        checked,
        reason: `a legal order of ${counted(checked, "operation")} on ${counted(parts.length, "key")} was found`,
      };
    case "unknown":
      return {
        verdict: "unknown",
        checked,
        reason: `undecided within the budget: ${answer.open.length} of ${counted(parts.length, "key")}`,
      };
    case "broken":
      return describe(
        explain(
          answer.broken.map((index) => open[index]!),
          keyValue,
        ),
        checked,
      );
  }
}

/** A legal order under one assumption about unknown outcomes is a legal order. Undefined: none was found. */
function checkWithLoggedOutcomes(operations: readonly Operation[]) {
  const assumed = assumeLoggedOutcomes(singly(operations));
  const answer = assumed && check(partsOf(assumed), keyValue);
  return answer?.verdict === "holds" ? answer : undefined;
}

/** Blind writes are legal in any order, so a history needs at least one operation that saw the item. */
export const observesState = ({ kind, condition, outcome }: Operation): boolean =>
  outcome !== "info" && (kind === "get" || kind === "update" || condition !== undefined);

/** The operations that can be judged, item by item. */
export function partsOf(operations: readonly Operation[]): Part<Operation>[] {
  const byKey = new Map<string, Operation[]>();
  for (const each of singly(operations)) {
    if (!isJudged(each)) continue;
    const operation =
      each.siblings === undefined ? each : { ...each, result: inOne(each.siblings) };
    const list = byKey.get(operation.key);
    if (list === undefined) byKey.set(operation.key, [operation]);
    else list.push(operation);
  }
  return [...byKey].map(([key, list]) =>
    partOf(
      key,
      list.map((call) => ({ call, invoked: call.invoked, returned: returnOf(call) })),
    ),
  );
}

/** No write leaves several values at once, and so none leaves this text. */
const inOne = (siblings: readonly Value[]): string => siblings.join(" beside ");

/** What nobody knows may still happen, as may a weak write after its answer; what was refused did not, unless for a condition it saw. */
function isJudged(operation: Operation): boolean {
  const { kind, outcome, error } = operation;
  if (isPaged({ kind })) return false;
  if (kind === "get") return isStrong(operation) && outcome === "ok";
  return outcome !== "fail" || error === "condition-failed";
}

function returnOf(operation: Operation): number {
  const { outcome, completed } = operation;
  const isOpen = outcome === "info" || completed === undefined;
  return isOpen || isWeak(operation) ? Number.POSITIVE_INFINITY : completed;
}

function describe(
  { part, breach }: ReturnType<typeof explain<Operation>>,
  checked: number,
): Finding {
  const named = (breach.core.length > 0 ? breach.core : [breach.stuck]).map(
    (index) => part.calls[index]!,
  );
  const stuck = part.calls[breach.stuck]!;
  return {
    verdict: "broken",
    checked,
    reason: `${part.name} has no legal order: ${named.map(inWords).join("; ")}`,
    at: (stuck.completed ?? stuck.invoked) as SimTime,
    operations: named.map(({ request }) => request),
    order: breach.order.map((index) => part.calls[index]!.request),
  };
}

/** "read r7 returned 3 (client-1, 0.5 to 0.502 s)" */
export function inWords({
  kind,
  request,
  process,
  argument,
  result,
  invoked,
  completed,
  outcome,
  error,
}: Operation): string {
  const what =
    kind === "get"
      ? `read r${request} returned ${result ?? "nothing"}`
      : `${kind} r${request}${argument === undefined ? "" : ` of ${argument}`} ${outcome === "ok" ? "was done" : (error ?? outcome)}`;
  return `${what} (${process}, ${toSeconds(invoked)} to ${completed === undefined ? "?" : toSeconds(completed)} s)`;
}
