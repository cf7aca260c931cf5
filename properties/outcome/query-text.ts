/** The wording of stale queries, scans and read transactions. */

import { countText, shareText } from "../../sim/parts/text/number-text.ts";
import type { QueryFacts } from "../results/case-facts.ts";

export const querySubjects: Readonly<Record<QueryFacts["source"], string>> = {
  index: "index reads",
  table: "queries and scans",
  transaction: "read transactions",
};

/** Every read is checked for outdated items, but only some can be checked for missing items. */
export const countCheckedQueries = ({ outdated, total, unchecked }: QueryFacts): number =>
  outdated === 0 ? total - unchecked : total;

export function describeStaleQueries(facts: QueryFacts): string {
  const { source, stale, outdated, unchecked } = facts;
  const [subject, share] = [querySubjects[source], shareText(stale / countCheckedQueries(facts))];
  return outdated === 0
    ? `${share} of ${unchecked > 0 ? "checked " : ""}${subject} missed an item`
    : `${unchecked > 0 ? "at least " : ""}${share} of ${subject} stale`;
}

export function describeQueryCounts(facts: QueryFacts): string {
  const { total, stale, outdated, incomplete, withoutOwnWrite, unchecked } = facts;
  const own =
    withoutOwnWrite > 0 ? ` (${countText(withoutOwnWrite)} written by the same client)` : "";
  return [
    `${unchecked > 0 && stale > 0 ? "at least " : ""}${countText(stale)} of ${countText(total)} stale`,
    incomplete > 0 && `${countText(incomplete)} missed an acknowledged item${own}`,
    outdated > 0 && `${countText(outdated)} returned an outdated or deleted item`,
    unchecked > 0 && `${countText(unchecked)} not checked for missing items`,
  ]
    .filter(Boolean)
    .join("; ");
}
