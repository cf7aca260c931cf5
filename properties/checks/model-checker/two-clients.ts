/**
 * One client repeatedly writes a key, and another reads it with strong consistency. Each sends its
 * next request when it has a response. Requests and responses arrive instantly, because shorter
 * operations constrain the legal orders more.
 */

import type { Address, AnyMessage, Effect } from "../../../sim/kernel/role.ts";
import type { ExternalRequest } from "../../../sim/kernel/search/environment.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import type { Get, Put, RequestId, Response } from "../../../sim/parts/requests/operation.ts";
import type { Call } from "./calls.ts";

export const writer = "writer" as Address;
export const reader = "reader" as Address;
export const modelCheckKey = "x";

/**
 * Lists each client's next request, once for each of the `roleCount` roles that could receive it.
 * `toMessage` wraps the request in the system's message type.
 */
export function listNextRequests(
  calls: readonly Call[],
  roleCount: number,
  toMessage: (request: Get | Put) => AnyMessage,
): readonly ExternalRequest[] {
  const requests: ExternalRequest[] = [];
  for (const [index, { kind, state }] of calls.entries()) {
    // Puts and gets alternate, so the same client's previous call is two positions earlier.
    const before = calls[index - 2];
    const isClientIdle = before === undefined || before.answered > 0;
    if (state !== "waiting" || !isClientIdle) continue;
    for (let to = 0; to < roleCount; to++) {
      const message = toMessage(createRequest(index, kind));
      requests.push({ from: kind === "put" ? writer : reader, to, message });
    }
  }
  return requests;
}

function createRequest(index: number, kind: Call["kind"]): Get | Put {
  const identity = { request: index as RequestId, key: modelCheckKey };
  return kind === "put"
    ? { kind, ...identity, value: index, bytes: 1, condition: undefined }
    : { kind, ...identity, consistency: "strong" };
}

/**
 * Updates the calls with one step's request and responses. With "prune", a rejected request returns
 * undefined, which ends this branch of the search.
 */
export function updateCalls(
  calls: readonly Call[],
  startedCall: number | undefined,
  effects: readonly Effect<AnyMessage, unknown>[],
  rejections: "prune" | "record" = "prune",
): readonly Call[] | undefined {
  let updated = calls;
  if (startedCall !== undefined)
    updated = withChange(updated, startedCall, { state: "open", asked: countResponses(updated) });
  for (const effect of effects) {
    if (effect.kind !== "send" || (effect.to !== writer && effect.to !== reader)) continue;
    const { kind, request, value } = effect.message as Response & { readonly value?: Value };
    // The request was rejected or redirected.
    if (kind !== "done" && kind !== "failed" && rejections === "prune") return undefined;
    // Ignore duplicate responses.
    if (updated[request]?.state !== "open") continue;
    const state = kind === "done" ? "ok" : kind === "rejected" ? "fail" : "info";
    updated = withChange(updated, request, {
      state,
      answered: countResponses(updated) + 1,
      result: value,
    });
  }
  return updated;
}

const countResponses = (calls: readonly Call[]): number =>
  calls.filter(({ answered: returnedAt }) => returnedAt > 0).length;

const withChange = (calls: readonly Call[], at: number, change: Partial<Call>): readonly Call[] =>
  calls.map((call, index) => (index === at ? { ...call, ...change } : call));
