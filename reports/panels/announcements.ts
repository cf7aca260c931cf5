import type { RunResult } from "../../properties/result.ts";
import { type Markup, markup } from "../escape.ts";
import { capitalizeFirst } from "./verdict-badge.ts";

/**
 * Lists the injected bugs and overrides that make this run differ from its scenario. The list
 * appears before the verdict.
 */
export function renderAnnouncements({ cases, changes = [] }: RunResult): Markup | undefined {
  const rows = [
    ...listInjectedBugs(cases).map(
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

function listInjectedBugs(cases: RunResult["cases"]): readonly InjectedBug[] {
  const bugs = new Map<string, { meaning: string; cases: Set<string> }>();
  for (const { name: where, settings } of cases) {
    for (const { name, value, meaning } of settings) {
      if (name !== "bug") continue;
      const existing = bugs.get(value);
      if (existing === undefined) bugs.set(value, { meaning, cases: new Set([where]) });
      else existing.cases.add(where);
    }
  }
  return [...bugs].map(([name, { meaning, cases: affectedCases }]) => ({
    name,
    meaning,
    where: affectedCases.size === cases.length ? "" : [...affectedCases].join("; "),
  }));
}
