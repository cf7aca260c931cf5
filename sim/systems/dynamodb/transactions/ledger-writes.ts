/**
 * Records each stage of a write transaction in the ledger before it is carried out. Each write is
 * conditional on the entry that this coordinator last saw. `ledger-responses.ts` handles a failed
 * condition.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { omitUndefined } from "../../../parts/settings/omit-undefined.ts";
import { sumCharges } from "../charge.ts";
import { computePrepareCharge, respondToTransaction } from "./client-responses.ts";
import { sendCoordinatorRequest } from "./coordinator-requests.ts";
import {
  buggy,
  type CoordinatorEffects,
  type CoordinatorState,
  type WriteTransactionState,
} from "./coordinator-state.ts";
import {
  createLedgerGet,
  createLedgerPut,
  type LedgerEntry,
  serializeLedgerEntry,
} from "./ledger.ts";
import { listCancellationReasons, listFailureDetails } from "./part-results.ts";

export function createLedgerEntry(
  state: CoordinatorState,
  transaction: WriteTransactionState,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  transaction.stage = "creating";
  writeLedgerEntry(state, transaction, at, effects);
}

/** Decides to commit or cancel, once all items have responded to the prepare. */
export function decideTransaction(
  state: CoordinatorState,
  transaction: WriteTransactionState,
  entry: LedgerEntry,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  transaction.stage = "deciding";
  const { answers } = transaction;
  const units = answers.map((result) => result?.units ?? 0);
  const isRejected = answers.some((result) => result?.kind === "refused");
  transaction.entry = isRejected
    ? {
        ...entry,
        stage: "cancelling",
        reasons: listCancellationReasons(answers),
        ...omitUndefined({ details: listFailureDetails(answers) }),
        units,
      }
    : { ...entry, stage: "committing", units };
  writeLedgerEntry(state, transaction, at, effects);
}

/** Every item has been written or released, so respond to the client and then update the ledger. */
export function completeTransaction(
  state: CoordinatorState,
  transaction: WriteTransactionState,
  entry: LedgerEntry,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  transaction.stage = "completing";
  const parts = transaction.answers.map((result) =>
    result?.kind === "done"
      ? {
          value: result.value,
          version: result.version,
          ...omitUndefined({ before: result.before }),
        }
      : { value: undefined, version: 0 },
  );
  const completedEntry: LedgerEntry = { ...entry, stage: "completed", completed: at };
  transaction.entry = entry.reasons === undefined ? { ...completedEntry, parts } : completedEntry;
  // The index charges are known from the commit responses.
  const indexCharges = transaction.answers.filter((result) => result !== undefined);
  respondToTransaction(
    transaction,
    transaction.entry,
    sumCharges([computePrepareCharge(entry), ...indexCharges]),
    effects,
  );
  writeLedgerEntry(state, transaction, at, effects);
}

/** Writes the intended ledger entry, conditional on the last known one. */
export function writeLedgerEntry(
  state: CoordinatorState,
  transaction: WriteTransactionState,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const { id, entry, text, stage } = transaction;
  if (entry === undefined) return;
  const put = createLedgerPut(state.setup.region, id, serializeLedgerEntry(entry), text);
  const skipsCondition = stage === "deciding" && buggy(state, "decides-by-itself");
  const request = skipsCondition && put.kind === "put" ? { ...put, condition: undefined } : put;
  sendCoordinatorRequest(state, { kind: "ledger", id }, request, at, effects);
}

/** Reads the ledger entry, because it is unknown or differs from what was expected. */
export function readLedgerEntry(
  state: CoordinatorState,
  { id }: WriteTransactionState,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const request = createLedgerGet(state.setup.region, id);
  sendCoordinatorRequest(state, { kind: "ledger", id }, request, at, effects);
}
