import { listFinishedCalls } from "./extract.ts";
import type { Model } from "./model.ts";
import type { Part } from "./part.ts";
import { explainViolation, findLegalPrefix, type LinearizabilityViolation } from "./violation.ts";

/**
 * Explains the earliest violation among several non-linearizable parts (per-object histories). A
 * part's violation occurs when the first call after its longest legal prefix returns.
 * `frontier.reached` is the length of that prefix.
 */
export function explainEarliestViolation<Call>(
  broken: readonly Part<Call>[],
  model: Model<unknown, Call>,
): { readonly part: Part<Call>; readonly breach: LinearizabilityViolation } {
  const failures = broken.map((part) => {
    const frontier = findLegalPrefix(part, model);
    return { part, frontier, at: part.returned[listFinishedCalls(part)[frontier.reached]!]! };
  });
  const { part, frontier } = failures.sort((one, two) => one.at - two.at)[0]!;
  return { part, breach: explainViolation(part, model, frontier) };
}
