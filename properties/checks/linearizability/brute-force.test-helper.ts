import { illegal, type Model } from "./model.ts";
import type { Part } from "./part.ts";

/**
 * A slow reference checker, used to test the fast one. It tries every order that respects real
 * time, of all finished calls and any subset of the unfinished ones. It is practical for up to
 * about eight calls.
 */
export function isLinearizable<State, Call>(part: Part<Call>, model: Model<State, Call>): boolean {
  const everyCall = new Set(part.calls.keys());
  return canFinish(part, model, everyCall, model.initial);
}

function canFinish<State, Call>(
  part: Part<Call>,
  model: Model<State, Call>,
  remaining: ReadonlySet<number>,
  state: State,
): boolean {
  const { calls, invoked, returned } = part;
  const required = [...remaining].filter((index) => returned[index] !== Infinity);
  if (required.length === 0) return true;
  return [...remaining].some((index) => {
    if (required.some((other) => returned[other]! < invoked[index]!)) return false;
    const next = model.step(state, calls[index]!);
    if (next === illegal) return false;
    const others = new Set(remaining);
    others.delete(index);
    return canFinish(part, model, others, next);
  });
}
