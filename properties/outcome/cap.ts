/** Names what one run gave up during a network partition, in the terms of the CAP theorem. */

import type { CaseFacts } from "../results/case-facts.ts";
import type { ScorecardCell } from "./scorecard.ts";

/** Returns undefined if the sides' requests do not show it. */
export function isAvailableOnAllSides({ sides = [] }: CaseFacts): boolean | undefined {
  if (sides.some(({ isAvailable }) => isAvailable === false)) return false;
  return (sides.length > 0 && sides.every(({ isAvailable }) => isAvailable)) || undefined;
}

/** The linearizability check leaves out queries, and misses a lost write that no read looked for. */
export function isConsistent({ linearizability, writes, staleness, queries }: CaseFacts) {
  const isViolated =
    linearizability?.verdict === "broken" ||
    staleness?.share ||
    queries?.some(({ stale }) => stale > 0) ||
    // Clients can also overwrite each other's updates in a linearizable store.
    writes.losses.some(
      ({ kind }) =>
        kind !== "lost-updates" &&
        (kind !== "lost-additions" || linearizability?.verdict !== "holds"),
    );
  return isViolated ? false : linearizability?.verdict === "holds" || undefined;
}

/** Returns undefined unless the run decided both properties, and shows a trade-off. */
export function classifyCap(facts: CaseFacts): ScorecardCell | undefined {
  const [availability, consistency] = [isAvailableOnAllSides(facts), isConsistent(facts)];
  if (availability === undefined || consistency === undefined) return undefined;
  if (availability) return consistency ? undefined : { text: "AP", detail: "gave up consistency" };
  return consistency
    ? { text: "CP", detail: "gave up availability" }
    : { text: "neither", detail: "gave up both availability and consistency" };
}

/** For example, "gave up availability (CP)". Giving up both has no abbreviation. */
export const formatTradeOff = ({ text, detail }: ScorecardCell): string =>
  text === "neither" ? detail! : `${detail} (${text})`;

export const formatCapLabel = (label: string): string =>
  label === "neither" ? "neither CP nor AP" : label;

export const withCapLabel = (name: string, cap: ScorecardCell | undefined): string =>
  cap ? `${name} (${formatCapLabel(cap.text)})` : name;
