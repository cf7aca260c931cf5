import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { resolveScenarioAlias, scenarioAliases } from "../../scenarios/catalog/aliases.ts";
import { searchFaults } from "../../scenarios/engine/fuzz/fault-search.ts";
import { fuzzPrefix } from "../../scenarios/engine/fuzz/prefix.ts";
import {
  editScenario,
  fileEditors,
  flagNotes,
} from "../../scenarios/engine/overrides/edit-scenario.ts";
import { selectPaths } from "../../scenarios/engine/overrides/variants.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { databaseNames } from "../../scenarios/systems/registry/databases.ts";
import { counted } from "../../sim/parts/text/counted.ts";
import { findNearestName, oneOf } from "../../sim/parts/text/nearest.ts";
import { shellQuote } from "../../sim/parts/text/shell-quote.ts";
import { rejectAsUsage, UsageError, withRangeErrorsAsUsage } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { printable } from "../terminal/printable.ts";
import { listScenarioFiles, loadScenarioFile } from "./catalog-files.ts";
import { findStoredTable, selectFlags } from "./description-flags.ts";
import { loadForSystems } from "./other-systems.ts";
import { readScenarioIndex } from "./scenario-index.ts";
import { splitSystemSuffix } from "./system-suffix.ts";
import { loadUserScenario } from "./user-scenario/load.ts";
import type { LoadOptions } from "./user-scenario/load-data-file.ts";
import { filePath, isDataFile, isFile } from "./user-scenario/path.ts";

/**
 * Finds a scenario by name. If `io.directory` is set, the name may also be the path of a user's
 * file.
 *
 * @throws UsageError with the nearest name if the scenario does not exist
 */
export async function findScenario(
  io: Pick<Io, "scenarios"> & {
    readonly directory?: string | undefined;
    readonly err?: Io["err"] | undefined;
  },
  name: string,
  options: LoadOptions = {},
): Promise<Scenario> {
  const { base, system } = splitSystemSuffix(name);
  if (system !== undefined) {
    const { portScenario } = await import("../../scenarios/comparison/port-scenario.ts");
    const systems = [system];
    const ported = await loadForSystems(
      options.changes ?? {},
      systems,
      (changes, isPreview) =>
        findScenario(isPreview ? { ...io, err: undefined } : io, base, {
          ...options,
          systems,
          changes,
        }),
      (source) => portScenario(source, system).catch(rejectAsUsage),
    );
    return { ...ported, name: resolveScenarioAlias(base) + name.slice(base.length) };
  }
  if (name.startsWith(fuzzPrefix)) {
    const target = name.slice(fuzzPrefix.length);
    const isDatabase = databaseNames.some((database) => database === target);
    if (isDataFile(target) || (!isDatabase && listScenarioFiles(io.scenarios).has(target))) {
      return searchFaults(await findScenario(io, target, options));
    }
    const { findFuzzScenario } = await import("./fuzz-target.ts");
    return findFuzzScenario(io.directory, target);
  }
  if (isDataFile(name) && (io.directory ?? options.text) !== undefined) {
    const { loadDataFile } = await import("./user-scenario/load-data-file.ts");
    return loadDataFile(io.directory ?? "", name, io.err, options);
  }
  if (isFile(name) && io.directory !== undefined)
    return applyEdits(await loadUserScenario(io.directory, name), options);
  const currentName = resolveScenarioAlias(name);
  const file = listScenarioFiles(io.scenarios).get(currentName);
  const listed = file && (await loadScenarioFile(file, currentName));
  if (listed !== undefined) {
    const edited = await applyEdits(listed, options);
    for (const note of flagNotes.get(edited) ?? [])
      io.err?.write(`quorate: note: ${printable(note)}\n`);
    return edited;
  }
  if (databaseNames.some((database) => database === name)) {
    throw new UsageError(
      `"${name}" is a database, not a scenario: did you mean \`quorate fuzz ${name}\`?`,
    );
  }
  if (name !== "" && io.directory !== undefined && existsSync(`${resolve(io.directory, name)}/`)) {
    throw new UsageError(
      `"${name}" is a folder: name its scenario files, as in ${join(name, "*.yaml")}`,
    );
  }
  if (/[/\\]/.test(name)) {
    throw new UsageError(
      `unsupported scenario file "${name}": expected a name that ends in .yaml, .json, .mjs, .js or .ts`,
    );
  }
  throw new UsageError(`unknown scenario "${name}": ${await suggestScenarios(io, name)}`);
}

const maxSuggestions = 3;

/** Suggests the name that may have been misspelled, and the best matches of `quorate list`. */
async function suggestScenarios(io: Pick<Io, "scenarios">, name: string): Promise<string> {
  const scenarios = await readScenarioIndex(io);
  const allNames = scenarios.map((each) => each.name);
  const nearestName =
    findNearestName(name, allNames) ??
    scenarioAliases.get(findNearestName(name, [...scenarioAliases.keys()]) ?? "");
  const { searchScenarios } = await import("./scenario-search.ts");
  const words = name.split(/[\s_-]+/).filter((word) => word !== "");
  const matches = searchScenarios(scenarios, name);
  if (matches.length === 0)
    return nearestName === undefined
      ? `expected one of the ${counted(allNames.length, "scenario")} that \`quorate list --all\` shows`
      : `did you mean ${nearestName}? \`quorate list --all\` shows all ${allNames.length}`;
  const found = matches.map((each) => each.name);
  const best = [...new Set([nearestName ?? [], found].flat())].slice(0, maxSuggestions);
  return `did you mean ${oneOf(best)}? \`quorate list ${words.map(shellQuote).join(" ")}\` shows ${counted(matches.length, "matching scenario")}`;
}

/** A sweep looks up its scenario for every run. */
const editedScenarios = new WeakMap<Scenario, Map<string, Promise<Scenario>>>();

/** A scenario in code has no description to edit, so `applyScenarioOptions` changes it instead. */
function applyEdits(scenario: Scenario, options: LoadOptions) {
  if (!fileEditors.has(scenario)) return scenario;
  const { changes = {}, fileTables = [] } = options;
  const paths = withRangeErrorsAsUsage(() => selectPaths(changes, scenario.file));
  const flags = selectFlags(options);
  const tables = fileTables.filter((each) => each.scenario === scenario.name);
  const readTable = (from: string) => findStoredTable(tables, from);
  const inputs = tables.length > 0 ? { readTable, ...(flags && { flags }) } : flags && { flags };
  const edit = () => editScenario(scenario, changes, inputs).catch(rejectAsUsage);
  // A request log is too large to compare.
  if (flags?.replacement) return edit();
  const edited = editedScenarios.get(scenario) ?? new Map<string, Promise<Scenario>>();
  editedScenarios.set(scenario, edited);
  const key = JSON.stringify([paths, flags, tables]);
  if (!edited.has(key)) edited.set(key, edit());
  return edited.get(key)!;
}

/** Loads a YAML or JSON file without printing its notes. Returns undefined for any other scenario. */
export async function previewFile(
  { scenarios, directory }: Io,
  name: string,
  options: LoadOptions,
): Promise<Scenario | undefined> {
  if (!isDataFile(name)) return undefined;
  return findScenario({ scenarios, directory }, filePath(name), options);
}
