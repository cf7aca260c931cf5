/** Builds the leader's responses to writes. */

import type { Address } from "../../../kernel/role.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { Done, Rejected, Response } from "../../../parts/requests/operation.ts";
import { isTableOnlyCharge } from "../charge.ts";
import type { LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import type { AnyWrite, CurrentItem, Outcome, WriteOutcome } from "./outcome.ts";
import { buggy, type ReplicaState } from "./state.ts";
import { getValueLsn } from "./transactions/write-timestamps.ts";
import {
  computeRejectedWriteUnits,
  computeTableWriteUnits,
  computeWriteCharge,
} from "./write-units.ts";

/**
 * Sends a response once the log is committed up to `lsn`. A rejection can depend on an uncommitted
 * write that may be lost with this leader, so the rejection must wait for that write.
 */
export function respondOnceCommitted(
  state: ReplicaState,
  to: Address,
  lsn: Lsn,
  response: Response,
  effects: ReplicaEffects,
): void {
  if (lsn <= state.committed || buggy(state, "condition-on-uncommitted")) {
    effects.send(to, response);
    return;
  }
  const index = state.pending.findIndex((entry) => entry.lsn > lsn);
  const insertAt = index === -1 ? state.pending.length : index;
  state.pending.splice(insertAt, 0, { lsn, to, response });
}

/** Builds the response to send once the record is committed. */
export function createSuccessResponse(
  state: ReplicaState,
  write: AnyWrite,
  record: LogRecord,
  currentItem: CurrentItem,
  { version = getValueLsn(record) }: WriteOutcome,
): Response {
  const { value } = record;
  const charge = computeWriteCharge(state, write, currentItem, record);
  const { request } = write;
  const done = isTableOnlyCharge(charge)
    ? ({ kind: "done", request, value, version, units: charge.units } as const)
    : ({ kind: "done", request, value, version, ...charge } as const);
  return withOldValue(write, currentItem, done);
}

/**
 * Builds the response for a write that logs nothing, because it is rejected or has already taken
 * effect.
 */
export function createNoWriteResponse(
  write: AnyWrite,
  currentItem: CurrentItem,
  outcome: Exclude<Outcome, { kind: "write" }>,
): Response {
  const { request } = write;
  if (outcome.kind === "refused") {
    const { reason } = outcome;
    const units = computeRejectedWriteUnits(write, currentItem, reason);
    const rejection = { kind: "rejected", request, reason } as const;
    const response = units === undefined ? rejection : { ...rejection, units };
    return isDocumentChange(write) || returnsOld(write)
      ? withRejectionDetails(response, currentItem, outcome)
      : response;
  }
  const { version = currentItem.lsn } = outcome;
  // The customer is not charged for an index write that the propagator resends.
  const units = write.kind === "index-write" ? 0 : computeTableWriteUnits(write, currentItem, 0);
  return withOldValue(write, currentItem, {
    kind: "done",
    request,
    value: currentItem.value,
    version,
    units,
  });
}

/** Adds the old item, for `ReturnValues`. */
function withOldValue(write: AnyWrite, { value }: CurrentItem, done: Done): Done {
  return isDocumentChange(write) && value !== undefined ? { before: value, ...done } : done;
}

/** True for a document change, whether on its own or in a transaction. */
const isDocumentChange = (write: AnyWrite): boolean =>
  write.kind === "change-document" ||
  ("part" in write && write.part.action.kind === "change-document");

const returnsOld = (write: AnyWrite): boolean => "returnsOld" in write && write.returnsOld === true;

/** Adds the validation message, or the item that failed the condition, to a rejection. */
function withRejectionDetails(
  rejection: Rejected,
  { value }: CurrentItem,
  { reason, message }: Extract<Outcome, { kind: "refused" }>,
): Rejected {
  if (message !== undefined) return { message, ...rejection };
  return reason === "condition-failed" && value !== undefined
    ? { found: value, ...rejection }
    : rejection;
}
