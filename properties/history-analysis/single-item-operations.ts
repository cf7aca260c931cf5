/** Splits transactions into single-item operations, for checks that examine one item at a time. */

import type { Operation } from "../../sim/client/history.ts";
import { defineListView } from "./history-index.ts";

/**
 * Replaces each transaction with one operation per item, and leaves other requests unchanged.
 *
 * This is sound per item, because a transaction responds only after all of its items are written
 * (ATC '23, §3.3). Attempts with the same idempotency token count as one request that starts with
 * the first attempt. An action whose result is not in the response has an unknown outcome. Canceled
 * transactions and condition checks provide no information.
 */
export const splitTransactions = defineListView((operations) => {
  if (!operations.some(({ parts }) => parts !== undefined)) return operations;
  const singles: Operation[] = [];
  for (const operation of mergeTokenAttempts(operations)) {
    if (operation.parts === undefined) singles.push(operation);
    else for (const single of splitTransaction(operation)) singles.push(single);
  }
  return singles;
});

/**
 * Merges the attempts that share an idempotency token into one request, at the position of the
 * first.
 */
export const mergeTokenAttempts = defineListView((operations) => {
  if (!operations.some(({ token }) => token !== undefined)) return operations;
  const merged = new Map<string, Operation>();
  const inOrder: (Operation | string)[] = [];
  for (const operation of operations) {
    if (operation.token === undefined) {
      inOrder.push(operation);
      continue;
    }
    // Each Region has its own tokens, so a retry in another Region is another transaction.
    const token = `${operation.parts?.[0]?.item?.table?.match(/^.*:/) ?? ""}${operation.token}`;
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
});

/** Merges two attempts, keeping the response that determines the transaction's outcome. */
function mergeAttempts(before: Operation, attempt: Operation): Operation {
  const isKnown = before.outcome === "ok" || before.error === "transaction-canceled";
  // A rejected retry says nothing about an earlier attempt that got no response.
  const isStillOpen =
    before.outcome === "info" &&
    attempt.outcome === "fail" &&
    attempt.error !== "transaction-canceled";
  const later = isKnown || isStillOpen ? before : markInProgressUnknown(attempt);
  const { invoked, invokedTick, request, attempt: first, retryOf } = before;
  return { ...later, invoked, invokedTick, request, attempt: first, retryOf };
}

/**
 * "in-progress" means that another attempt is running and may still commit, so the outcome is
 * unknown.
 */
const markInProgressUnknown = (operation: Operation): Operation =>
  operation.error === "in-progress" ? { ...operation, outcome: "info" } : operation;

function splitTransaction({
  parts,
  partAttributes,
  ...transaction
}: Operation): readonly Operation[] {
  // Each part then only overwrites fields of a copy, which is much faster than adding fields to it.
  const template = Object.assign(transaction, { item: undefined });
  const singles: Operation[] = [];
  for (const [index, part] of parts!.entries()) {
    const { kind, key, item, argument, condition, result, version, position } = part;
    if (kind === "condition-check") continue;
    const single: { -readonly [Field in keyof Operation]: Operation[Field] } = {
      ...(template as Omit<Operation, "item">),
      kind,
      key,
      item,
      argument,
      condition,
      result,
      version,
    };
    if (position !== undefined) single.position = position;
    const attributes = partAttributes?.[index];
    if (attributes !== undefined) single.attributes = attributes;
    if (kind === "get") single.consistency = "strong";
    // Version 0 means that the response does not contain the update's result, because another
    // coordinator finished the transaction.
    if (kind === "update" && version === 0 && single.outcome === "ok") single.outcome = "info";
    singles.push(single);
  }
  return singles;
}
