/** Selects the one share of stale reads that describes a case. */

import { joinAlternatives } from "../../sim/parts/text/alternatives.ts";
import type { CheckedReads } from "../history-analysis/staleness/stale-reads.ts";
import type { StalenessFacts } from "../results/case-facts.ts";

export const staleCauses = {
  replica: "served by a replica that did not have the write yet",
  region: "Regions replicate asynchronously",
  index: "the index is updated asynchronously",
  rollback: "the missed write was rolled back",
} as const;

/** The measured stale reads already state what these checks find. */
export const freshnessChecks = ["no-stale-reads", "dynamo-quorum-reads-are-fresh"];

/**
 * The share is of the eventual reads, unless it would then omit a stale read. There is none if no
 * such read could have been stale.
 */
export function summarizeStaleness(
  { total, eventual, hasPositions, hasEvidence, stale }: CheckedReads,
  systemCause: string | undefined,
  rolledBack?: ReadonlySet<number>,
): StalenessFacts | undefined {
  const includesStrong = stale.some(({ isEventual }) => !isEventual);
  if (stale.length === 0 && !hasEvidence) return undefined;
  const reads = hasPositions && !includesStrong ? "eventual" : "all";
  const lagCause =
    2 * stale.filter(({ isRemote }) => isRemote).length >= stale.length
      ? staleCauses.region
      : (systemCause ?? (reads === "eventual" ? staleCauses.replica : undefined));
  const lost = stale.filter(({ missed = -1 }) => rolledBack?.has(missed)).length;
  const causes = [lost < stale.length && lagCause, lost > 0 && staleCauses.rollback];
  // The rollback alone must not stand for reads whose cause is unknown.
  const cause = !causes.includes(undefined) && joinAlternatives(causes);
  return {
    share: stale.length / (reads === "all" ? total : eventual),
    reads,
    ...(includesStrong && { includesStrong }),
    ...(cause && { cause }),
  };
}
