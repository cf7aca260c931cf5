/**
 * Handles responses from the ledger. An unexpected entry means that another coordinator is handling
 * the same transaction or that the token was used before. The coordinator then reads the entry and
 * continues from its state. `transaction.text` is the entry as last seen in the ledger, and
 * `transaction.repeats` holds the requests with the same token that wait until it is known.
 */

import { after, between, type LocalTime } from "../../../kernel/time.ts";
import type { Value } from "../../../parts/requests/condition.ts";
import type { Response } from "../../../parts/requests/operation.ts";
import type { TransactionId } from "../messages/transactions.ts";
import {
  computeReplayCharge,
  rejectTransaction,
  respondToTransaction,
} from "./client-responses.ts";
import { deferCoordinatorRequest } from "./coordinator-requests.ts";
import type {
  CoordinatorEffects,
  CoordinatorState,
  WriteTransactionState,
} from "./coordinator-state.ts";
import {
  createLedgerGet,
  isSameBody,
  type LedgerEntry,
  parseLedgerEntry,
  serializeLedgerEntry,
} from "./ledger.ts";
import { readLedgerEntry, writeLedgerEntry } from "./ledger-writes.ts";
import { getTimestampTime } from "./timestamps.ts";
import { releaseLatePrepare } from "./transaction-recovery.ts";
import { runTransactionStage } from "./transaction-stages.ts";
import { isEntryUnknown, onTransactWrite } from "./write-transaction.ts";

export function onLedgerResponse(
  state: CoordinatorState,
  id: TransactionId,
  response: Response,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const transaction = state.running.get(id);
  if (transaction === undefined) return;
  advanceTransaction(state, transaction, response, at, effects);
  if (state.running.has(id) && isEntryUnknown(transaction)) return;
  for (const [router, request] of transaction.repeats?.splice(0) ?? [])
    onTransactWrite(state, router, request, at, effects);
}

function advanceTransaction(
  state: CoordinatorState,
  transaction: WriteTransactionState,
  response: Response,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  if (response.kind !== "done") {
    effects.mark("ledger-entry-is-another");
    return readLedgerEntry(state, transaction, at, effects);
  }
  const { entry } = transaction;
  const { value } = response;
  const isWritten = entry !== undefined && value === serializeLedgerEntry(entry);
  if (!isWritten) return onEntry(state, transaction, value, at, effects);
  transaction.text = String(value);
  if (transaction.stage === "completing") state.running.delete(transaction.id);
  else runTransactionStage(state, transaction, entry, at, effects);
}

/** Handles the result of a ledger read, or an entry that differs from the one being written. */
function onEntry(
  state: CoordinatorState,
  transaction: WriteTransactionState,
  value: Value | undefined,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  transaction.text = value === undefined ? undefined : String(value);
  if (value === undefined) return onMissingEntry(state, transaction, at, effects);
  const entry = parseLedgerEntry(value);
  if (transaction.stage === "creating")
    return onExistingEntry(state, transaction, entry, at, effects);
  if (entry.stage === "completed" && transaction.found !== undefined) {
    releaseLatePrepare(state, transaction, at, effects);
  }
  runTransactionStage(state, transaction, entry, at, effects);
}

/**
 * Handles a missing ledger entry. If this coordinator is creating the entry, it writes it again.
 * Otherwise the transaction never started or has been purged, so any item that it prepared must be
 * released.
 */
function onMissingEntry(
  state: CoordinatorState,
  transaction: WriteTransactionState,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  if (transaction.stage === "creating") return writeLedgerEntry(state, transaction, at, effects);
  state.running.delete(transaction.id);
  releaseLatePrepare(state, transaction, at, effects);
}

/** Handles an existing entry for the same token. */
function onExistingEntry(
  state: CoordinatorState,
  transaction: WriteTransactionState,
  entry: LedgerEntry,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const { entry: ownEntry, client } = transaction;
  // The entry is this coordinator's own: its earlier write succeeded, but the response was lost.
  if (ownEntry?.stamp === entry.stamp)
    return runTransactionStage(state, transaction, entry, at, effects);
  const { stalledTransactionTimeout, idempotencyTokenTtl } = state.setup.config;
  const rejectWith = (reason: "in-progress" | "idempotent-parameter-mismatch") => {
    state.running.delete(transaction.id);
    if (client !== undefined) rejectTransaction(client, reason, effects);
  };
  const { stage, completed } = entry;
  // The idempotency token has expired, so run the request as a new transaction.
  if (completed !== undefined && between(completed, at) >= idempotencyTokenTtl) {
    return writeLedgerEntry(state, transaction, at, effects);
  }
  if (ownEntry !== undefined && !isSameBody(ownEntry.actions, entry.actions)) {
    return rejectWith("idempotent-parameter-mismatch");
  }
  if (stage === "completed") {
    state.running.delete(transaction.id);
    return respondToTransaction(transaction, entry, computeReplayCharge(entry), effects);
  }
  if (at < after(getTimestampTime(entry.stamp), stalledTransactionTimeout)) {
    if (stage === "preparing") return rejectWith("in-progress");
    // The other coordinator has decided the transaction, and the client may already have the
    // result. Read the entry again later, when that coordinator has marked it as completed.
    const { id } = transaction;
    const read = createLedgerGet(state.setup.region, id);
    return deferCoordinatorRequest(state, { kind: "ledger", id }, read, at, effects);
  }
  effects.mark("transaction-taken-over");
  runTransactionStage(state, transaction, entry, at, effects);
}
