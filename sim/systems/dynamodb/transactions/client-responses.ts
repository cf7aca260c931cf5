/** Sends a transaction's result to the client through the router that forwarded it. */

import type { TransactionCharged } from "../../../client/facts.ts";
import { replayedActionUnits } from "../../../parts/items/capacity-units.ts";
import type { Charge } from "../charge.ts";
import type { DynamoDbRejectionReason } from "../errors.ts";
import type {
  CoordinatorEffects,
  TransactionClient,
  WriteTransactionState,
} from "./coordinator-state.ts";
import type { LedgerEntry } from "./ledger.ts";

/**
 * Responds to the waiting client, at most once. If no client is waiting, the charge is still
 * recorded. The ledger entry has `reasons` if the transaction was canceled, and per-action results
 * (`parts`) if it committed.
 */
export function respondToTransaction(
  transaction: WriteTransactionState,
  entry: LedgerEntry,
  charge: Charge,
  effects: CoordinatorEffects,
): void {
  const { client, id } = transaction;
  if (client === undefined) {
    const fact: TransactionCharged = { kind: "transaction-charged", token: id, ...charge };
    return effects.note(fact);
  }
  transaction.client = undefined;
  const { request, router } = client;
  const { reasons, details, parts } = entry;
  if (reasons !== undefined) {
    effects.mark("transaction-canceled");
    const reason = "transaction-canceled";
    const { units } = charge;
    const rejection = { kind: "rejected", request, reason, reasons, units } as const;
    return effects.send(router, details === undefined ? rejection : { details, ...rejection });
  }
  effects.mark("transaction-committed");
  const done = { kind: "done", request, value: undefined, version: 0, ...charge } as const;
  effects.send(router, parts === undefined ? done : { ...done, parts });
}

/** Returns the charge for the transaction's actions, excluding index writes. */
export const computePrepareCharge = ({ units = [] }: LedgerEntry): Charge => ({
  units: units.reduce((sum, each) => sum + each, 0),
});

/**
 * A retry of a completed transaction is charged as a read of the larger image of each item. The
 * size is recovered from the write charge (two units per KB). A retry of a canceled transaction is
 * free; AWS does not document whether it is charged.
 */
export function computeReplayCharge({ units = [], reasons }: LedgerEntry): Charge {
  if (reasons !== undefined) return { units: 0 };
  const reads = units.map((each) => replayedActionUnits((each / 2) * 1024, 0));
  return { units: reads.reduce((sum, each) => sum + each, 0), replayed: true };
}

export function rejectTransaction(
  client: TransactionClient,
  reason: DynamoDbRejectionReason,
  effects: CoordinatorEffects,
): void {
  const { request, router } = client;
  effects.mark(`transaction-refused/${reason}`);
  effects.send(router, { kind: "rejected", request, reason });
}
