/**
 * Builds throttling errors with DynamoDB's published names (developer guide, throttling diagnostics
 * and programming errors). The capacity mode determines the exception, and the exceeded limit
 * determines the reason.
 */

import type { Throttle } from "../errors.ts";
import { isIndexTable } from "../tables.ts";
import type { Direction } from "./demand.ts";

/** The valid combinations of capacity mode and exceeded limit. */
export type ExceededLimit =
  | {
      readonly mode: "provisioned";
      /** The table's provisioned capacity, or the limit of one partition. */
      readonly limit: "provisioned" | "key-range";
    }
  | {
      readonly mode: "on-demand";
      /**
       * The current throughput of the partitions, the per-table quota, or the customer's maximum.
       */
      readonly limit: "key-range" | "account" | "maximum";
    };

export interface ThrottledResource {
  readonly direction: Direction;
  /** The name of the table or index. */
  readonly resource: string;
  /** The partition that throttled the request. Omitted for a table-level limit. */
  readonly partition?: string;
}

const reasons = {
  provisioned: "ProvisionedThroughputExceeded",
  "key-range": "KeyRangeThroughputExceeded",
  account: "AccountLimitExceeded",
  maximum: "MaxOnDemandThroughputExceeded",
} as const;

export function throttle(
  { mode, limit }: ExceededLimit,
  { direction, resource, partition }: ThrottledResource,
): Throttle {
  const resourceType = isIndexTable(resource) ? "Index" : "Table";
  const access = direction === "read" ? "Read" : "Write";
  return {
    exception: getExceptionName(mode, limit),
    reason: `${resourceType}${access}${reasons[limit]}`,
    resource: partition === undefined ? resource : `${resource}/${partition}`,
  };
}

/**
 * The guide's pages disagree on account limits (one gives ThrottlingException for an index). This
 * follows the page on errors.
 */
function getExceptionName(
  mode: ExceededLimit["mode"],
  limit: ExceededLimit["limit"],
): Throttle["exception"] {
  if (mode === "provisioned") return "ProvisionedThroughputExceededException";
  return limit === "account" ? "RequestLimitExceeded" : "ThrottlingException";
}
