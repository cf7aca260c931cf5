import { classifySetup } from "../../scenarios/engine/overrides/setup-rule.ts";
import type { DescriptionFlags } from "../../scenarios/engine/overrides/variants.ts";
import { formatCaseName } from "../../scenarios/engine/runner/prepare/prepare.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { splitSystemSuffix } from "../catalog/system-suffix.ts";
import { omitOverridden } from "../options/workload/load-flags.ts";
import type { Changes, OldRun } from "./old-cases.ts";
import { listOldDefaults } from "./old-defaults.ts";
import { listOldLevels, withOldDefaultsOfCode } from "./old-levels.ts";
import { isWrittenBefore, type Versioned } from "./releases.ts";

type Edits = Pick<DescriptionFlags, "load" | "table"> & { readonly changes: Changes };

interface StoredRun extends Versioned, Omit<OldRun, "system"> {
  readonly scenario: string;
  readonly table?: DescriptionFlags["table"];
  /** The case of a shrunk file. */
  readonly case?: string;
}

/** A preview prints no notes. */
type Loader = (
  options: Edits,
  isPreview: boolean,
) => Promise<{ scenario: Scenario; changes: Changes }>;

/** Loads a stored run's scenario with the defaults of the version that wrote it. */
export async function migrateDefaults<Stored extends StoredRun>(
  stored: Stored,
  loadCurrent: Loader,
): Promise<{ readonly scenario: Scenario; readonly stored: Stored }> {
  const { system } = splitSystemSuffix(stored.scenario);
  const load = isWrittenBefore(stored, "0.11.0") ? withOldLevels(loadCurrent, system) : loadCurrent;
  const isOld = isWrittenBefore(stored, "0.10.0");
  const { table } = stored;
  if (!isOld) {
    const { scenario, changes } = await load(
      { changes: stored.changes, load: stored.load, table },
      false,
    );
    return { scenario, stored: { ...stored, changes } };
  }
  // The flags of such a run changed the scenario after it was read, and won over a path.
  const plain = await loadCurrent({ changes: stored.changes }, true);
  const run = { ...stored, changes: plain.changes };
  const added = listOldDefaults(plain.scenario, { ...run, system });
  const flags = keepInitialItems(run, plain.scenario);
  const edited = { load: stored.load, table, ...flags };
  const paths = omitOverridden({ ...plain.changes, ...added }, edited.load);
  const { scenario, changes } = await load({ ...edited, changes: paths }, false);
  // A system's level and settings can be part of its name.
  const renamed = scenario.cases[plain.scenario.cases.map(formatCaseName).indexOf(run.case ?? "")];
  // The defaults of an earlier version are no change of a demonstration's setup.
  const { isDemonstration: _, ...unchanged } = scenario;
  const isDefault =
    !(edited.load ?? table) && classifySetup(plain.scenario, run.changes) === "default";
  return {
    scenario: isDefault && Object.keys(added).length > 0 ? unchanged : scenario,
    stored: { ...run, changes, ...flags, ...(renamed && { case: formatCaseName(renamed) }) },
  };
}

const withOldLevels =
  (load: Loader, system: string | undefined): Loader =>
  async (edits, isPreview) => {
    const plain = await load(edits, true);
    const added = listOldLevels(plain.scenario, { changes: plain.changes, system });
    const paths = { ...edits.changes, ...omitOverridden(added, edits.load) };
    const { scenario, changes } = await load({ ...edits, changes: paths }, isPreview);
    return { scenario: withOldDefaultsOfCode(scenario, system !== undefined), changes };
  };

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
