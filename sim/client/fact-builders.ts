/**
 * Builds the history facts for each attempt. Optional fields are assigned one by one, because
 * object spreads are slow and this code runs for every request.
 */

import type { RequestId, Response } from "../parts/requests/operation.ts";
import type { ClientSetup, ClientState, LogicalRequest } from "./client-state.ts";
import type { Completed, Invoked } from "./facts.ts";

type Writable<Fact> = { -readonly [Field in keyof Fact]: Fact[Field] };

/** The outcome of an attempt. An undefined field counts as absent. */
export type AttemptOutcome = Pick<Completed, "outcome"> & {
  readonly [Field in keyof Completed]?: Completed[Field] | undefined;
};

/** Extracts the outcome from a response, field by field because a spread is slow. */
export function toAttemptOutcome(response: Response): AttemptOutcome {
  if (response.kind === "failed") return { outcome: "info", error: response.reason };
  if (response.kind === "rejected") {
    const { reason: error, units, throttle, reasons, found } = response;
    return { outcome: "fail", error, units, throttle, reasons, found };
  }
  return {
    outcome: "ok",
    result: response.value,
    found: response.before,
    siblings: response.siblings,
    version: response.version,
    units: response.units,
    indexUnits: response.indexUnits,
    localIndexUnits: response.localIndexUnits,
    otherRegionUnits: response.otherRegionUnits,
    replayed: response.replayed,
    page: response.page,
    parts: response.parts,
  };
}

export function createInvokedFact(
  { setup }: ClientState,
  logicalRequest: Pick<LogicalRequest, "attempt" | "phase" | "first"> & Partial<LogicalRequest>,
  request: Invoked["request"],
): Invoked {
  const { phase, first, pageOf, readsBack, round, call, nextWrite } = logicalRequest;
  const attempt = logicalRequest.attempt + (round?.before ?? 0);
  const retryOf = attempt === 0 ? undefined : first;
  const { index: client, tenant } = setup;
  const fact: Writable<Invoked> = {
    kind: "invoked",
    client,
    request,
    attempt,
    retryOf,
    phase,
  };
  if (tenant !== undefined) fact.tenant = tenant;
  if (pageOf !== undefined) fact.pageOf = pageOf;
  if (readsBack !== undefined) fact.readsBack = readsBack;
  if (call?.kind === "get" && (nextWrite ?? call.move) !== undefined) fact.startsWrite = true;
  if (call?.kind === "put" && call.change !== undefined) fact.changesSet = true;
  return fact;
}

export function createCompletedFact(
  { setup }: { readonly setup: Pick<ClientSetup, "driver"> },
  request: RequestId,
  attempt: AttemptOutcome,
): Completed {
  const { outcome, result, error } = attempt;
  const units = attempt.units ?? (setup.driver.countsUnits ? 0 : undefined);
  const version = outcome === "ok" ? attempt.version : 0;
  const fact: Writable<Completed> = {
    kind: "completed",
    request,
    outcome,
    result,
    version,
    units,
    error,
  };
  const { indexUnits, localIndexUnits, otherRegionUnits, replayed } = attempt;
  if (indexUnits !== undefined) fact.indexUnits = indexUnits;
  if (localIndexUnits !== undefined) fact.localIndexUnits = localIndexUnits;
  if (otherRegionUnits !== undefined) fact.otherRegionUnits = otherRegionUnits;
  if (replayed !== undefined) fact.replayed = replayed;
  const { found: before, siblings, page, parts, reasons, throttle } = attempt;
  if (before !== undefined) fact.found = before;
  if (siblings !== undefined) fact.siblings = siblings;
  if (page !== undefined) fact.page = page;
  if (parts !== undefined) fact.parts = parts;
  if (reasons !== undefined) fact.reasons = reasons;
  if (throttle !== undefined) fact.throttle = throttle;
  return fact;
}
