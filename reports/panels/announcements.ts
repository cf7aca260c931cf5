import { getCaseLabel } from "../../properties/lead.ts";
import type { RunResult } from "../../properties/result.ts";
import { type Markup, markup } from "../escape.ts";
import { capitalizeFirst } from "./verdict-badge.ts";

/**
 * Lists the injected bugs and overrides that make this run differ from its scenario. The list
 * appears before the verdict.
 */
export function renderAnnouncements(result: RunResult): Markup | undefined {
  const { changes = [] } = result;
  const rows = [
    ...listInjectedBugs(result).map(
      ({ name, meaning, where }) =>
        markup`<li><b>Deliberate bug${where !== "" && ` in ${where}`}:</b> <code>${name}</code> ${meaning}</li>`,
    ),
    ...changes.map(({ name, text }) => markup`<li><b>${capitalizeFirst(name)}:</b> ${text}</li>`),
  ];
  return rows.length === 0
    ? undefined
    : markup`<ul class="announced">${rows}</ul>
`;
}

interface InjectedBug {
  readonly name: string;
  readonly meaning: string;
  /** The cases that have the bug, or an empty string if all do. */
  readonly where: string;
}

function listInjectedBugs(result: RunResult): readonly InjectedBug[] {
  const { cases } = result;
  const bugs = new Map<string, { meaning: string; cases: Set<string> }>();
  for (const each of cases) {
    const where = `“${getCaseLabel(result, each)}”`;
    for (const { name, value, meaning } of each.settings) {
      if (name !== "bug") continue;
      const existing = bugs.get(value);
      if (existing === undefined) bugs.set(value, { meaning, cases: new Set([where]) });
      else existing.cases.add(where);
    }
  }
  return [...bugs].map(([name, { meaning, cases: affectedCases }]) => ({
    name,
    meaning,
    where: affectedCases.size === cases.length ? "" : [...affectedCases].join(", "),
  }));
}
