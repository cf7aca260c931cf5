import { counted } from "../../../sim/parts/text/counted.ts";
import type { Verdict } from "../../results/verdict.ts";
import { checkLinearizable } from "../linearizability/check.ts";
import { explainEarliestViolation } from "../linearizability/explain.ts";
import type { ObjectHistory } from "./object-history.ts";

export interface ObjectVerdict {
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly operations: number;
  /** The successful eventual reads, queries and scans, which the verdict does not cover. */
  readonly uncheckedReads?: number;
  /** A description of the first operation that cannot be linearized, if a search found one. */
  readonly impossible?: string;
  /** A minimal set of operations that contradict one another. */
  readonly contradiction?: readonly string[];
  /** The number of operations that can be linearized before the impossible one. */
  readonly ordered?: number;
}

/**
 * Checks that each object's operations appear to take effect atomically between their invocation
 * and response.
 */
export const checkObjectHistory = (history: ObjectHistory): ObjectVerdict =>
  checkObjectHistories([history]);

/** Checks objects that arrive in batches and reports the first violation. */
export function checkObjectHistories(histories: Iterable<ObjectHistory>): ObjectVerdict {
  let [operations, objects, undecidedObjects] = [0, 0, 0];
  let violation: ObjectViolation | undefined;
  for (const history of histories) {
    const { parts, contradiction, model } = history;
    const batchOperations = parts.reduce((sum, { calls }) => sum + calls.length, 0);
    operations += batchOperations;
    objects += parts.length;
    if (batchOperations === 0 || violation !== undefined) continue;
    if (contradiction !== undefined) {
      const { because: explanation, operations: descriptions } = contradiction;
      violation = { because: explanation, contradiction: descriptions };
      continue;
    }
    const result = checkLinearizable(parts, model);
    if (result.verdict === "unknown") undecidedObjects += result.open.length;
    if (result.verdict === "broken") violation = explainViolation(history, result.broken);
  }
  if (violation !== undefined) {
    const { because: explanation, object, ...details } = violation;
    const objectPhrase = objects > 1 ? ` on ${object}` : "";
    const sentence =
      explanation ?? `not linearizable: the operations${objectPhrase} have no valid order`;
    return { verdict: "broken", operations, sentence, ...details };
  }
  if (undecidedObjects > 0) {
    const sentence = `the search budget ran out for ${undecidedObjects} of ${counted(objects, "object")}`;
    return { verdict: "unknown", operations, sentence };
  }
  if (operations === 0)
    return {
      verdict: "unknown",
      operations,
      sentence: "the history has no operations that can be checked",
    };
  return {
    verdict: "holds",
    operations,
    sentence: `linearizable: ${describeValidOrder(objects, operations)}`,
  };
}

/**
 * Changes a passing verdict to unknown if no result was observed. Writes without reads are valid in
 * any order, so finding an order proves nothing.
 */
export const requireObservation = (outcome: ObjectVerdict, isObserved: boolean): ObjectVerdict =>
  outcome.verdict !== "holds" || isObserved
    ? outcome
    : {
        ...outcome,
        verdict: "unknown",
        sentence: "the history has no read results that can be checked",
      };

const describeValidOrder = (objects: number, operations: number): string =>
  `found a valid order of ${counted(operations, "operation")}${objects > 1 ? ` on ${objects} objects` : ""}`;

interface ObjectViolation extends Pick<ObjectVerdict, "impossible" | "contradiction" | "ordered"> {
  /** The reason, as a clause. If it is missing, the reason is that `object` has no valid order. */
  readonly because?: string;
  readonly object?: string;
}

/** Describes the earliest violation. Each of `parts` is the history of one object. */
function explainViolation(
  { parts, model, wordsOf: describeCall }: ObjectHistory,
  brokenIndexes: readonly number[],
): ObjectViolation {
  const { part, breach } = explainEarliestViolation(
    brokenIndexes.map((index) => parts[index]!),
    model,
  );
  const { stuck: firstImpossible, core: contradicting, order } = breach;
  return {
    object: part.name,
    impossible: describeCall(part.calls[firstImpossible]!),
    contradiction: contradicting.map((index) => describeCall(part.calls[index]!)),
    ordered: order.length,
  };
}
