/** Converts responses into per-item transaction results and cancellation reasons. */

import type { Failed, Rejected, Response } from "../../../parts/requests/operation.ts";
import { omitUndefined } from "../../../parts/settings/omit-undefined.ts";
import { sumCharges } from "../charge.ts";
import type { CancellationReason } from "../errors.ts";
import type { FailureDetail, PartResult } from "./coordinator-state.ts";

export function toPartResult(response: Response): PartResult {
  if (response.kind === "done") {
    const { value, version, itemBytes: bytes = 0, before } = response;
    const oldItem = before === undefined ? {} : { before };
    return { kind: "done", value, version, ...oldItem, bytes, ...sumCharges([response]) };
  }
  const { units = 0, ...rejection } = response.kind === "rejected" ? response : {};
  return {
    kind: "refused",
    reason: toCancellationReason(response),
    units,
    ...pickFailureDetail(rejection),
  };
}

/** Copies the existing item (`found`) and the error message, omitting either if it is undefined. */
const pickFailureDetail = ({ found, message }: FailureDetail): FailureDetail =>
  omitUndefined({ found, message });

/** Returns undefined if no result has details beyond its reason. */
export function listFailureDetails(
  results: readonly (PartResult | undefined)[],
): readonly FailureDetail[] | undefined {
  const details = results.map((result) =>
    result?.kind === "refused" ? pickFailureDetail(result) : {},
  );
  return details.some((detail) => Object.keys(detail).length > 0) ? details : undefined;
}

/** Returns the API's cancellation reason code (API reference, TransactWriteItems). */
export function toCancellationReason(
  response: Pick<Rejected, "reason" | "throttle"> | Pick<Failed, "reason">,
): CancellationReason {
  switch (response.reason) {
    case "condition-failed":
      return "ConditionalCheckFailed";
    case "item-collection-size-limit":
      return "ItemCollectionSizeLimitExceeded";
    case "transaction-conflict":
      return "TransactionConflict";
    case "throttled": {
      const exception = "throttle" in response ? response.throttle?.exception : undefined;
      return exception === "ProvisionedThroughputExceededException"
        ? "ProvisionedThroughputExceeded"
        : "ThrottlingError";
    }
    default:
      return "ValidationError";
  }
}

/** Returns one reason per action, in request order. */
export const listCancellationReasons = (
  results: readonly (PartResult | undefined)[],
): readonly CancellationReason[] =>
  results.map((result) => (result?.kind === "refused" ? result.reason : "None"));

export const isComplete = (results: readonly (PartResult | undefined)[]): boolean =>
  results.every((result) => result !== undefined);
