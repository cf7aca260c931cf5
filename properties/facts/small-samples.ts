/** Finds the shares that rest on so few requests that a percentage would look too precise. */

import type { History } from "../../sim/client/history.ts";
import { mayWrite } from "../../sim/client/request-classes.ts";
import { countText, shareText } from "../../sim/parts/text/number-text.ts";
import type { CheckedReads } from "../history-analysis/staleness/stale-reads.ts";
import { iterateRequests } from "../metrics/availability.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { Measures } from "../results/measure.ts";

const isSmall = (total: number): boolean => total < 100;

/** Returns "5 of 29" if the total is known and small, and otherwise a percentage. */
export const formatShare = (share: number, total = Infinity): string =>
  isSmall(total) ? `${countText(share * total)} of ${countText(total)}` : shareText(share);

/** Returns the number of reads behind `staleness.share`, if it is small. */
export const countStaleSample = ({ staleness, smallSamples }: CaseFacts): number | undefined =>
  smallSamples?.[staleness?.reads === "all" ? "staleReads" : "staleEventualReadShare"];

/** Studies and matrices compare runs with different totals, so their cells keep the percentages. */
export const omitSmallSamples = <Result extends { readonly facts: CaseFacts }>(result: Result) => ({
  ...result,
  facts: { ...result.facts, smallSamples: undefined },
});

/** @param known the number of requests behind further shares */
export function countSmallSamples(
  { operations }: History,
  measures: Measures,
  { sides = [], queries }: Pick<CaseFacts, "sides" | "queries">,
  gets: CheckedReads,
  known: Readonly<Record<string, number>>,
): Readonly<Record<string, number>> {
  const attempts = listWorkloadOperations(operations);
  const index = queries?.find(({ source }) => source === "index");
  const totals: Record<string, number> = {
    ...known,
    throttledShare: attempts.length,
    staleReads: gets.total,
    staleEventualReadShare: gets.eventual,
    ...(index && { indexQueriesMissingItems: index.total - index.unchecked }),
  };
  const add = (name: string, count: number) => {
    totals[name] = (totals[name] ?? 0) + count;
  };
  for (const { last } of iterateRequests(attempts)) {
    add("requestsServed", 1);
    add(mayWrite(last) ? "writesServed" : "readsServed", 1);
  }
  for (const { position, reads, writes } of sides) {
    add(`${position}ReadsServed`, reads.sent + (reads.unsupported ?? 0));
    add(`${position}WritesServed`, writes.sent + (writes.unsupported ?? 0));
  }
  return Object.fromEntries(
    Object.entries(totals).filter(([name, total]) => name in measures && isSmall(total)),
  );
}
