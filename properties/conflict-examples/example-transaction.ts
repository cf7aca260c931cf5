/** Converts operations of the history into the transactions of an example. */

import { isWrite, type Operation, type PartOperation } from "../../sim/client/history.ts";
import type { ExampleTransaction, Statement } from "../results/example-data.ts";
import type { StatementLog } from "./statement-recorder.ts";

export const isWriteStatement = ({ kind }: Statement): boolean =>
  kind !== "get" && kind !== "condition-check";

export const isTransactionOrWrite = (operation: Operation): boolean =>
  operation.parts !== undefined || isWrite(operation);

export function toExampleTransaction(operation: Operation, log: StatementLog): ExampleTransaction {
  const { request, process: client, kind, parts, completed: ended, outcome, error } = operation;
  const common = { request, client, ended, outcome, error };
  if (kind === "transaction")
    return { ...common, form: "interactive", statements: log.get(request) ?? [] };
  if (parts === undefined)
    return { ...common, form: "separate-requests", statements: [toStatement(operation)] };
  const statements = parts.map((part) => describeAccess(part, operation.invoked));
  return { ...common, form: "one-request", statements };
}

export const toStatement = (operation: Operation): Statement => ({
  ...describeAccess(operation, operation.invoked),
  answered: operation.outcome === "info" ? undefined : operation.completed,
  error: operation.error,
});

const describeAccess = (access: Operation | PartOperation, sent: number): Statement => ({
  kind: access.kind as Statement["kind"],
  key: access.key,
  value: access.kind === "get" ? access.result : access.argument,
  condition: access.condition,
  version: access.kind === "get" ? access.version : undefined,
  sent,
});
