import { check } from "../linearizability/check.ts";
import { explain } from "../linearizability/explain.ts";
import type { Verdict } from "../property.ts";
import type { ObjectHistory } from "./object-history.ts";

/** What became of a history of objects. */
export interface ObjectVerdict {
  readonly verdict: Verdict;
  readonly sentence: string;
  /** How many operations were judged. */
  readonly operations: number;
  /** The first operation that cannot go next, in words; where a search found it. */
  readonly impossible?: string;
  /** Operations that contradict one another, and none of which could be left out. */
  readonly contradiction?: readonly string[];
  /** How many operations have a legal order before it. */
  readonly ordered?: number;
}

/** Whether each object's operations have taken effect one at a time, between call and answer. */
export const judgedObject = (history: ObjectHistory): ObjectVerdict => judgedObjects([history]);

/** The same of objects that come some at a time. What is found first to be broken is told. */
export function judgedObjects(histories: Iterable<ObjectHistory>): ObjectVerdict {
  let [operations, objects, open] = [0, 0, 0];
  let broken: Broken | undefined;
  for (const history of histories) {
    const { parts, contradiction, model } = history;
    const own = parts.reduce((sum, { calls }) => sum + calls.length, 0);
    operations += own;
    objects += parts.length;
    if (own === 0 || broken !== undefined) continue;
    if (contradiction !== undefined) {
      const { because, operations: words } = contradiction;
      broken = { because, contradiction: words };
      continue;
    }
    const answer = check(parts, model);
    if (answer.verdict === "unknown") open += answer.open.length;
    if (answer.verdict === "broken") broken = brokenOf(history, answer.broken);
  }
  if (broken !== undefined) {
    const { because, object, ...how } = broken;
    const on = objects > 1 ? ` on ${object}` : "";
    const sentence = because ?? `not linearizable: the operations${on} have no legal order`;
    return { verdict: "broken", operations, sentence, ...how };
  }
  if (open > 0) {
    const sentence = `undecided within the budget: ${open} of ${counted(objects, "object")}`;
    return { verdict: "unknown", operations, sentence };
  }
  if (operations === 0)
    return { verdict: "unknown", operations, sentence: "no operation in it can be checked" };
  return { verdict: "holds", operations, sentence: `linearizable: ${found(objects, operations)}` };
}

/** Writes alone are legal in any order, so finding one proves nothing. */
export const requireObservation = (outcome: ObjectVerdict, isObserved: boolean): ObjectVerdict =>
  outcome.verdict !== "holds" || isObserved
    ? outcome
    : { ...outcome, verdict: "unknown", sentence: "it has no read result that can be checked" };

const found = (objects: number, operations: number): string =>
  `a legal order of ${counted(operations, "operation")}${objects > 1 ? ` on ${objects} objects` : ""} was found`;

interface Broken extends Pick<ObjectVerdict, "impossible" | "contradiction" | "ordered"> {
  /** In a clause; absent: `object` has no legal order. */
  readonly because?: string;
  readonly object?: string;
}

function brokenOf({ parts, model, wordsOf }: ObjectHistory, broken: readonly number[]): Broken {
  const { part, breach } = explain(
    broken.map((index) => parts[index]!),
    model,
  );
  return {
    object: part.name,
    impossible: wordsOf(part.calls[breach.stuck]!),
    contradiction: breach.core.map((index) => wordsOf(part.calls[index]!)),
    ordered: breach.order.length,
  };
}

const counted = (count: number, name: string): string =>
  `${count} ${name}${count === 1 ? "" : "s"}`;
