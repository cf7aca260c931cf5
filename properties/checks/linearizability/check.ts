/**
 * Checks a history that is split into parts, one per object. The parts are checked in rounds, so
 * that one hard part does not block the others. Each round doubles the step limit of every
 * undecided part. The check stops when all parts are decided, a round finds a violation, or the
 * budget runs out.
 */

import { trackCalls } from "../../../sim/kernel/activity.ts";
import { assert } from "../../../sim/kernel/assert.ts";
import { type Budget, defaultBudget, isSpent } from "./budget.ts";
import { Inspection } from "./inspection.ts";
import type { Model } from "./model.ts";
import type { Part } from "./part.ts";
import { guessOrder } from "./quick-order.ts";
import { replay } from "./replay.ts";

/** A sequence of call indexes. */
type Order = readonly number[] | Int32Array;

export type LinearizabilityResult =
  /** A legal order for each part, verified by replay. */
  | { readonly verdict: "holds"; readonly orders: readonly Order[] }
  /** The indexes of the parts that are not linearizable. */
  | { readonly verdict: "broken"; readonly broken: readonly number[] }
  /** The indexes of the undecided parts. */
  | { readonly verdict: "unknown"; readonly open: readonly number[] };

/** The step limit of the first round is several times what a correct history needs. */
const stepsPerCall = 20;
const stepsPerPart = 1_000;

export function checkLinearizable<State, Call>(
  parts: readonly Part<Call>[],
  model: Model<State, Call>,
  budget: Budget = defaultBudget,
): LinearizabilityResult {
  const remainingBudget = { ...budget };
  const orders: Order[] = parts.map(() => []);
  const inspections = new Map<number, Inspection<Call>>();
  // First try a cheap guess at each part's order. Only the parts where the guess fails need a
  // search.
  const indexes = [...parts.keys()];
  let open: readonly number[] = indexes.filter(
    trackCalls("checking linearizability", indexes, (index) => {
      const order = isSpent(remainingBudget) ? undefined : guessOrder(parts[index]!, model);
      if (order === undefined || replay(parts[index]!, model, order) !== undefined) return true;
      remainingBudget.steps -= order.length;
      orders[index] = order;
      return false;
    }),
  );
  for (let effort = 1; open.length > 0; effort *= 2) {
    if (isSpent(remainingBudget)) return { verdict: "unknown", open };
    const broken: number[] = [];
    open = open.filter((index) => {
      const part = parts[index]!;
      const inspection = inspections.get(index) ?? new Inspection(part, model);
      inspections.set(index, inspection);
      inspection.turn(effort * (stepsPerCall * part.calls.length + stepsPerPart), remainingBudget);
      if (inspection.verdict === "open") return true;
      inspections.delete(index);
      if (inspection.verdict === "holds")
        orders[index] = verifyOrder(part, model, inspection.order());
      else broken.push(index);
      return false;
    });
    if (broken.length > 0) return { verdict: "broken", broken };
  }
  return { verdict: "holds", orders };
}

/** Verifies the order by replaying it with code that is independent of the search. */
function verifyOrder<State, Call>(
  part: Part<Call>,
  model: Model<State, Call>,
  order: readonly number[],
): readonly number[] {
  const error = replay(part, model, order);
  assert(error === undefined, `the linearization found for ${part.name} is invalid: ${error}`);
  return order;
}
