import { listWarnings } from "../../properties/results/case-warnings.ts";
import { getCaseLabel } from "../../properties/results/lead.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { capitalizeFirst } from "../layout/verdict-badge.ts";
import { type Markup, markup } from "../text/escape.ts";

/**
 * Lists the injected bugs and overrides that make this run differ from its scenario. The list
 * appears before the verdict.
 */
export function renderAnnouncements(result: RunResult): Markup | undefined {
  const { changes = [] } = result;
  const rows = [
    ...listInjectedBugs(result).map(
      ({ name, meaning, affectedCases }) =>
        markup`<li><b>Deliberate bug${affectedCases !== "" && ` in ${affectedCases}`}:</b> <code>${name}</code> ${meaning}</li>`,
    ),
    ...changes.map(({ name, text }) => markup`<li><b>${capitalizeFirst(name)}:</b> ${text}</li>`),
  ];
  return rows.length === 0
    ? undefined
    : markup`<ul class="announced">${rows}</ul>
`;
}

/** Further warnings are collapsed. */
const maxWarnings = 3;

export function renderWarnings(cases: RunResult["cases"]): Markup {
  const all = listWarnings(cases).map(
    (text) => markup`<p class="small warning"><b>Warning:</b> ${text}</p>`,
  );
  const others = all.slice(maxWarnings);
  return markup`${all.slice(0, maxWarnings)}${others.length > 0 && markup`<details><summary>${countOf(others.length, "more warning")}</summary>${others}</details>`}`;
}

interface InjectedBug {
  readonly name: string;
  readonly meaning: string;
  /** The cases that have the bug, or an empty string if all do. */
  readonly affectedCases: string;
}

export function listInjectedBugs(result: RunResult): readonly InjectedBug[] {
  const { cases } = result;
  const injections = cases.flatMap((each) =>
    each.settings
      .filter(({ name }) => name === "bug")
      .map((bug) => ({ bug, caseLabel: `“${getCaseLabel(result, each)}”` })),
  );
  return [...Map.groupBy(injections, ({ bug }) => bug.value)].map(([name, group]) => {
    const labels = new Set(group.map(({ caseLabel }) => caseLabel));
    const affectedCases = labels.size === cases.length ? "" : [...labels].join(", ");
    return { name, meaning: group[0]!.bug.meaning, affectedCases };
  });
}
