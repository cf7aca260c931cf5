/**
 * Runs a write transaction in one round if all of its items share a partition key (an optimization
 * from ATC '23, §4). Their leader applies all actions or none. Without a ledger entry, a duplicate
 * cannot be detected, so this path is only used for transactions without an idempotency token and
 * is never retried. If the leader cannot evaluate the transaction, it falls back to the two-phase
 * protocol.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { getItemCollectionKey } from "../../../parts/items/primary-key.ts";
import type { Response } from "../../../parts/requests/operation.ts";
import type { TransactDocuments } from "../messages/internal-requests.ts";
import { sendCoordinatorRequest } from "./coordinator-requests.ts";
import type {
  CoordinatorEffects,
  CoordinatorState,
  TransactionClient,
} from "./coordinator-state.ts";
import type { LedgerAction } from "./ledger.ts";
import { unassignedRequestId } from "./ledger.ts";
import { toPartResult } from "./part-results.ts";
import { issueTimestampAfter } from "./timestamps.ts";

export function canRunInOneRound(
  { setup }: CoordinatorState,
  { token }: TransactDocuments,
  actions: readonly LedgerAction[],
): boolean {
  const [first] = actions;
  if (!setup.config.singlePartitionFastPath || token !== undefined || first === undefined)
    return false;
  const collection = getItemCollectionKey(first.key);
  return actions.every(
    ({ table, key }) => table === first.table && getItemCollectionKey(key) === collection,
  );
}

export function sendOneRoundTransaction(
  state: CoordinatorState,
  client: TransactionClient,
  clientRequest: TransactDocuments,
  actions: readonly LedgerAction[],
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  state.stamp = issueTimestampAfter(state.stamp, at, state.setup.number);
  const { stamp } = state;
  const { table, key } = actions[0]!;
  const request = {
    kind: "write-together",
    request: unassignedRequestId,
    table,
    key,
    stamp,
    actions,
  } as const;
  const purpose = { kind: "at-once", client, request: clientRequest } as const;
  sendCoordinatorRequest(state, purpose, request, at, effects);
}

/**
 * Returns the response for the client, or undefined if nothing happened and the two-phase protocol
 * must be used. One throttled item cancels the whole transaction (developer guide, throttling).
 */
export function toOneRoundResponse(
  { request }: TransactionClient,
  { actions }: TransactDocuments,
  response: Response,
): Response | undefined {
  if (response.kind !== "rejected" || response.reason === "transaction-canceled") {
    return { ...response, request };
  }
  const result = toPartResult(response);
  if (response.reason !== "throttled" || result.kind !== "refused") return undefined;
  const reasons = actions.map(() => result.reason);
  return { kind: "rejected", request, reason: "transaction-canceled", reasons };
}
