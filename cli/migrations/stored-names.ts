/**
 * Converts the names in the files of releases up to 0.9.0. Settings are left as they were typed,
 * because an old name depends on the system. `loadStoredScenario` translates them.
 */

import { toStandardCheck } from "../../properties/results/check-aliases.ts";
import { resolveScenarioAlias } from "../../scenarios/catalog/aliases.ts";
import { splitSystemSuffix } from "../catalog/system-suffix.ts";
import { toStandardCase, toStandardQuotedCase } from "./case-names.ts";
import { isWrittenBefore, type Versioned } from "./releases.ts";

export const hasOldNames = (file: Versioned): boolean => isWrittenBefore(file, "0.10.0");

export function migrateScenarioName(file: Versioned, name: string): string {
  const { base, system } = splitSystemSuffix(name);
  const scenario = resolveScenarioAlias(base);
  if (system === undefined) return scenario;
  // Up to 0.2.0, `--system dynamodb` selected a single partition.
  const isPartition = isWrittenBefore(file, "0.3.0");
  return `${scenario}@${isPartition ? system.replace(/^dynamodb(?=:|$)/i, "dynamodb-partition") : system}`;
}

/** The name of a relative limit ends with another case in quotes, which is not a check or a metric. */
export const migrateCheckName = (scenario: string, name: string): string =>
  toStandardQuotedCase(scenario, name).replace(/^[^"]+/, toStandardCheck);

/** Returns the function that converts the case names in the history and the trace of a run. */
export function createCaseMigration({
  version,
  scenario,
}: Readonly<Record<string, unknown>>): (name: string) => string {
  const isOld =
    typeof version === "string" && typeof scenario === "string" && hasOldNames({ version });
  return (name) => (isOld ? toStandardCase(scenario, name) : name);
}
