import { listFinishedCalls } from "./extract.ts";
import type { Model } from "./model.ts";
import type { Part } from "./part.ts";
import {
  explainViolation,
  findLegalPrefix,
  isLegalUntil,
  type LinearizabilityViolation,
} from "./violation.ts";

/**
 * Explains the earliest violation among several non-linearizable parts (per-object histories). A
 * part's violation occurs when the first call after its longest legal prefix returns.
 * `frontier.reached` is the length of that prefix.
 */
export function explainEarliestViolation<Call>(
  broken: readonly Part<Call>[],
  model: Model<unknown, Call>,
): { readonly part: Part<Call>; readonly breach: LinearizabilityViolation } {
  const locate = (part: Part<Call>) => {
    const frontier = findLegalPrefix(part, model);
    return { part, frontier, at: part.returned[listFinishedCalls(part)[frontier.reached]!]! };
  };
  let earliest = locate(broken[0]!);
  for (const part of broken.slice(1)) {
    // Locating a violation takes many searches, but one shows that it is not the earliest.
    if (isLegalUntil(part, model, earliest.at)) continue;
    const failure = locate(part);
    if (failure.at < earliest.at) earliest = failure;
  }
  const { part, frontier } = earliest;
  return { part, breach: explainViolation(part, model, frontier) };
}
