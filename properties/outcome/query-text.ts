/** The wording of stale queries, scans and read transactions. */

import type { QueryFacts } from "../facts/case-facts.ts";
import { countText, shareText } from "../number-text.ts";

export const querySubjects: Readonly<Record<QueryFacts["source"], string>> = {
  index: "index reads",
  table: "queries and scans",
  transaction: "read transactions",
};

export const describeStaleQueries = ({ source, stale, outdated, total }: QueryFacts): string =>
  `${shareText(stale / total)} of ${querySubjects[source]} ${outdated === 0 ? "missed an item" : "stale"}`;

export function describeQueryCounts(facts: QueryFacts): string {
  const { total, stale, outdated, incomplete, withoutOwnWrite, unchecked } = facts;
  const own =
    withoutOwnWrite > 0 ? ` (${countText(withoutOwnWrite)} written by the same client)` : "";
  return [
    `${countText(stale)} of ${countText(total)} stale`,
    incomplete > 0 && `${countText(incomplete)} missed an acknowledged item${own}`,
    outdated > 0 && `${countText(outdated)} returned an outdated or deleted item`,
    unchecked > 0 && `${countText(unchecked)} not checked for missing items`,
  ]
    .filter(Boolean)
    .join("; ");
}
