/** Writes the values of `--set` into the text of a scenario file. */

import { formatExactDuration } from "../../sim/faults/fault-formatting.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { expandControls } from "../engine/overrides/controls.ts";
import { resolveSettingName } from "../engine/overrides/setting-names.ts";
import { isPath } from "../engine/overrides/variants.ts";
import type { Scenario } from "../engine/scenario.ts";
import { asObject, isObject } from "../inputs/parsing.ts";
import { listReplacedPaths } from "./cases.ts";
import { listCaseSettings } from "./controls.ts";
import { rewriteScenarioFile } from "./copy.ts";
import { parseScenarioDocument } from "./document.ts";
import { applyEdits } from "./edits.ts";

/**
 * Keeps the file's comments. The result can be invalid, because a file cannot set everything that a
 * flag can: for example, a setting that its topology also sets.
 *
 * @param scenario the file's scenario with these changes
 */
export function writeControlValues(
  text: string,
  { name: fileName, file, cases }: Scenario,
  changes: Readonly<Record<string, string>>,
  seed?: number,
): string {
  const document = parseScenarioDocument(text, fileName);
  const settings = cases.flatMap(listCaseSettings);
  const written = listSettingEntries(document.data);
  function listPaths(name: string): readonly string[] {
    if (isPath(name)) return [name, ...listReplacedPaths(document, name)];
    // A flag replaces a setting in every case and system, under any of its names.
    const own = written.filter((each) =>
      settings.some(
        (setting) =>
          hasName(setting, name) &&
          cases.some(({ system }) => hasName(setting, resolveSettingName(system, each.name))),
      ),
    );
    const shared = name.startsWith("client.") ? name : `settings.${name}`;
    // A flag skips the systems that lack the setting, but a case rejects it.
    const owners = cases.flatMap((each, index) =>
      listCaseSettings(each).some((it) => hasName(it, name)) ? `cases.${index}.${shared}` : [],
    );
    const isPartial = file?.hasCases && owners.length > 0 && owners.length < cases.length;
    const added = own.some((it) => it.isShared) ? [] : isPartial ? owners : [shared];
    return [...own.map(({ path }) => path), ...added];
  }
  const edits = Object.entries(expandControls(changes, file?.controls)).flatMap(([name, value]) =>
    listPaths(name).map((path) => [path, value]),
  );
  const { data } = applyEdits(document, Object.fromEntries(edits));
  return rewriteScenarioFile(text, { ...asObject(data), ...(seed !== undefined && { seed }) });
}

/** Returns the edits that keep the settle time, which follows a setting in a file but not a flag. */
export function listSettleTimes({ file, cases, settle }: Scenario): Record<string, string> {
  return Object.fromEntries(
    cases.map((each, index) => [
      `${file?.hasCases ? `cases.${index}.` : ""}ending.settle`,
      formatExactDuration(each.settle ?? settle!),
    ]),
  );
}

interface SettingEntry {
  readonly name: string;
  readonly path: string;
  /** It is outside the file's cases and systems. */
  readonly isShared: boolean;
}

function listSettingEntries(scope: unknown, prefix = ""): readonly SettingEntry[] {
  if (Array.isArray(scope))
    return scope.flatMap((each, index) => listSettingEntries(each, `${prefix}${index}.`));
  if (!isObject(scope)) return [];
  const own = ["settings", "client"].flatMap((section) =>
    Object.keys(asObject(scope[section])).map((key) => ({
      name: section === "client" ? `client.${key}` : key,
      path: `${prefix}${section}.${key}`,
      isShared: prefix === "",
    })),
  );
  const inner = ["cases", "systems", "system"];
  return [...own, ...inner.flatMap((key) => listSettingEntries(scope[key], `${prefix}${key}.`))];
}
