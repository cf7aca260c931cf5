/**
 * Proves that a part (the calls on one object) is not linearizable by finding a window, which is a
 * short time interval of the part, that has no legal order. Window boundaries are ranks: positions
 * in the list of calls sorted by return time.
 */

import { isSpent, type RemainingBudget } from "./budget.ts";
import type { Model } from "./model.ts";
import type { Part } from "./part.ts";
import { Search } from "./search.ts";
import { type Window, Windows } from "./window.ts";

const minWindowSize = 4;

/** The minimum number of calls by which a window is widened. */
const minWidening = 32;

/** How many calls earlier than requested a window may start, so that its initial state is known. */
const maxStartShift = 8;

/**
 * Looks for a non-linearizable window that ends just before the return with rank `until`. This is
 * much cheaper than searching the whole part, which would try every order of the earlier calls. It
 * tries ever longer windows, with `maxSteps` steps per initial state. A result of undefined is
 * inconclusive.
 */
export function findImpossibleWindow<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  until: number,
  maxSteps: number,
  budget: RemainingBudget,
): Window<Call> | undefined {
  const windows = new Windows(part, model);
  for (let size = minWindowSize; !isSpent(budget); size *= 2) {
    const window = extractWindowNear(windows, Math.max(0, until - size), until);
    if (window !== undefined && isImpossible(window.part, window.starts, model, maxSteps, budget)) {
      return window;
    }
    if (size >= until) return undefined;
  }
  return undefined;
}

/**
 * Returns a non-linearizable window that starts earlier and so gives more context, or the same
 * window if proving that takes too long.
 */
export function widenWindow<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  window: Window<Call>,
  maxSteps: number,
  budget: RemainingBudget,
): Window<Call> {
  const windows = new Windows(part, model);
  const from = Math.max(0, window.from - 2 * (window.until - window.from) - minWidening);
  const wider = extractWindowNear(windows, from, window.until);
  if (wider === undefined) return window;
  const isRefuted = isImpossible(wider.part, wider.starts, model, maxSteps, budget);
  return isRefuted ? wider : window;
}

/**
 * Whether the part has no legal order from any of the initial states. Also returns false if the
 * step limit is reached.
 */
export function isImpossible<Call>(
  part: Part<Call>,
  starts: readonly unknown[],
  model: Model<unknown, Call>,
  maxSteps: number,
  budget: RemainingBudget,
): boolean {
  return starts.every((initial) => {
    // Charge the cost of setting up the search to the budget. Setup dominates when a long part is
    // searched thousands of times.
    budget.steps -= part.calls.length;
    if (isSpent(budget)) return false;
    const search = new Search(part, { ...model, initial }, "complete");
    const progress = search.advance(Math.min(maxSteps, budget.steps));
    budget.steps -= search.steps;
    return progress === "exhausted";
  });
}

/**
 * Extracts a window that starts at rank `from`, or up to `maxStartShift` ranks earlier if its
 * initial states are unknown at `from`.
 */
function extractWindowNear<Call>(
  windows: Windows<Call>,
  from: number,
  until: number,
): Window<Call> | undefined {
  for (let rank = from; rank >= Math.max(0, from - maxStartShift); rank -= 1) {
    const window = windows.cut(rank, until);
    if (window !== undefined) return window;
  }
  return undefined;
}
