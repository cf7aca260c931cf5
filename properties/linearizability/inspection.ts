import { isSpent, type RemainingBudget } from "./budget.ts";
import { findFrontier } from "./frontier.ts";
import type { Model } from "./model.ts";
import type { Part } from "./part.ts";
import { findImpossibleWindow } from "./refute.ts";
import { Search } from "./search.ts";

/** The number of steps between two checks of the remaining budget. */
const stride = 50_000;

/**
 * Checks one part (one object's history) incrementally. It starts with a "partial" search, which
 * ignores some unfinished calls, and switches to a "complete" search if the partial one may have
 * missed a legal order. If no order is found quickly, it looks for a window (a short range of
 * calls) that is not linearizable, at the point where the search slows down.
 */
export class Inspection<Call> {
  verdict: "open" | "holds" | "broken" = "open";
  private readonly part: Part<Call>;
  private readonly model: Model<unknown, Call>;
  private search: Search<Call>;
  /** The memory charged to the budget for this search, in words. */
  private charged = 0;

  constructor(part: Part<Call>, model: Model<unknown, Call>) {
    this.part = part;
    this.model = model;
    this.search = new Search(part, model, "partial");
  }

  /** Continues the search up to a total of `limit` steps, and then tries to refute the part. */
  turn(limit: number, allowance: RemainingBudget): void {
    this.advance(limit, allowance);
    if (this.search.progress === "missed") {
      this.search = new Search(this.part, this.model, "complete");
      this.advance(limit, allowance);
    }
    const { progress } = this.search;
    if (progress === "found") this.verdict = "holds";
    else if (progress === "exhausted") this.verdict = "broken";
    else if (this.isRefuted(limit, allowance)) this.verdict = "broken";
    if (this.verdict !== "open") allowance.words += this.charged;
  }

  /** Returns the legal order that was found. */
  order(): readonly number[] {
    return this.search.order();
  }

  private advance(limit: number, allowance: RemainingBudget): void {
    do {
      const before = this.search.steps;
      this.search.advance(Math.min(limit, before + stride));
      allowance.steps -= this.search.steps - before;
      allowance.words -= this.search.words - this.charged;
      this.charged = this.search.words;
    } while (
      this.search.progress === "searching" &&
      this.search.steps < limit &&
      !isSpent(allowance)
    );
  }

  private isRefuted(limit: number, allowance: RemainingBudget): boolean {
    const { part, model } = this;
    if (!canStartWindow(part, model)) return false;
    const { reached } = findFrontier(part, model, limit >> 1, allowance);
    return findImpossibleWindow(part, model, reached + 1, limit >> 2, allowance) !== undefined;
  }
}

/**
 * Whether a window can start after the beginning of the part, which needs a finished call with a
 * known resulting state.
 */
const canStartWindow = <Call>(
  { calls, returned }: Part<Call>,
  model: Model<unknown, Call>,
): boolean =>
  calls.some(
    (call, index) => returned[index]! < Infinity && model.footprint(call).leaves !== undefined,
  );
