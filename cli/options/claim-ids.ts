/**
 * Parses `--claims`. A claim is a statement about a system that scenarios test. Its ID is a group
 * letter followed by a number, such as W2.
 */

import { claimGroups, claims } from "../../scenarios/catalog/claims.ts";
import { findNearestName } from "../../sim/parts/text/nearest.ts";
import { UsageError } from "../process/usage-error.ts";

export interface SelectedClaim {
  readonly id: string;
  /**
   * True if the claim was selected by its own ID instead of its group's letter. Such a claim must
   * have a scenario.
   */
  readonly byId: boolean;
}

const ids = Object.keys(claims);
const groupLetters = Object.keys(claimGroups);

/**
 * Parses the values of `--claims`, such as "W2,F" or "all". Returns each selected claim once, in
 * table order.
 *
 * @throws UsageError with the nearest ID for an unknown claim
 */
export function readClaimIds(texts: readonly string[]): readonly SelectedClaim[] {
  const typed = texts.flatMap((text) => text.split(",")).map((word) => word.trim());
  const selectors = typed.flatMap((word) =>
    word.toUpperCase() === "ALL" ? groupLetters : [word.toUpperCase()],
  );
  for (const word of typed) {
    const upper = word.toUpperCase();
    if (upper === "ALL" || ids.includes(upper) || groupLetters.includes(upper)) continue;
    throw new UsageError(`unknown claim "${word}": ${suggestClaim(upper)}`);
  }
  return ids
    .filter((id) => selectors.includes(id) || selectors.includes(claimGroupLetter(id)))
    .map((id) => ({ id, byId: selectors.includes(id) }));
}

export const claimGroupLetter = (id: string): string => id.charAt(0);

/** Suggests the nearest number if the group exists, and otherwise the most similar ID. */
function suggestClaim(word: string): string {
  const group = ids.filter((id) => claimGroupLetter(id) === claimGroupLetter(word));
  const number = /^[A-Z](\d+)$/.exec(word)?.[1];
  const suggestion =
    group.length > 0 && number !== undefined
      ? group[Math.min(Math.max(Number(number), 1), group.length) - 1]
      : word === ""
        ? undefined
        : findNearestName(word, [...ids, ...groupLetters]);
  return suggestion === undefined
    ? `expected an ID such as ${ids[0]}, a group (${groupLetters.join(", ")}) or all`
    : `did you mean ${suggestion}? \`quorate list --claims\` shows all ${ids.length}`;
}
