/**
 * Turns the expectations that were read from a scenario file into those of a case, which is a run
 * of one system. Every case also gets a check that it served requests, because most other checks
 * would pass if it served none.
 */

import { defineMetricCheck } from "../../../properties/contracts/property.ts";
import { listUnserved, type UnservedGroup } from "../../../properties/outcome/unserved-text.ts";
import { implicitCheckName } from "../../../properties/results/verdict.ts";
import { toUserExpectation } from "../../engine/expectation.ts";
import { createUndecided } from "../../engine/runner/evaluate/required-expectations.ts";
import { type Case, type Expectation, holds } from "../../engine/scenario.ts";
import { InputError } from "../../inputs/parsing.ts";
import type { Entry } from "../entry.ts";
import type { FileExpectation } from "./metric-bounds.ts";

/**
 * @param heading the name of the system in messages
 * @param isListedInFile false for a system that the command line added. The file was not written
 *   for that system, so an expectation that does not apply is unknown instead of an error.
 * @throws InputError if an expectation does not apply to a system that the file lists
 */
export function bindExpectations(
  expectations: readonly FileExpectation[],
  { system, table }: Pick<Case, "system" | "table">,
  heading: string,
  isListedInFile: boolean,
): readonly Expectation[] {
  const resolveForSystem = ({ forSystem, entry, name }: FileExpectation): Expectation => {
    const reason = `${name} does not apply to ${heading}`;
    try {
      return (
        forSystem(system, table) ??
        entry.fail(`${reason}: expected it only in the expect of a system that has it`)
      );
    } catch (error) {
      if (isListedInFile || !(error instanceof InputError)) throw error;
      return createUndecided(
        { name, statement: `The run meets the file's expectation of ${name}.` },
        reason,
      );
    }
  };
  const resolved = expectations.map(
    (each): Expectation => ({
      ...toUserExpectation(resolveForSystem(each)),
      key: formatKey(each.entry),
    }),
  );
  if (!expectations.some((each) => each.expectsFailures)) resolved.push(holds(servesRequests));
  return resolved.map((each) => ({ ...each, isRequired: true }));
}

/** A check in a list is identified by its name, because the lists of several levels are merged. */
function formatKey({ path, value }: Entry): string {
  const [key, name] = path.slice(path.lastIndexOf("expect") + 1);
  return key === "holds" ? `${key}.${value}` : key === "metrics" ? `${key}.${name}` : `${key}`;
}

export const servesRequests = defineMetricCheck({
  name: implicitCheckName,
  label: "serves requests",
  statement: "The system serves at least one request, unless the file expects failures.",
  source: "guard against a run that tests nothing",
  check({ measures }, _earlierCases, facts) {
    if ((measures.requestsServed?.value ?? 0) > 0)
      return { verdict: "holds", checked: 1, reason: "requests were served" };
    const [mostFrequent] = listUnserved(facts?.requests);
    const reason =
      mostFrequent === undefined ? "the workload sent no request" : explainNoneServed(mostFrequent);
    return { verdict: "unknown", checked: 0, reason };
  },
});

function explainNoneServed({ kind, phrase, members }: UnservedGroup): string {
  const outcome = kind === "failed" ? phrase : `were ${phrase}`;
  const { reason } = members[0]!;
  if (reason === "unsupported")
    return "no request was served, because the system does not support them. Change workload.requests, for example to put or, if it has conditions, read-then-conditional-put, or expect requestsServed: {max: 0%} under metrics";
  return `no request was served; most often they ${outcome} (${reason}). If that is intended, expect requestsServed: {max: 0%} under metrics`;
}
