import { counted } from "../../../sim/parts/text/counted.ts";
import { illegal, type Model } from "./model.ts";
import type { Part } from "./part.ts";

/**
 * Verifies a linearization in linear time, independently of the search. Returns a description of
 * the first error, or undefined if the order contains every finished call, repeats none, respects
 * real time, and gives each call the result that the model predicts.
 *
 * `part` holds the calls on one object, and `order` holds indexes into `part.calls`.
 */
export function replay<State, Call>(
  part: Part<Call>,
  model: Model<State, Call>,
  order: readonly number[] | Int32Array,
): string | undefined {
  return (
    findMembershipError(part, order) ??
    findRealTimeError(part, order) ??
    findIllegalResult(part, model, order)
  );
}

function findMembershipError(
  part: Part<unknown>,
  order: readonly number[] | Int32Array,
): string | undefined {
  const isListed = new Uint8Array(part.calls.length);
  for (const index of order) {
    if (!(index in isListed))
      return `the order refers to call ${index}, but the history has only ${counted(part.calls.length, "call")}`;
    if (isListed[index] === 1) return `the order contains call ${index} twice`;
    isListed[index] = 1;
  }
  const omitted = part.returned.findIndex(
    (returned, index) => returned < Infinity && isListed[index] === 0,
  );
  return omitted < 0 ? undefined : `the order omits call ${omitted}, which had returned`;
}

function findRealTimeError(
  part: Part<unknown>,
  order: readonly number[] | Int32Array,
): string | undefined {
  let latestInvocation = Number.NEGATIVE_INFINITY;
  for (const index of order) {
    latestInvocation = Math.max(latestInvocation, part.invoked[index]!);
    if (part.returned[index]! < latestInvocation) {
      return `the order puts call ${index}, which returned at ${part.returned[index]}, after one invoked at ${latestInvocation}`;
    }
  }
  return undefined;
}

function findIllegalResult<State, Call>(
  part: Part<Call>,
  model: Model<State, Call>,
  order: readonly number[] | Int32Array,
): string | undefined {
  let state = model.initial;
  for (const index of order) {
    const next = model.step(state, part.calls[index]!);
    if (next === illegal)
      return `the result of call ${index} is impossible at its position in the order`;
    state = next;
  }
  return undefined;
}
