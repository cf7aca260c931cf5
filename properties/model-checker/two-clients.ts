/**
 * A client that writes one key again and again, and one that reads it, strongly: each asks for the
 * next when it has its answer. What they ask arrives at once, and so do the answers: the shorter an
 * operation lasts, the more it must agree with others.
 */

import type { Get, Put, RequestId, Response } from "../../sim/client/operation.ts";
import type { Address, AnyMessage, Effect } from "../../sim/kernel/role.ts";
import type { Asking } from "../../sim/kernel/search/environment.ts";
import type { Value } from "../../sim/parts/condition.ts";
import type { Call } from "./calls.ts";

export const writer = "writer" as Address;
export const reader = "reader" as Address;
export const theKey = "x";

/** The next operation of either client, at each of the players, in a message that they understand. */
export function nextAskings(
  calls: readonly Call[],
  players: number,
  messageOf: (request: Get | Put) => AnyMessage,
): readonly Asking[] {
  const found: Asking[] = [];
  for (const [index, { kind, state }] of calls.entries()) {
    const before = calls[index - 2];
    const isFree = before === undefined || before.answered > 0;
    if (state !== "waiting" || !isFree) continue;
    for (let to = 0; to < players; to++) {
      const message = messageOf(requestOf(index, kind));
      found.push({ from: kind === "put" ? writer : reader, to, message });
    }
  }
  return found;
}

function requestOf(index: number, kind: Call["kind"]): Get | Put {
  const asked = { request: index as RequestId, key: theKey };
  return kind === "put"
    ? { kind, ...asked, value: index, bytes: 1, condition: undefined }
    : { kind, ...asked, consistency: "strong" };
}

/** The calls once this step's askings and answers are noted; undefined: it was turned away. */
export function callsAfter(
  calls: readonly Call[],
  asked: number | undefined,
  effects: readonly Effect<AnyMessage, unknown>[],
  rejections: "prune" | "record" = "prune",
): readonly Call[] | undefined {
  let left = calls;
  if (asked !== undefined) left = changed(left, asked, { state: "open", asked: answersTo(left) });
  for (const effect of effects) {
    if (effect.kind !== "send" || (effect.to !== writer && effect.to !== reader)) continue;
    const { kind, request, value } = effect.message as Response & { readonly value?: Value };
    // It is told to ask elsewhere, or otherwise.
    if (kind !== "done" && kind !== "failed" && rejections === "prune") return undefined;
    // A copy of an answer says nothing new.
    if (left[request]?.state !== "open") continue;
    const state = kind === "done" ? "ok" : kind === "rejected" ? "fail" : "info";
    left = changed(left, request, { state, answered: answersTo(left) + 1, result: value });
  }
  return left;
}

const answersTo = (calls: readonly Call[]): number =>
  calls.filter(({ answered }) => answered > 0).length;

const changed = (calls: readonly Call[], at: number, change: Partial<Call>): readonly Call[] =>
  calls.map((call, index) => (index === at ? { ...call, ...change } : call));
