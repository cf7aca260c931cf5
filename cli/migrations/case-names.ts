/** The names that the cases of built-in scenarios had in results up to 0.9.0. */

import { resolveScenarioAlias } from "../../scenarios/catalog/aliases.ts";
import { fuzzPrefix } from "../../scenarios/engine/fuzz/prefix.ts";
import { toStandardSpec } from "../../scenarios/systems/registry/databases.ts";
import { caseAliases } from "./case-aliases.ts";

function findCaseName(scenario: string, old: string): string | undefined {
  const [base = ""] = scenario.replace(fuzzPrefix, "").split("@");
  const names = caseAliases[resolveScenarioAlias(base)] ?? {};
  return Object.hasOwn(names, old) ? names[old] : undefined;
}

/**
 * Converts the `system` of a result, which was "relational" for both PostgreSQL and MySQL.
 *
 * @param engine the case's setting `engine`, or the name of its system today
 */
export const toStandardSystem = (system: string, engine?: string): string =>
  system !== "relational" ? system : engine === "mysql" ? "mysql" : "postgres";

/**
 * Converts a name such as "dynamodb, asking off" or "relational, postgres:on". Any other name is
 * returned as it is.
 *
 * @param engine as for `toStandardSystem`. By default it is MySQL if the name says so.
 */
export function toStandardCase(scenario: string, name: string, engine?: string): string {
  const [system = "", own] = name.split(/, (.*)/);
  const renamed = findCaseName(scenario, own ?? system) ?? own;
  const standard = toStandardSystem(
    system,
    engine ?? /\bmysql\b/.exec(`${renamed}`.toLowerCase())?.[0],
  );
  // The entries of a file's `systems` repeated the product, as in "relational, mysql:on".
  const rest =
    standard === system ? renamed : renamed?.replace(/^(postgres(ql)?|mysql)(:|, |$)/, "");
  return rest ? `${standard}, ${rest}` : standard;
}

/** Converts the other case in the name of a check, as in `lost at most 2 times that of "1x"`. */
export const toStandardQuotedCase = (scenario: string, check: string): string =>
  check.replace(/(?<=").+(?="$)/, (old) => findCaseName(scenario, old) ?? old);

/** Whether `given` is what an earlier release called a case that now has these names. */
export function isOldCaseName(given: string, names: readonly string[]): boolean {
  const renamed = Object.values(caseAliases).flatMap((aliases) =>
    Object.entries(aliases).flatMap(([old, name]) =>
      given === old || given.endsWith(`, ${old}`) ? name : [],
    ),
  );
  const byEngine = ["postgres", "mysql"].flatMap((engine) => [
    toStandardSpec(given, engine),
    toStandardCase("", given, engine),
  ]);
  return [...renamed, ...byEngine].some((name) => names.includes(name));
}
