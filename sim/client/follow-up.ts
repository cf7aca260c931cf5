/**
 * Multi-step requests: fetching the next page, writing under an allocated ID, and
 * read-modify-write. A request's `nextWrite` is the write to send once its response arrives. A page
 * call's `follow` is true if the client fetches all further pages.
 */

import type { LocalTime } from "../kernel/time.ts";
import { toItemKey } from "../parts/requests/item-key.ts";
import type { Done } from "../parts/requests/operation.ts";
import { type Call, hasReadStep, isPageCall, type WriteCall } from "./call.ts";
import type { ClientState, LogicalRequest } from "./client-state.ts";
import type { Driver } from "./driver.ts";
import { withExpectedValue } from "./optimistic-locking.ts";
import { nextTransferStep } from "./transfer-steps.ts";
import { type CreatedItem, rememberCreatedItem } from "./workload/created-items.ts";
import { keyName } from "./workload/keys.ts";
import { parseSetResponse } from "./workload/word-sets.ts";

/** Returns the first request to send, which may allocate an ID or read the value to modify. */
export function planFirstStep(
  call: Call,
  driver?: Driver,
): Pick<LogicalRequest, "call" | "nextWrite"> {
  if (call.kind !== "put" && call.kind !== "update") return { call };
  const isRejected = call.lockingRound && driver?.unconditionalWrites?.includes(call.kind);
  if (hasReadStep(call) && !isRejected) {
    const bytes = call.key.length;
    const consistency = call.readConsistency ?? "strong";
    const read: Call = { kind: "get", ...toItemKey(call), consistency, bytes };
    return { call: read, nextWrite: call };
  }
  if (call.kind !== "put" || call.idFrom === undefined) return { call };
  const { counter } = call.idFrom;
  // The counter's value counts as 8 bytes.
  const bytes = counter.key.length + 8;
  return {
    call: { kind: "update", ...counter, condition: undefined, add: 1, bytes },
    nextWrite: call,
  };
}

/**
 * Returns the request that follows this response, or undefined if the logical request is complete.
 */
export function planFollowUp(
  state: ClientState,
  { call, worker, phase, first, pageOf, nextWrite }: LogicalRequest,
  response: Done,
  at: LocalTime,
): LogicalRequest | undefined {
  const next = { worker, phase, first: undefined, attempt: 0 };
  const transferStep = nextTransferStep(call, response.value, first);
  if (transferStep !== undefined) return { ...next, call: transferStep };
  if (nextWrite?.lockingRound !== undefined) {
    return { ...next, call: withExpectedValue(nextWrite, response.value) };
  }
  if (nextWrite?.kind === "put" && nextWrite.adds !== undefined) {
    return { ...next, call: nextWrite };
  }
  if (nextWrite?.kind === "put" && nextWrite.change !== undefined) {
    return { ...next, call: nextWrite, read: parseSetResponse(response) };
  }
  if (nextWrite !== undefined && typeof response.value === "number") {
    const callWithId = withAllocatedId(nextWrite, response.value);
    if (state.keys.created !== undefined)
      rememberCreatedItem(state.keys.created, toCreatedItem(callWithId));
    return { ...next, call: callWithId };
  }
  const last = response.page?.last;
  if (last === undefined || !isPageCall(call) || !call.follow) return undefined;
  // A long scan is stopped, so that the final reads see a quiescent system.
  if (at >= (state.setup.drainEnds ?? state.setup.loadEnds)) return undefined;
  const firstPage = pageOf ?? first;
  return {
    ...next,
    call: { ...call, startAfter: last },
    ...(firstPage === undefined ? {} : { pageOf: firstPage }),
  };
}

function withAllocatedId(call: WriteCall, id: number): WriteCall {
  if (call.idFrom?.becomes === "sort") return { ...call, sort: id };
  return { ...call, key: `${call.idFrom?.prefix ?? ""}${keyName(id)}` };
}

const toCreatedItem = (call: WriteCall): CreatedItem => ({ ...toItemKey(call), counter: false });
