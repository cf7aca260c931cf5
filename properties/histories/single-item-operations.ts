/** Splits transactions into single-item operations, for checks that examine one item at a time. */

import type { Operation, PartOperation } from "../../sim/client/history.ts";

/**
 * Replaces each transaction with one operation per item, and leaves other requests unchanged.
 *
 * This is sound per item, because a transaction responds only after all of its items are written
 * (ATC '23, §3.3). Attempts with the same idempotency token count as one request that starts with
 * the first attempt. An action whose result is not in the response has an unknown outcome. Canceled
 * transactions and condition checks provide no information.
 */
export function splitTransactions(operations: readonly Operation[]): readonly Operation[] {
  if (!operations.some(({ parts }) => parts !== undefined)) return operations;
  return mergeTokenAttempts(operations).flatMap((operation) =>
    operation.parts === undefined
      ? [operation]
      : operation.parts.flatMap((part) => toSingleOperation(operation, part)),
  );
}

/**
 * Merges the attempts that share an idempotency token into one request, at the position of the
 * first.
 */
export function mergeTokenAttempts(operations: readonly Operation[]): readonly Operation[] {
  if (!operations.some(({ token }) => token !== undefined)) return operations;
  const merged = new Map<string, Operation>();
  const inOrder: (Operation | string)[] = [];
  for (const operation of operations) {
    const { token } = operation;
    if (token === undefined) {
      inOrder.push(operation);
      continue;
    }
    const before = merged.get(token);
    if (before === undefined) inOrder.push(token);
    merged.set(
      token,
      before === undefined ? markInProgressUnknown(operation) : mergeAttempts(before, operation),
    );
  }
  return inOrder.map((operationOrToken) =>
    typeof operationOrToken === "string" ? merged.get(operationOrToken)! : operationOrToken,
  );
}

/** Merges two attempts, keeping the response that determines the transaction's outcome. */
function mergeAttempts(before: Operation, attempt: Operation): Operation {
  const isKnown = before.outcome === "ok" || before.error === "transaction-canceled";
  // A rejected retry says nothing about an earlier attempt that got no response.
  const isStillOpen =
    before.outcome === "info" &&
    attempt.outcome === "fail" &&
    attempt.error !== "transaction-canceled";
  const later = isKnown || isStillOpen ? before : markInProgressUnknown(attempt);
  const { invoked, request, attempt: first, retryOf } = before;
  return { ...later, invoked, request, attempt: first, retryOf };
}

/**
 * "in-progress" means that another attempt is running and may still commit, so the outcome is
 * unknown.
 */
const markInProgressUnknown = (operation: Operation): Operation =>
  operation.error === "in-progress" ? { ...operation, outcome: "info" } : operation;

function toSingleOperation(operation: Operation, part: PartOperation): Operation[] {
  const { kind, key, item, argument, condition, result, version, position } = part;
  const { parts: _others, ...transaction } = operation;
  if (kind === "condition-check") return [];
  const base = { ...transaction, key, item, argument, condition, result, version };
  const single = position === undefined ? base : { ...base, position };
  if (kind === "get") return [{ ...single, kind, consistency: "strong" }];
  // Version 0 means that the response does not contain the update's result, because another
  // coordinator finished the transaction.
  const isResultKnown = operation.outcome !== "ok" || version !== 0 || kind !== "update";
  return [isResultKnown ? { ...single, kind } : { ...single, kind, outcome: "info" }];
}
