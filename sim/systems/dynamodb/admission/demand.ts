/**
 * The capacity that a request needs. A write is charged up front by its size and a read at the
 * minimum cost. Both are adjusted once the actual cost is known (developer guide, read and write
 * operations).
 */

import { readUnits, writeUnits } from "../../../parts/items/capacity-units.ts";
import type { RejectReason, Response } from "../../../parts/requests/operation.ts";
import type { NotLeader, OutOfRange } from "../messages/group.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import type { WrongPartition } from "../messages/routing.ts";
import type { SinglePartitionWrite } from "../messages/transactions.ts";
import { soleTable } from "../tables.ts";

export interface Demand {
  readonly table: string;
  readonly kind: "strong-read" | "eventual-read" | "write";
  /** The size of the written item, or 0 for reads and deletes. */
  readonly bytes: number;
  /** The cost multiplier. A transaction is charged in full at the start. Defaults to 1. */
  readonly times?: number;
}

/** Returns true if the request is prepaid or free, and is therefore never throttled. */
export const isPaid = ({ times }: Demand): boolean => times === 0;

export type Direction = "read" | "write";

export const directions: readonly Direction[] = ["read", "write"];

/** A read value and a write value, in units or units per second. */
export type Rates = Readonly<Record<Direction, number>>;

export const getDemandDirection = ({ kind }: Demand): Direction =>
  kind === "write" ? "write" : "read";

export function computeDemand(request: AnyRequest): Demand {
  const { table = soleTable } = request;
  switch (request.kind) {
    case "put":
    case "update":
    case "change-document":
    case "replicate":
      return { table, kind: "write", bytes: request.bytes };
    // An index write that results from a TTL deletion or a backfill is free.
    case "index-write": {
      const demand = { table, kind: "write", bytes: request.bytes } as const;
      return request.expired || request.isBackfill ? { ...demand, times: 0 } : demand;
    }
    case "delete":
      return { table, kind: "write", bytes: 0 };
    // A transactional write costs double, paid at the prepare. Its commit or cancellation is free.
    case "prepare-part": {
      const { action } = request.part;
      const bytes = "bytes" in action ? action.bytes : 0;
      return { table, kind: "write", bytes, times: 2 };
    }
    case "write-together":
      return {
        table,
        kind: "write",
        bytes: findLargestActionBytes(request),
        times: 2 * request.actions.length,
      };
    case "commit-part":
    case "cancel-part":
      return { table, kind: "write", bytes: 0, times: 0 };
    case "read-part":
      return { table, kind: "strong-read", bytes: 0 };
    default:
      // Use string literals, because a concatenated string is slow to compare.
      return {
        table,
        kind: request.consistency === "strong" ? "strong-read" : "eventual-read",
        bytes: 0,
      };
  }
}

const findLargestActionBytes = ({ actions }: SinglePartitionWrite): number =>
  actions.reduce((max, { action }) => Math.max(max, "bytes" in action ? action.bytes : 0), 0);

/** Returns the capacity units to charge before the request runs. */
export function estimateUnits({ kind, bytes, times }: Demand): number {
  if (kind === "write") return (times ?? 1) * writeUnits(0, bytes);
  return readUnits(0, kind === "strong-read" ? "strong" : "eventual");
}

/** Rejections that occur after the item has been read, and so consume capacity. */
const chargedRejections: readonly RejectReason[] = [
  "condition-failed",
  "transaction-conflict",
  "transaction-canceled",
];

/**
 * Returns the units that a request consumed according to its response, or 0 if it never ran. A
 * rejection after the item was read costs the reported units, or else the estimate. A request with
 * an unknown outcome also costs the estimate.
 */
export function computeActualUnits(
  response: Response | NotLeader | OutOfRange | WrongPartition,
  demand: Demand,
): number {
  if (response.kind === "done") return response.units ?? 0;
  if (response.kind === "rejected" && response.units !== undefined) return response.units;
  const consumedCapacity =
    response.kind === "failed" ||
    (response.kind === "rejected" && chargedRejections.includes(response.reason));
  return consumedCapacity ? estimateUnits(demand) : 0;
}
