/**
 * Describes failed checks in plain words. Checks are recognized by name, so that this also works on
 * stored results. A check that is not listed here, such as a user's own, is reported by its name.
 */

import { countOf } from "../number-text.ts";
import type { PropertyResult } from "../result.ts";
import { bad, degraded, type Harm, type MeasuredCase } from "./findings.ts";

/** "staleness" is the part of consistency that weak reads give up by design. */
type Aspect = "loss" | "consistency" | "staleness" | "availability" | "other";

export interface Violation extends Harm {
  readonly aspect: Aspect;
  readonly check: PropertyResult;
}

type Wording = string | ((reason: string) => string);

/** Uses the count in a reason such as "lost 33 of 430 items" or "15 of 20 items reappeared". */
const withCount =
  (noun: string, verb: string): Wording =>
  (reason) => {
    const [, count] = /^(?:lost |in )?(\d+) of \d/.exec(reason) ?? [];
    return `${count === undefined ? `${noun}s` : countOf(Number(count), noun)} ${verb}`;
  };

const anomalyNames: Readonly<Record<string, string>> = {
  G0: "dirty write",
  G1a: "read of an aborted write",
  G1b: "read of an uncommitted write",
  "lost-update": "lost update",
  "fractured-read": "fractured read",
};

/** The reason starts with the anomaly and its common name, if any: "G2-item (write skew): …". */
function nameAnomaly(reason: string): string {
  const [, name = "", commonName] = /^([\w-]+)(?: \(([^)]+)\))?:/.exec(reason) ?? [];
  return commonName ?? anomalyNames[name] ?? "not serializable";
}

const describeCounters: Wording = (reason) =>
  reason.startsWith("lost ") ? "updates lost" : "updates applied twice";

/** Within an aspect, the most informative wording comes first. */
const wordings: readonly (readonly [check: RegExp, aspect: Aspect, wording: Wording])[] = [
  [/^acknowledged-writes-survive$/, "loss", withCount("write", "lost")],
  [/^added-things-stay-in$/, "loss", withCount("added item", "lost")],
  [/^removed-things-stay-out$/, "loss", withCount("removed item", "came back")],
  [/-customers-writes-stay$/, "loss", "writes overwritten by older values"],
  [/^only-expired-items-are-removed$/, "loss", "items deleted before they expired"],
  [/^transactions-serializable$/, "consistency", nameAnomaly],
  [/^sums-are-constant$/, "consistency", "account balances do not add up"],
  [/^money-moves-once$/, "consistency", "transfers not applied exactly once"],
  [/^no-lost-updates$/, "consistency", describeCounters],
  [/^increments-count-once$/, "consistency", "increments applied twice"],
  [/^transactions-are-atomic$/, "consistency", "transactions not atomic"],
  [/^linearizable(-in-the-log)?$/, "consistency", "inconsistent: not linearizable"],
  [/^lease-exclusion$/, "consistency", "two leaders at once"],
  [/^queries-agree$/, "consistency", "wrong query results"],
  [/^scans-are-whole$/, "consistency", "wrong scan results"],
  [/^writes-in-order$/, "consistency", "writes out of order"],
  [/^indexes-converge$/, "consistency", "index does not match the table"],
  [/(replicas|members|servers)-converge$|^logs-agree$/, "consistency", "replicas diverged"],
  [/^regions-converge$/, "consistency", "Regions diverged"],
  [/-rows-are-as-written$/, "consistency", "rows mix columns of different writes"],
  [/^consumers-agree-with-tables$/, "consistency", "stream consumer does not match the table"],
  [/^no-stale-reads$|-quorum-reads-are-fresh$/, "staleness", "stale reads"],
  [/^no-stale-rows-in-queries$/, "staleness", "stale rows in index queries"],
  [/^index-reads-never-go-back$/, "staleness", "index reads went back in time"],
  [/-(reads|customers)-never-go-back$/, "staleness", "reads went back in time"],
  [/-(reads|sessions)-are-causal$/, "staleness", "reads violated causal order"],
  [/^recovers-after-healing$/, "availability", "no recovery after the faults ended"],
  [/^answered-within-/, "availability", withCount("request", "exceeded the time limit")],
  [/^all-served$|^served from /, "availability", "some attempts failed"],
  [/^outage at most |^writes resume within /, "availability", "write outage above the limit"],
  [/^unanswered-writes-vanish$/, "other", withCount("timed-out write", "found by the final reads")],
  [/^timed-out-writes-do-nothing$/, "other", withCount("timed-out write", "took effect")],
  [/^consumers-caught-up$/, "other", "stream consumer stuck"],
  [/^no-item-is-prepared-forever$/, "other", "items locked by unfinished transactions"],
  [/^acknowledged-is-durable$/, "other", "writes acknowledged before they were durable"],
  [/^promises-are-kept$/, "other", "a replica broke its election promise"],
  [/^partitions-within-size$/, "other", "partition above its size limit"],
  [/^collections-within-limit$/, "other", "item collection above its size limit"],
  [/-records-never-go-back$/, "other", "records replaced by older ones"],
];

/** A prediction says what the scenario expects of a metric or an event. It guarantees nothing. */
export const isPrediction = ({ kind }: Pick<PropertyResult, "kind">): boolean =>
  kind === "figure" || kind === "sometimes";

/** Lists the guarantees that were violated, whether or not the scenario expected it. */
export function listViolations({ properties }: MeasuredCase): readonly Violation[] {
  return properties
    .filter((check) => check.verdict === "broken" && !isPrediction(check))
    .map((check) => {
      const index = wordings.findIndex(([pattern]) => pattern.test(check.name));
      return { check, rank: index < 0 ? wordings.length : index };
    })
    .sort((one, other) => one.rank - other.rank)
    .map(({ check, rank }) => {
      const [, aspect = "other", wording = `check "${check.name}" failed`] = wordings[rank] ?? [];
      const text = typeof wording === "string" ? wording : wording(check.reason);
      const isTolerated =
        check.expected === "broken" && (aspect === "staleness" || aspect === "availability");
      return { ...(isTolerated ? degraded(text) : bad(text)), aspect, check };
    });
}
