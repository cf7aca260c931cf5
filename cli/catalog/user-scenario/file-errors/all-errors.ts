/**
 * Finds all independent errors of a scenario file. The reader stops at its first error, so this
 * module corrects or removes that value in a copy of the file, and reads the copy again.
 */

import type { ScenarioOrigin } from "../../../../scenarios/engine/overrides/variants.ts";
import { InputError, isObject } from "../../../../scenarios/inputs/parsing.ts";
import { selectEdits } from "../../../../scenarios/scenario-file/controls.ts";
import { loadSystemModules } from "../../../../scenarios/scenario-file/deployment/systems.ts";
import {
  type ParsedDocument,
  parseScenarioDocument,
} from "../../../../scenarios/scenario-file/document.ts";
import { applyEdits } from "../../../../scenarios/scenario-file/edits.ts";
import { EntryError } from "../../../../scenarios/scenario-file/entry.ts";
import { PositionError } from "../../../../scenarios/scenario-file/position-error.ts";
import {
  defaultFileName,
  openSource,
  type ParseScenarioOptions,
  readScenarioSource,
  type ScenarioSource,
} from "../../../../scenarios/scenario-file/scenario-reader.ts";
import { databaseNames, systemNames } from "../../../../scenarios/systems/registry/databases.ts";
import { timelineActions } from "../../../../sim/faults/timeline-entry.ts";
import { findNearestName } from "../../../../sim/parts/text/nearest.ts";
import { correctFault, correctKey } from "./corrections.ts";
import { Draft } from "./draft.ts";

const maxReadings = 50;

/** Returns the errors in the order of the file, given the one that the reader has thrown. */
export async function listAllErrors(
  first: EntryError,
  text: string,
  options: ParseScenarioOptions,
  changes: ScenarioOrigin["edits"] = {},
): Promise<readonly PositionError[]> {
  if (first.path[0] === "controls") return [first];
  const edited = readEditedDocument(text, options, changes);
  if (edited === undefined) return [first];
  const { edits, document } = edited;
  const file = new Draft(document.data);
  const errors = new Map<Draft, PositionError>();
  const removed: string[] = [];
  for (let reading = 0; reading < maxReadings; reading += 1) {
    const found = await findError(file, { text, document, options });
    if (reading === 0 && found?.error.message !== first.message) return [first];
    if (found === undefined) break;
    const isConsequence = mayFollowFrom(removed, found);
    const isLast = found.draft === file && (!isObject(file.value) || file.get("systems"));
    const section = await findSettingSection(file, found);
    const reason = repair(file, found, removed, Object.keys(edits), section) ?? found.error.reason;
    // A corrected key may turn out to need another value too.
    const earlier = errors.get(found.draft);
    const start = earlier ? `${earlier.reason} With that key: ` : "";
    const { position } = earlier ?? found.error;
    if (!isConsequence) errors.set(found.draft, new PositionError(position, start + reason));
    if (isLast) break;
  }
  const padNumbers = (line: string) => line.replace(/\d+/g, (digits) => digits.padStart(9));
  const distinct = new Map([...errors.values()].map((error) => [error.message, error]));
  return [...distinct.values()].sort((one, other) =>
    padNumbers(one.message) < padNumbers(other.message) ? -1 : 1,
  );
}

/** Returns undefined if the file's error also prevents the changes, as it does for a control. */
function readEditedDocument(
  text: string,
  { name = defaultFileName }: ParseScenarioOptions,
  changes: NonNullable<ScenarioOrigin["edits"]>,
) {
  try {
    const original = parseScenarioDocument(text, name);
    const edits = selectEdits(original, changes);
    return { edits, document: applyEdits(original, edits) };
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

interface FoundError {
  readonly error: EntryError;
  readonly draft: Draft;
  readonly part: "key" | "value";
}

async function findError(file: Draft, source: ScenarioSource): Promise<FoundError | undefined> {
  // An error's own path refers to a case merged with the file. `locate` gets the path in the file.
  const located = new Map<string, Omit<FoundError, "error">>();
  const locate: ParsedDocument["locate"] = (path, part) => {
    const draft = file.find(path);
    const position = source.document.locate(draft.source, part);
    located.set(position, { draft, part });
    return position;
  };
  try {
    const opened = openSource({ ...source, document: { data: file.value, locate } });
    readScenarioSource(opened, await Promise.all(opened.map((it) => loadSystemModules(it.setup))));
  } catch (error) {
    // The position of a flag is not in the file.
    if (error instanceof EntryError && located.has(error.position))
      return { error, ...located.get(error.position)! };
  }
  return undefined;
}

/** The schema does not list settings, so the reader tries an unknown key in each section. */
async function findSettingSection(file: Draft, { error, draft }: FoundError) {
  const keys: object = Object(error.schema).properties ?? {};
  for (const section of ["settings", "client"].filter((each) => each in keys)) {
    const own = draft.parent!.get("system");
    const systems = own ? [own.value] : file.get("systems")?.value;
    const data = { systems, workload: { rate: "1/s" }, [section]: { [draft.key]: 1 } };
    const document: ParsedDocument = { data, locate: (path, part) => `${path} ${part}` };
    const found = await findError(new Draft(data), { text: "", document, options: {} });
    if (!found || (found.error.path[0] === section && found.part !== "key")) return section;
  }
  return undefined;
}

/** The keys of a case or of one system count as the file's keys of the same names. */
const formatPath = ({ lineage }: Draft): string =>
  lineage
    .map(({ key }) => key)
    .join(".")
    .replace(/^cases\.\d+\.(?!name)/, "")
    .replace(/^systems?\.(\d+\.)?(?=settings|client|expect)/, "");

/** For an error at "PATH PART VALUE", the paths whose removal can cause it. The first match counts. */
const dependencies: readonly (readonly [error: RegExp, causes: RegExp])[] = [
  [/^(settings|client)\S* key|^expect\.(holds|events)/, /^system/],
  [/^(settings|client|topology)/, /^(system|settings|client|topology|table)/],
  [/^expect\.metrics/, /^(system|settings|topology|table|tenants|phases|cases)/],
  // Unlike these steps, a fault does not depend on other entries of the timeline.
  [
    /^faults(?!.*(heal|index|table|node|join|region))/,
    /^(system|settings|topology|table|tenants|phases|duration|workload($|\.(length|rate|clients)))/,
  ],
  [/^(workload|table|tenants|phases|system|faults|duration)/, /^(?!expect|question|seed|client)/],
];

function mayFollowFrom(removed: readonly string[], { error, draft, part }: FoundError): boolean {
  if (draft.isIncomplete) return true;
  if (error.isStandalone) return false;
  const fault = findChildOf("faults", draft);
  const subject = `${formatPath(draft)} ${part} ${JSON.stringify(fault?.value)}`;
  const causes = dependencies.find(([pattern]) => pattern.test(subject))?.[1] ?? /^/;
  return fault?.isIncomplete || removed.some((path) => causes.test(path));
}

const findChildOf = (path: string, { lineage }: Draft): Draft | undefined =>
  lineage.find(({ parent }) => formatPath(parent!) === path);

/** Gets the invalid value out of the reader's way. Returns a better reason, if there is one. */
function repair(
  file: Draft,
  { error, draft }: FoundError,
  removed: string[],
  editedPaths: readonly string[],
  section: string | undefined,
): string | undefined {
  if (draft === file) {
    // The reader needs some system in order to reach the remaining keys.
    file.add("systems", new Draft(databaseNames[0]));
    removed.push("systems");
    return undefined;
  }
  if (correctSystem(draft)) return undefined;
  const isInPath = editedPaths.some((path) => `${path}.`.startsWith(`${draft.source.join(".")}.`));
  const correction = error.schema && correctKey(draft.key, error.schema, isInPath, section);
  let reason = correction && `unknown key "${draft.key}": ${correction.hint}`;
  if (correction?.steps) {
    // A path replaces the file's value, but a second key of the same name would be an error.
    const [first] = correction.steps;
    const repeatsKey = !isInPath && draft.parent!.get(first!) !== undefined;
    if (move(draft, correction.steps))
      return repeatsKey ? `${reason} Add it to the existing ${first}.` : reason;
    if (repeatsKey) reason += ` The file already has ${first}, so keep only one of them.`;
  }
  const fault = findChildOf("faults", draft);
  const action = fault?.children.find(({ key }) => timelineActions.includes(key));
  // The other keys of a bound, or of a fault without its action, have no meaning of their own.
  const unit =
    action && !draft.lineage.includes(action)
      ? draft
      : (fault ?? findChildOf("expect.metrics", draft) ?? draft);
  unit.detach();
  for (const each of unit.lineage) each.isIncomplete = true;
  if (action && unit.key === "at" && unit.value !== 0) fault!.add("at", new Draft(0, unit.source));
  removed.push(formatPath(unit));
  // An unknown section may have been meant as any of those that other keys refer to.
  if (error.schema && unit.parent === file && unit.children.length > 0) removed.push("topology");
  return reason ?? (fault && !action ? correctFault(Object(fault.value)) : undefined);
}

/** Fault targets, settings and checks depend on the system, so a misspelled one is not removed. */
function correctSystem(draft: Draft): boolean {
  const { value, parent, source } = draft;
  if (typeof value !== "string" || !/^systems?(\.\d+)?(\.system)?$/.test(formatPath(draft)))
    return false;
  const name = findNearestName(value.split(":")[0]!, systemNames);
  if (name === undefined || name === value) return false;
  const corrected = Object.assign(new Draft(name, source, parent), {
    key: draft.key,
    isIncomplete: true,
  });
  parent!.children[parent!.children.indexOf(draft)] = corrected;
  return true;
}

/** Returns false if the file already has a value there. */
function move(draft: Draft, [step, ...rest]: readonly string[], to = draft.parent!): boolean {
  if (!isObject(to.value)) return false;
  const existing = to.get(step!);
  if (rest.length > 0)
    return move(draft, rest, existing ?? to.add(step!, new Draft({}, draft.source)));
  if (existing === undefined) to.add(step!, draft);
  return existing === undefined;
}
