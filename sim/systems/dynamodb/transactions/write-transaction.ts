/**
 * A write transaction (ATC '23, Listing 2) prepares all items. If every prepare succeeds, it
 * commits them; otherwise it cancels them. The client gets its response once every item has been
 * written or released (§3.3).
 *
 * A part is the transaction's action on one item.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { ChangeAction, Response, TransactAction } from "../../../parts/requests/operation.ts";
import type { DocumentChange } from "../documents/change.ts";
import type { DynamoDbRejectionReason } from "../errors.ts";
import type { TransactDocuments } from "../messages/internal-requests.ts";
import type { PartAction, TransactionId } from "../messages/transactions.ts";
import { getActionBytes } from "../request-path/requests.ts";
import {
  computeReplayCharge,
  rejectTransaction,
  respondToTransaction,
} from "./client-responses.ts";
import {
  buggy,
  type CoordinatorEffects,
  type CoordinatorState,
  type RequestPurpose,
  type TransactionClient,
  type WriteTransactionState,
} from "./coordinator-state.ts";
import { isSameBody, type LedgerAction, type LedgerEntry } from "./ledger.ts";
import { completeTransaction, createLedgerEntry, decideTransaction } from "./ledger-writes.ts";
import {
  canRunInOneRound,
  sendOneRoundTransaction,
  toOneRoundResponse,
} from "./one-round-transaction.ts";
import { isComplete, toPartResult } from "./part-results.ts";
import { issueTimestampAfter } from "./timestamps.ts";

/** Limits on a transaction's item count and total size (developer guide, transactions). */
export const maxItemsPerTransaction = 100;
export const maxBytesPerTransaction = 4_194_304;

export function onTransactWrite(
  state: CoordinatorState,
  router: Address,
  request: TransactDocuments,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const client = { router, request: request.request };
  const actions = request.actions.map((each) => toLedgerAction(each, state.setup.config.keySalt));
  const id = chooseTransactionId(state, request);
  const transaction = state.running.get(id);
  if (transaction !== undefined)
    return onRepeatedToken(transaction, client, request, actions, effects);
  const reason = findRejectionReason(actions);
  if (reason !== undefined) return rejectTransaction(client, reason, effects);
  if (canRunInOneRound(state, request, actions)) {
    return sendOneRoundTransaction(state, client, request, actions, at, effects);
  }
  beginTwoPhase(state, client, id, actions, at, effects);
}

/** True while this coordinator cannot tell whether the transaction has already completed. */
export const isEntryUnknown = ({ stage }: WriteTransactionState): boolean =>
  stage === "creating" || stage === "looking";

/** Handles a request with the token of a transaction that this coordinator is working on. */
function onRepeatedToken(
  transaction: WriteTransactionState,
  client: TransactionClient,
  request: TransactDocuments,
  actions: readonly LedgerAction[],
  effects: CoordinatorEffects,
): void {
  const { entry, stage } = transaction;
  if (entry === undefined || isEntryUnknown(transaction)) {
    transaction.repeats = [...(transaction.repeats ?? []), [client.router, request]];
  } else if (!isSameBody(entry.actions, actions)) {
    rejectTransaction(client, "idempotent-parameter-mismatch", effects);
  } else if (stage === "completing") {
    respondToTransaction({ ...transaction, client }, entry, computeReplayCharge(entry), effects);
  } else {
    rejectTransaction(client, "in-progress", effects);
  }
}

/**
 * Handles the leader's response to a one-round transaction, falling back to the two-phase protocol
 * if needed.
 */
export function onOneRoundResponse(
  state: CoordinatorState,
  { client, request: requested }: Extract<RequestPurpose, { kind: "at-once" }>,
  response: Response,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const clientResponse = toOneRoundResponse(client, requested, response);
  if (clientResponse !== undefined) return effects.send(client.router, clientResponse);
  const id = chooseTransactionId(state, requested);
  const actions = requested.actions.map((each) => toLedgerAction(each, state.setup.config.keySalt));
  beginTwoPhase(state, client, id, actions, at, effects);
}

/** Starts the two-phase protocol, which uses the ledger. */
function beginTwoPhase(
  state: CoordinatorState,
  client: TransactionClient,
  id: TransactionId,
  actions: readonly LedgerAction[],
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const { number: coordinatorNumber } = state.setup;
  state.stamp = issueTimestampAfter(state.stamp, at, coordinatorNumber);
  const entry: LedgerEntry = { stage: "preparing", stamp: state.stamp, actions };
  const transaction: WriteTransactionState = {
    id,
    client,
    stage: "creating",
    entry,
    text: undefined,
    answers: [],
  };
  state.running.set(id, transaction);
  effects.mark("transaction-begun");
  createLedgerEntry(state, transaction, at, effects);
}

/**
 * Uses the idempotency token as the ID, so that a retry finds the same entry. Without a token,
 * generates a unique ID.
 */
function chooseTransactionId(
  state: CoordinatorState,
  { token, request }: TransactDocuments,
): TransactionId {
  const isNew = token === undefined || buggy(state, "token-not-checked");
  return (isNew ? `${state.self}/${request}` : token) as TransactionId;
}

function findRejectionReason(
  actions: readonly LedgerAction[],
): DynamoDbRejectionReason | undefined {
  const bytes = actions.reduce((sum, { action }) => sum + getActionBytes(action), 0);
  if (bytes > maxBytesPerTransaction) return "transaction-too-large";
  const items = new Set(actions.map(({ table, key }) => `${table}/${key}`));
  const isValid =
    actions.length > 0 && actions.length <= maxItemsPerTransaction && items.size === actions.length;
  return isValid ? undefined : "unsupported";
}

function toLedgerAction(requested: TransactAction | ChangeAction, salt?: string): LedgerAction {
  const { table = "", key, sort } = requested;
  return { table, key: itemKey(key, sort, salt), action: toPartAction(requested) };
}

function toPartAction({ condition, ...requested }: TransactAction | ChangeAction): PartAction {
  const conditionField = condition === undefined ? {} : { condition };
  switch (requested.kind) {
    case "put": {
      const { value, bytes, attributes } = requested;
      const attributesField = attributes === undefined ? {} : { attributes };
      return { kind: "put", value, bytes, ...attributesField, ...conditionField };
    }
    case "update":
      return {
        kind: "update",
        add: requested.add,
        bytes: requested.bytes,
        ...(requested.sets && { sets: requested.sets }),
        ...conditionField,
      };
    case "change-document": {
      const { kind, bytes } = requested;
      return { kind, change: requested.change as DocumentChange, bytes };
    }
    default:
      return { kind: requested.kind, ...conditionField };
  }
}

/**
 * Records one item's response. Once all items have responded, decides the outcome (after the
 * prepares) or completes the transaction (after the commits or cancellations, which is the "ending"
 * stage).
 */
export function onPartResponse(
  state: CoordinatorState,
  { id, index }: Extract<RequestPurpose, { kind: "part" }>,
  response: Response,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const transaction = state.running.get(id);
  if (transaction?.entry === undefined) return;
  transaction.answers[index] ??= toPartResult(response);
  if (!isComplete(transaction.answers)) return;
  if (transaction.stage === "preparing")
    return decideTransaction(state, transaction, transaction.entry, at, effects);
  if (transaction.stage === "ending")
    completeTransaction(state, transaction, transaction.entry, at, effects);
}
