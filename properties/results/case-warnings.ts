import type { CaseResult } from "./run-result.ts";

/** Lists each warning of a run once, with its cases unless it applies to all of them. */
export function listWarnings(cases: readonly Pick<CaseResult, "name" | "warnings">[]): string[] {
  return [...new Set(cases.flatMap(({ warnings = [] }) => warnings))].map((text) => {
    const names = cases.filter(({ warnings }) => warnings?.includes(text)).map(({ name }) => name);
    return names.length === cases.length ? text : `${names.join("; ")}: ${text}`;
  });
}
