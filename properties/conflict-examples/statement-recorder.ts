/**
 * Records each statement of interactive transactions from the clients' messages. The history has
 * neither the times of statements nor the statements of a transaction that failed before its commit.
 */

import type { Completed, Invoked } from "../../sim/client/facts.ts";
import type { Observer } from "../../sim/kernel/observer.ts";
import { itemName } from "../../sim/parts/requests/item-key.ts";
import type { Get, Put, Response } from "../../sim/parts/requests/operation.ts";
import type { Statement } from "../results/example-data.ts";

/** Statements by the request ID of their transaction, in the order in which they were sent. */
export type StatementLog = ReadonlyMap<number, readonly Statement[]>;

type PendingStatement = { -readonly [Field in keyof Statement]: Statement[Field] };

interface OpenTransaction {
  readonly client: string;
  readonly statements: Map<number, PendingStatement>;
}

export function recordStatements(): { readonly observer: Observer; readonly log: StatementLog } {
  const log = new Map<number, Statement[]>();
  const open = new Map<number, OpenTransaction>();
  /** The transaction of each statement that awaits its response. */
  const pending = new Map<number, OpenTransaction>();

  const onRequest = (request: Get | Put, from: string, sent: number): void => {
    const transaction = open.get(request.transaction ?? -1);
    if (transaction?.client !== from || transaction.statements.has(request.request)) return;
    const key = itemName(request);
    const statement: Statement =
      request.kind === "get"
        ? { kind: "get", key, value: undefined, locks: request.consistency === "for-update", sent }
        : { kind: "put", key, value: request.value, condition: request.condition, sent };
    transaction.statements.set(request.request, statement);
    pending.set(request.request, transaction);
    log.get(request.transaction!)!.push(statement);
  };

  const onResponse = (response: Response, to: string, now: number): void => {
    const transaction = pending.get(response.request);
    if (transaction?.client !== to) return;
    pending.delete(response.request);
    const statement = transaction.statements.get(response.request)!;
    statement.answered = now;
    if (response.kind !== "done") statement.error = response.reason;
    else if (statement.kind === "get") {
      statement.value = response.value;
      statement.version = response.version;
    }
  };

  const observer: Observer = {
    onNote(client, fact) {
      if (fact.kind === "invoked") {
        const { kind, request } = (fact as Invoked).request;
        if (kind !== "transaction") return;
        open.set(request, { client, statements: new Map() });
        log.set(request, []);
      } else if (fact.kind === "completed") {
        // The client ignores responses that arrive after it has given up.
        const { request } = fact as Completed;
        for (const id of open.get(request)?.statements.keys() ?? []) pending.delete(id);
        open.delete(request);
      }
    },
    onMessage({ message, from, to, sentAt, now, fate: deliveryOutcome }) {
      if (open.size === 0) return;
      if (message.kind === "get" || message.kind === "put")
        onRequest(message as Get | Put, from, sentAt);
      else if (deliveryOutcome !== "dropped" && responseKinds.has(message.kind))
        onResponse(message as Response, to, now);
    },
  };
  return { observer, log };
}

const responseKinds: ReadonlySet<string> = new Set(["done", "rejected", "failed"]);
