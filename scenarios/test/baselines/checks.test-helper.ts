/** A golden file lists the checks of each case. A case may gain a check, but must not lose one. */

import type { PropertyResult } from "../../../properties/results/run-result.ts";

const prefix = "    checks: ";
const separator = "; ";

/** Bounds on metrics and required marks are stored in `expectations/` instead. */
export function formatChecks(
  checks: readonly Pick<PropertyResult, "name" | "kind" | "expected">[],
): string {
  const names = checks
    .filter(({ kind }) => kind !== "figure" && kind !== "sometimes")
    .map(({ name, expected }) => (expected === "broken" ? `${name} (must fail)` : name));
  return prefix + [...new Set(names)].sort().join(separator);
}

/** Returns `current` without the checks that the same line of `stored` does not list. */
export function omitAddedChecks(current: string, stored: string): string {
  const storedLines = stored.split("\n");
  const parse = (line = ""): string[] => line.slice(prefix.length).split(separator);
  const lines = current.split("\n").map((line, index) => {
    if (!line.startsWith(prefix)) return line;
    const known = parse(storedLines[index]);
    const kept = parse(line).filter((name) => known.includes(name));
    return prefix + kept.join(separator);
  });
  return lines.join("\n");
}
