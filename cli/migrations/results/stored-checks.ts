/** Describes the main checks in results that versions 0.1.0 and 0.2.0 stored, which have only names. */

import type { PropertyResult } from "../../../properties/results/run-result.ts";
import type { CheckAspect } from "../../../properties/results/verdict.ts";

/** The patterns match the standard names. */
const descriptions: readonly (readonly [name: RegExp, aspect: CheckAspect, violation: string])[] = [
  [/^acknowledged-writes-survive$|-customers-writes-survive$/, "loss", "writes lost"],
  [/^set-additions-survive$/, "loss", "added items lost"],
  [/^set-removals-survive$/, "loss", "removed items came back"],
  [/^(log-order-is-)?linearizable$/, "consistency", "not linearizable"],
  [/^transactions-serializable$/, "consistency", "not serializable"],
  [/^no-lost-updates$|^increments-count-once$/, "consistency", "updates lost or applied twice"],
  [/^(replicas|.*-(replicas|members|servers))-converge$/, "consistency", "replicas diverged"],
  [
    /^(total-balance-is-constant|transfers-apply-once|queries-are-correct|scans-are-complete|logs-agree)$/,
    "consistency",
    "wrong results",
  ],
  [
    /^transactions-are-atomic$|^writes-keep-session-order$|-rows-come-from-one-write$/,
    "consistency",
    "wrong results",
  ],
  [
    /^(indexes|regions)-converge$|^stream-consumers-match-tables$/,
    "consistency",
    "copies diverged",
  ],
  [/^only-expired-items-are-removed$/, "loss", "items deleted before they expired"],
  [/^lease-exclusion$/, "consistency", "two leaders at once"],
  [/^no-stale-(reads|rows-in-queries)$|-quorum-reads-are-fresh$/, "staleness", "stale reads"],
  [/-reads-are-monotonic$/, "staleness", "reads went back in time"],
  [/-(reads|sessions)-are-causal$/, "staleness", "reads violated causal order"],
  [/^recovers-after-healing$/, "availability", "no recovery after the faults ended"],
  [
    /^all-served$|^served from |^answered-within-/,
    "availability",
    "some attempts failed or were late",
  ],
  [/^outage at most |^writes resume within /, "availability", "write outage above the limit"],
];

export function addStoredDescription(check: PropertyResult): PropertyResult {
  if (check.aspect !== undefined || check.violation !== undefined) return check;
  const [, aspect, violation] = descriptions.find(([name]) => name.test(check.name)) ?? [];
  if (aspect === undefined || violation === undefined) return check;
  const isGeneral = check.name.endsWith("linearizable");
  return { ...check, aspect, violation, ...(isGeneral && { isGeneral }) };
}
