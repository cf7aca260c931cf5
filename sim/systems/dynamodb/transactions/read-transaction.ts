/**
 * A read transaction (ATC '23, §3.4) reads all items twice. If no item changed in between, the
 * values were all current at one instant. It writes nothing and takes no locks.
 *
 * With `oneRoundReadTransactions` (§4), it has a timestamp and needs only one round: a leader responds if
 * the item is unchanged as of that timestamp, and then rejects older writes
 * (`replication-group/transactions/read-timestamps.ts`).
 */

import type { Address } from "../../../kernel/role.ts";
import { after, type LocalTime } from "../../../kernel/time.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { Response, TransactGet } from "../../../parts/requests/operation.ts";
import type { Charge } from "../charge.ts";
import { readsLeaveTimestamps } from "../replication-group/transactions/read-timestamps.ts";
import { rejectTransaction } from "./client-responses.ts";
import { sendCoordinatorRequest } from "./coordinator-requests.ts";
import {
  buggy,
  type CoordinatorEffects,
  type CoordinatorState,
  type PartResult,
  type ReadTransactionState,
  type RequestPurpose,
} from "./coordinator-state.ts";
import { unassignedRequestId } from "./ledger.ts";
import { isComplete, listCancellationReasons, toPartResult } from "./part-results.ts";
import { issueTimestampAfter } from "./timestamps.ts";
import { maxBytesPerTransaction, maxItemsPerTransaction } from "./write-transaction.ts";

export function onTransactGet(
  state: CoordinatorState,
  router: Address,
  { request, items }: TransactGet,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const client = { router, request };
  if (state.readTransactions.has(request)) return;
  if (items.length === 0 || items.length > maxItemsPerTransaction)
    return rejectTransaction(client, "unsupported", effects);
  const salt = state.setup.config.keySalt;
  const itemKeys = items.map(({ table = "", key, sort }) => ({
    table,
    key: itemKey(key, sort, salt),
  }));
  const reading: ReadTransactionState = {
    client,
    items: itemKeys,
    startedAt: at,
    round: 0,
    answers: [],
    before: undefined,
  };
  state.readTransactions.set(request, reading);
  startRound(state, reading, at, effects);
}

function startRound(
  state: CoordinatorState,
  reading: ReadTransactionState,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  reading.round += 1;
  reading.answers = reading.items.map(() => undefined);
  const { config, number: coordinatorNumber } = state.setup;
  if (readsLeaveTimestamps(config))
    state.stamp = issueTimestampAfter(state.stamp, at, coordinatorNumber);
  const timestamp = readsLeaveTimestamps(config) ? { stamp: state.stamp } : {};
  reading.items.forEach((item, index) => {
    const purpose = { kind: "read", reading: reading.client.request, index } as const;
    const request = {
      kind: "read-part",
      request: unassignedRequestId,
      ...timestamp,
      ...item,
    } as const;
    sendCoordinatorRequest(state, purpose, request, at, effects);
  });
}

/**
 * Records one item's result. Once the round is complete, compares it with the previous round, and
 * then responds, cancels or starts another round.
 */
export function onReadPartResponse(
  state: CoordinatorState,
  { reading: request, index }: Extract<RequestPurpose, { kind: "read" }>,
  response: Response,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const reading = state.readTransactions.get(request);
  if (reading === undefined) return;
  reading.answers[index] ??= toPartResult(response);
  if (!isComplete(reading.answers)) return;
  const { answers: results, before: previousResults, round } = reading;
  if (sumBytes(results) > maxBytesPerTransaction) {
    state.readTransactions.delete(request);
    return rejectTransaction(reading.client, "transaction-too-large", effects);
  }
  const { maxReadTransactionRounds, oneRoundReadTransactions } = state.setup.config;
  const isRejected = results.some((result) => result?.kind === "refused");
  const isStable =
    previousResults !== undefined &&
    results.every((result, position) => isSameVersion(result, previousResults[position]));
  if (!isRejected && (isStable || oneRoundReadTransactions || buggy(state, "reads-once"))) {
    return completeReadTransaction(state, reading, effects);
  }
  // A rejected round leaves nothing to compare with, so two more rounds are needed (one in
  // one-round mode).
  const roundsNeeded = isRejected && !oneRoundReadTransactions ? 2 : 1;
  if (round + roundsNeeded > maxReadTransactionRounds)
    return cancelReadTransaction(state, reading, effects);
  reading.before = isRejected ? undefined : results;
  startRound(state, reading, at, effects);
}

const sumBytes = (results: ReadTransactionState["answers"]): number =>
  results.reduce((sum, result) => sum + (result?.kind === "done" ? result.bytes : 0), 0);

const isSameVersion = (one: PartResult | undefined, other: PartResult | undefined): boolean =>
  one?.kind === "done" && other?.kind === "done" && one.version === other.version;

function completeReadTransaction(
  state: CoordinatorState,
  { client, answers: results, round }: ReadTransactionState,
  effects: CoordinatorEffects,
): void {
  const { router, request } = client;
  state.readTransactions.delete(request);
  effects.mark("read-transaction-done");
  const done = results.flatMap((result) => (result?.kind === "done" ? [result] : []));
  const { units } = computeCharge(results, round);
  const parts = done.map(({ value, version }) => ({ value, version }));
  effects.send(router, {
    kind: "done",
    request,
    value: undefined,
    version: 0,
    units,
    parts,
    payloadBytes: sumBytes(results),
  });
}

/**
 * Cancels the transaction. Items that changed between rounds are reported as conflicts, as are
 * prepared items.
 */
function cancelReadTransaction(
  state: CoordinatorState,
  { client, answers: results, before: previousResults, round }: ReadTransactionState,
  effects: CoordinatorEffects,
): void {
  const { router, request } = client;
  state.readTransactions.delete(request);
  effects.mark("read-transaction-canceled");
  const reasons = listCancellationReasons(results).map((reason, index) => {
    const hasChanged =
      previousResults !== undefined && !isSameVersion(results[index], previousResults[index]);
    return reason === "None" && hasChanged ? "TransactionConflict" : reason;
  });
  const reason = "transaction-canceled";
  effects.send(router, {
    kind: "rejected",
    request,
    reason,
    reasons,
    ...computeCharge(results, round),
  });
}

/** Even after more rounds, at most two reads per item are charged (developer guide). */
const computeCharge = (
  results: ReadTransactionState["answers"],
  round: number,
): Pick<Charge, "units"> => ({
  units: Math.min(2, round) * results.reduce((sum, result) => sum + (result?.units ?? 0), 0),
});

/** Drops read transactions so old that their clients have given up. */
export function dropAbandonedReads(state: CoordinatorState, at: LocalTime): void {
  const { stalledTransactionTimeout } = state.setup.config;
  for (const [request, { startedAt }] of state.readTransactions) {
    if (at >= after(startedAt, stalledTransactionTimeout)) state.readTransactions.delete(request);
  }
}
