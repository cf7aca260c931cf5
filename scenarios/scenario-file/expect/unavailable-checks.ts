/** Explains why a file cannot name a documented check, and what it can use instead. */

import { oneOf } from "../../../sim/parts/text/nearest.ts";
import { checksBySystem, fuzzChecks } from "./check-systems.ts";

/** The checks of no database's list. A pattern covers all values of a check's parameters. */
const reasons: readonly (readonly [names: RegExp, reason: string])[] = [
  [/^answered-within-/, "takes a limit: use metrics: { writeLatencyMax: { max: 450ms } }"],
  [/^outage at most /, "takes a limit: use maxOutage: 500ms"],
  [/^writes resume within /, "takes a limit: use writesResumeWithin: 4s"],
  [/^served from /, "takes a limit: use metrics: { requestsServed: { min: 95% } }"],
  [/^at most \d+ /, "takes a limit: use events: { election-won: { max: 2 } }"],
  [
    /^\w+ (alike within |at most .* times that of )/,
    "compares cases: use relativeTo under metrics",
  ],
  [/^\w+ (at most|above) /, "takes a limit: use min or max under metrics"],
  [/^throttling-errors-are-correct$/, "takes the expected errors: use throttlingErrors"],
  [
    /^(log-order-is-linearizable|linearizability-checkers-agree)$/,
    "is a cross-check of the linearizability checker: use strong-reads-linearizable",
  ],
  [/^(messages-conserved|serves-requests)$/, "is checked automatically: remove it"],
  [/^index-reads-are-causal$/, "is only for scenarios in code: use index-reads-are-monotonic"],
  [
    /^timed-out-writes-do-nothing$/,
    "examines only the conditional writes of one named scenario: use timed-out-writes-are-absent",
  ],
  [
    /^cassandra-rows-come-from-one-write$/,
    "needs writes with equal timestamps, which a file cannot send: use quorate run two-writes-at-one-instant",
  ],
  [
    /^set-removals-survive$/,
    "needs removals from a set, which a file cannot send: use quorate run dynamo-shopping-cart",
  ],
  [
    /^(roaming|staying)-customers-/,
    "needs sessions that span Regions, which a file cannot define: use quorate run global-table-sessions",
  ],
  [
    /^(election-safety|leader-completeness|log-matching|state-machine-safety)$/,
    "is for your own protocol: use logInvariants() in code",
  ],
  [
    /^(active-plan-exists|dns-(clients-recover|plans-apply-in-order|regional-endpoint-resolves))$/,
    "belongs to a model that a file cannot list: use quorate run dns-outage-of-2025",
  ],
  [
    /^metadata-(fleet-recovers|leases-within-grants|overload-ends|serving-requires-a-lease|work-is-constant)$/,
    "belongs to a model that a file cannot list: use quorate run metadata-storm-of-2015",
  ],
];

/** Lists the databases on which a file can name the check. */
export const listSystemsWithCheck = (name: string): readonly string[] =>
  Object.keys(checksBySystem).filter((system) => checksBySystem[system]!.includes(name));

/**
 * Returns a predicate for a check that the file's systems lack, or undefined if the check does not
 * exist.
 */
export function explainUnavailableCheck(name: string): string | undefined {
  const systems = listSystemsWithCheck(name);
  if (systems.length > 0)
    return `belongs to another database: use it in a case or file that runs ${oneOf(systems)}`;
  if (fuzzChecks.includes(name)) return "runs only under the fuzzer: use quorate fuzz dynamodb";
  return reasons.find(([names]) => names.test(name))?.[1];
}
