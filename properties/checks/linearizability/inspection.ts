import { isSpent, type RemainingBudget } from "./budget.ts";
import { findFrontier } from "./frontier.ts";
import type { Model } from "./model.ts";
import type { Part } from "./part.ts";
import { findImpossibleWindow } from "./refute.ts";
import { Search } from "./search.ts";

const stepsPerBudgetCheck = 50_000;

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
  private chargedWords = 0;

  constructor(part: Part<Call>, model: Model<unknown, Call>) {
    this.part = part;
    this.model = model;
    this.search = new Search(part, model, "partial");
  }

  /** Continues the search up to a total of `limit` steps, and then tries to refute the part. */
  turn(limit: number, budget: RemainingBudget): void {
    this.advance(limit, budget);
    if (this.search.progress === "missed") {
      this.search = new Search(this.part, this.model, "complete");
      this.advance(limit, budget);
    }
    const { progress } = this.search;
    if (progress === "found") this.verdict = "holds";
    else if (progress === "exhausted") this.verdict = "broken";
    else if (this.isRefuted(limit, budget)) this.verdict = "broken";
    if (this.verdict !== "open") budget.words += this.chargedWords;
  }

  order(): readonly number[] {
    return this.search.order();
  }

  private advance(limit: number, budget: RemainingBudget): void {
    do {
      const before = this.search.steps;
      this.search.advance(Math.min(limit, before + stepsPerBudgetCheck));
      budget.steps -= this.search.steps - before;
      budget.words -= this.search.words - this.chargedWords;
      this.chargedWords = this.search.words;
    } while (this.search.progress === "searching" && this.search.steps < limit && !isSpent(budget));
  }

  private isRefuted(limit: number, budget: RemainingBudget): boolean {
    const { part, model } = this;
    if (!canStartWindow(part, model)) return false;
    // Refutation runs many searches, so each gets only a half or a quarter of the limit.
    const { reached: legalPrefixLength } = findFrontier(part, model, limit >> 1, budget);
    return (
      findImpossibleWindow(part, model, legalPrefixLength + 1, limit >> 2, budget) !== undefined
    );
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
