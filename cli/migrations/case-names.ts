/** The names that the cases of built-in scenarios had in results up to 0.9.0. */

import { resolveScenarioAlias } from "../../scenarios/catalog/aliases.ts";
import { fuzzPrefix } from "../../scenarios/engine/fuzz/prefix.ts";
import { caseAliases } from "./case-aliases.ts";

function findCaseName(scenario: string, old: string): string | undefined {
  const [base = ""] = scenario.replace(fuzzPrefix, "").split("@");
  const names = caseAliases[resolveScenarioAlias(base)] ?? {};
  return Object.hasOwn(names, old) ? names[old] : undefined;
}

/** Converts a name such as "dynamodb, asking off". Any other name is returned as it is. */
export function toStandardCase(scenario: string, name: string): string {
  const [system = "", own = system] = name.split(/, (.*)/);
  const renamed = findCaseName(scenario, own);
  return renamed === undefined ? name : `${system}, ${renamed}`;
}

/** Converts the other case in the name of a check, as in `lost at most 2 times that of "1x"`. */
export const toStandardQuotedCase = (scenario: string, check: string): string =>
  check.replace(/(?<=").+(?="$)/, (old) => findCaseName(scenario, old) ?? old);
