/**
 * The capacity that a request consumes, both as estimated at admission and as charged on response
 * (Developer Guide, read and write operations, transactions).
 */

import type { Demand, Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type { AnyRequest } from "../../../../sim/systems/dynamodb/messages/internal-requests.ts";
import type { PartAction } from "../../../../sim/systems/dynamodb/messages/transactions.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { readUnits, writeUnits } from "../../../history-analysis/rules/capacity-units.ts";

export const getCapacityDirection = ({ kind }: Demand): Direction =>
  kind === "write" ? "write" : "read";

/**
 * Derives the demand (the table, the type of access and the size) from the request alone, without
 * reading the item. `times` multiplies the cost: a transactional write costs double, and 0 means
 * free.
 */
export function getRequestDemand(request: AnyRequest): Demand {
  const { table = "" } = request;
  switch (request.kind) {
    case "get":
    case "query":
    case "scan":
      return request.consistency === "strong"
        ? { table, kind: "strong-read", bytes: 0 }
        : { table, kind: "eventual-read", bytes: 0 };
    case "read-part":
      return { table, kind: "strong-read", bytes: 0 };
    case "delete":
      return { table, kind: "write", bytes: 0 };
    case "prepare-part":
      return { table, kind: "write", bytes: getActionBytes(request.part.action), times: 2 };
    case "write-together": {
      const sizes = request.actions.map(({ action }) => getActionBytes(action));
      return { table, kind: "write", bytes: Math.max(...sizes), times: 2 * sizes.length };
    }
    // Commit and cancel are free, because the prepare request was charged for the whole
    // transaction.
    case "commit-part":
    case "cancel-part":
      return { table, kind: "write", bytes: 0, times: 0 };
    default: {
      const isFree = request.kind === "index-write" && (request.expired ?? request.isBackfill);
      const { bytes } = request;
      return isFree ? { table, kind: "write", bytes, times: 0 } : { table, kind: "write", bytes };
    }
  }
}

const getActionBytes = (action: PartAction): number => ("bytes" in action ? action.bytes : 0);

/**
 * The minimum cost: a read may find no item, and a write may replace an item no larger than itself.
 */
export const estimateRequestUnits = ({ kind, bytes, times = 1 }: Demand): number =>
  kind === "write"
    ? times * writeUnits(0, bytes)
    : readUnits(0, kind === "strong-read" ? "strong" : "eventual");

export type ReplicaResponse = Extract<
  DynamoMessage,
  { readonly kind: "done" | "rejected" | "failed" | "not-leader" | "wrong-partition" }
>;

/**
 * The units consumed according to a response, or 0 if the request never ran. If the outcome is
 * unknown or the item's state caused a rejection, the cost is the estimate unless the response
 * reports one.
 */
export function computeChargedUnits(response: ReplicaResponse, estimate: number): number {
  switch (response.kind) {
    case "done":
      return response.units ?? 0;
    case "failed":
      return estimate;
    case "rejected":
      return response.units ?? (chargedRejections.has(response.reason) ? estimate : 0);
    default:
      return 0;
  }
}

const chargedRejections: ReadonlySet<string> = new Set([
  "condition-failed",
  "transaction-conflict",
  "transaction-canceled",
]);
