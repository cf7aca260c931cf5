import { formatCaseName } from "../../scenarios/engine/runner/prepare/prepare.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { splitSystemSuffix } from "../catalog/system-suffix.ts";
import { listOldDefaults, type OldRun } from "./old-defaults.ts";
import { isWrittenBefore, type Versioned } from "./releases.ts";

type Changes = OldRun["changes"];

interface StoredRun extends Versioned, Omit<OldRun, "system"> {
  readonly scenario: string;
  /** The case of a shrunk file. */
  readonly case?: string;
}

/**
 * Loads a stored run's scenario with the defaults of the version that wrote it.
 *
 * @param load a preview prints no notes
 */
export async function migrateDefaults<Stored extends StoredRun>(
  stored: Stored,
  load: (changes: Changes, isPreview: boolean) => Promise<{ scenario: Scenario; changes: Changes }>,
): Promise<{ readonly scenario: Scenario; readonly stored: Stored }> {
  const isOld = isWrittenBefore(stored, "0.10.0");
  const plain = await load(stored.changes, isOld);
  const run = { ...stored, changes: plain.changes };
  if (!isOld) return { scenario: plain.scenario, stored: run };
  const { system } = splitSystemSuffix(stored.scenario);
  const added = listOldDefaults(plain.scenario, { ...run, system });
  const { scenario, changes } = await load({ ...plain.changes, ...added }, false);
  // A system's level and settings can be part of its name.
  const renamed = scenario.cases[plain.scenario.cases.map(formatCaseName).indexOf(run.case ?? "")];
  const flags = keepInitialItems(run, scenario);
  return {
    scenario,
    stored: { ...run, changes, ...flags, ...(renamed && { case: formatCaseName(renamed) }) },
  };
}

/** A table had its initial items also with `--requests put-if-absent`, unless each put inserted. */
function keepInitialItems({ load }: StoredRun, { cases, workload }: Scenario) {
  const { requests = "", keys, items } = load ?? {};
  const hasItems = Object(cases[0]?.workload ?? workload).finds === true;
  const writes = requests
    .split(",")
    .filter((kind) => !/^(get|query|scan|transact-get)\b/.test(kind));
  const isAffected =
    requests.includes("put-if-absent") && (keys !== undefined || writes.length > 1);
  return hasItems && isAffected && items === undefined && { load: { ...load, items: "20000" } };
}
