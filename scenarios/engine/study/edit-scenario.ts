import type { Variant } from "../../../properties/study/study-types.ts";
import { topologyPaths } from "../overrides/topology-changes.ts";
import type { Scenario } from "../scenario.ts";
import { selectPaths } from "./variants.ts";

/** Parses a scenario's file again. A modified copy has no entry, because its changes would be lost. */
export const fileEditors = new WeakMap<Scenario, (edits: Variant["values"]) => Promise<Scenario>>();

export async function editScenario(scenario: Scenario, changes: Variant["values"]) {
  const edits = selectPaths(changes);
  if (Object.keys(edits).length === 0) return scenario;
  const edit = fileEditors.get(scenario);
  if (edit !== undefined) return edit(edits);
  if (Object.keys(edits).every((path) => topologyPaths.includes(path))) return scenario;
  throw new RangeError(
    "a path works only in a scenario as buildScenario or parseScenario returned it",
  );
}
