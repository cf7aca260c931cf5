/** Names what one run gave up during a network partition, in the terms of the CAP theorem. */

import type { SideFacts } from "../facts/table-facts.ts";
import type { Verdict } from "../property.ts";
import type { ScorecardCell } from "./scorecard.ts";

export const minAvailableShare = 0.95;

export const capDefinition =
  "CP and AP describe this run. C means linearizable. A means that each side served 95 % of its reads and writes in the last quarter of the network partition.";

/**
 * The last quarter leaves out failure detection, which interrupts even an AP system.
 * Returns undefined unless every side sent requests then, and the run shows a trade-off.
 */
export function classifyCap(
  consistency: Verdict,
  sides: readonly Pick<SideFacts, "finalShare">[] = [],
): ScorecardCell | undefined {
  const shares = sides.flatMap(({ finalShare }) => finalShare ?? []);
  if (shares.length < Math.max(2, sides.length)) return undefined;
  if (Math.min(...shares) >= minAvailableShare)
    return consistency === "broken" ? { text: "AP", detail: "gave up consistency" } : undefined;
  return {
    holds: { text: "CP", detail: "gave up availability" },
    broken: { text: "neither", detail: "gave up both availability and consistency" },
    unknown: { text: "not AP", detail: "gave up availability, with linearizability unconfirmed" },
  }[consistency];
}

export const withCapLabel = (name: string, cap: ScorecardCell | undefined): string =>
  cap ? `${name} (${cap.text})` : name;
