/** Converts a Region's rejected or failed response to an API error. */

import type { Failed, Rejected } from "../../sim/client/operation.ts";
import { ApiError, invalid, limitExceeded } from "./api-error.ts";

/** The request timed out, so the caller never learns its outcome. */
export class NoResponseError extends Error {}

export function toApiError(response: Rejected | Failed): Error {
  if (response.kind === "failed") {
    return response.reason === "no-answer"
      ? new NoResponseError("the request timed out")
      : internalError();
  }
  const { reason, throttle } = response;
  switch (reason) {
    case "throttled":
      return throttlingError(throttle);
    case "item-too-large":
      return invalid("Item size has exceeded the maximum allowed size");
    case "transaction-too-large":
      return invalid("Collection of items to write exceeds the maximum allowed size of 4 MB");
    case "item-collection-size-limit":
      return new ApiError("ItemCollectionSizeLimitExceededException", "Collection size exceeded.");
    case "transaction-conflict":
      return new ApiError("TransactionConflictException", "Transaction is ongoing for the item");
    case "replicated-write-conflict":
      return new ApiError(
        "ReplicatedWriteConflictException",
        "One or more items in this request are being modified by a request in another Region.",
      );
    case "in-progress":
      return new ApiError(
        "TransactionInProgressException",
        "The transaction with the given request token is already in progress.",
      );
    case "idempotent-parameter-mismatch":
      return new ApiError(
        "IdempotentParameterMismatchException",
        "The request uses the same client token as a previous, but non-identical request. Do not reuse a client token with different requests, unless the requests are identical.",
      );
    default:
      return internalError();
  }
}

const internalError = (): ApiError => new ApiError("InternalServerError", "Internal server error");

const throttlingMessages: Readonly<Record<string, string>> = {
  ProvisionedThroughputExceededException:
    "The level of configured provisioned throughput for the table was exceeded. Consider increasing your provisioning level with the UpdateTable API.",
  ThrottlingException:
    "Throughput exceeds the current capacity of your table or index. DynamoDB is automatically scaling your table or index so please try again shortly.",
  RequestLimitExceeded:
    "Throughput exceeds the current throughput limit for your account. Please contact AWS Support at https://aws.amazon.com/support request a limit increase",
};

function throttlingError(throttle: Rejected["throttle"]): ApiError {
  if (throttle === undefined) return limitExceeded("Too many operations for a given subscriber");
  const { exception, reason, resource } = throttle;
  const reasons = { ThrottlingReasons: [{ reason, resource }] };
  return new ApiError(exception, throttlingMessages[exception] ?? exception, reasons);
}
