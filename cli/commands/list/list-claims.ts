import { claimGroups, claims } from "../../../scenarios/catalog/claims.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import type { ListedScenario } from "../../catalog/listed-scenario.ts";
import { claimGroupLetter } from "../../options/claim-ids.ts";
import { type Cell, type Paint, renderColumns, widestCell } from "../../terminal/terminal.ts";

/**
 * A claim, which is a statement about a system, and the scenarios that demonstrate it. Its ID is a
 * group letter followed by a number, such as F2.
 */
export interface ListedClaim {
  readonly id: string;
  readonly group: string;
  readonly statement: string;
  readonly scenarios: readonly string[];
}

/** Returns all claims in table order. Each claim's scenarios keep their given order. */
export const listClaims = (scenarios: readonly ListedScenario[]): readonly ListedClaim[] =>
  Object.entries(claims).map(([id, statement]) => ({
    id,
    group: claimGroups[claimGroupLetter(id)]!,
    statement,
    scenarios: scenarios.filter((each) => each.claims.includes(id)).map(({ name }) => name),
  }));

/** Renders `quorate list --claims`: each claim and its scenarios, under the name of its group. */
export function renderClaimsList(
  scenarios: readonly ListedScenario[],
  paint: Paint,
  width: number,
): string {
  const listed = listClaims(scenarios);
  const rows = listed.flatMap((claim, index) => {
    const startsGroup = listed[index - 1]?.group !== claim.group;
    return startsGroup ? [groupRow(claim, paint), claimRow(claim)] : [claimRow(claim)];
  });
  const names = scenarios.map(({ name }) => [{ text: name }]);
  const scenarioWidth = Math.max(12, widestCell(names, 0) + 2);
  const demonstratedCount = listed.filter((claim) => claim.scenarios.length > 0).length;
  return [
    renderColumns(rows, [4, Math.max(30, width - 4 - scenarioWidth), scenarioWidth]),
    `\ndemonstrated: ${demonstratedCount} of ${countOf(listed.length, "claim")}; \`quorate run --claims ID\` checks one\n`,
  ].join("");
}

const groupRow = ({ id, group }: ListedClaim, paint: Paint): readonly Cell[] => [
  { text: claimGroupLetter(id), paint: paint.bold },
  { text: group, paint: paint.bold },
];

const claimRow = ({ id, statement, scenarios }: ListedClaim): readonly Cell[] => [
  { text: id },
  { text: statement },
  { text: scenarios.length === 0 ? "no scenario" : scenarios },
];
