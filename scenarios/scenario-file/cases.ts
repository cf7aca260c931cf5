/** Reads `cases`. Each case overrides some of the file's keys, and runs like a file of its own. */

import type { Variant } from "../../properties/results/study-result.ts";
import { markInherited } from "../engine/changed-keys.ts";
import { isPath } from "../engine/overrides/variants.ts";
import { type Case, type Scenario, type Topology, withCaseSetup } from "../engine/scenario.ts";
import { asObject, isObject, type JsonObject } from "../inputs/parsing.ts";
import { optionsByPath } from "../inputs/workload/workload-flag-parser.ts";
import { readDemonstration } from "./demonstration.ts";
import type { ParsedDocument, Path } from "./document.ts";
import { applyEdits } from "./edits.ts";
import { Entry } from "./entry.ts";
import { limits } from "./limits.ts";
import { applyOptionEdits, keepSharedTableKeys, omitKeys } from "./option-edits.ts";
import { caseSchema, scenarioFileSchema } from "./schema/schema.ts";
import { workloadSchema } from "./schema/workload-schema.ts";
import { isReplaced } from "./tenants.ts";

export interface FileCase {
  readonly name: string;
  readonly entry: Entry;
  readonly label: Entry | undefined;
  readonly note: Entry | undefined;
  /** It adds to the file's `expect`. */
  readonly expect: Entry | undefined;
  readonly earlierNames: readonly string[];
  /** An edit has replaced one of the case's own values. */
  readonly isOverridden: boolean;
  readonly deploymentKeys: JsonObject;
  /** The file's keys with the changes of this case. */
  readonly keys: JsonObject;
}

/** A case changes single keys of these mappings, and replaces any other value as a whole. */
const mergedKeys = ["settings", "client", "table", "topology", "workload", "ending"];

/**
 * Returns one document for each case, or only the file's if it has no cases. In a demonstration, an
 * edit replaces the cases' own values too, and the path of an option is the same as its flag.
 *
 * @param edits are already in `document`, unlike `flags`
 */
export function splitCases(
  document: ParsedDocument,
  edits: Variant["values"],
  flags: Variant["values"] = {},
): readonly { readonly document: ParsedDocument; readonly fileCase?: FileCase }[] {
  const { cases, demonstration, controls } = new Entry(document).fields(scenarioFileSchema);
  const demonstrationFields = readDemonstration(demonstration);
  const { compared } = demonstrationFields ?? {};
  const options = demonstrationFields ? selectOptionPaths(edits, controls) : {};
  if (cases === undefined) {
    compared?.fail("compared needs cases", "key");
    return [{ document: applyOptionEdits(document, flags, options) }];
  }
  const what = "a list such as [{ name: default }, { name: tuned, settings: { … } }]";
  const entries = cases.items(what, limits.cases);
  if (entries.length === 0) cases.expected(what);
  const overrides = demonstrationFields ? Object.keys(edits).filter(isOverride) : [];
  const names: string[] = [];
  const hasDynamoDb = entries.some(
    (each) => isObject(each.value) && listsDynamoDb(applyCase(document, each)),
  );
  const split = [...entries, ...(isObject(compared?.value) ? [compared] : [])].map((entry) => {
    const fields = entry.fields(caseSchema);
    const unused =
      entry === compared
        ? (fields.name ?? fields.label ?? fields.note ?? fields.expect)
        : undefined;
    unused?.fail(`${unused.key} does not apply to the compared case: remove it`, "key");
    const name =
      entry === compared ? entry.key : (fields.name ?? entry.fail('the case has no "name"')).line();
    if (names.includes(name)) (fields.name ?? entry).fail(`two cases are named "${name}"`);
    const replaced = overrides
      .filter((path) => findInCase(entry, path.split(".")))
      .filter((path) => !Object.hasOwn(edits, `${entry.path.join(".")}.${path}`))
      .map((path) => [path, edits[path]!]);
    const isOverridden = replaced.length > 0;
    const edited = applyEdits(applyCase(document, entry), Object.fromEntries(replaced));
    const isCapacityOfOthers = (path: string) =>
      /^table\.(?!file$)/.test(path) && hasDynamoDb && !listsDynamoDb(edited);
    const isSetInCase = (path: string) => Object.hasOwn(edits, `${entry.path.join(".")}.${path}`);
    const own = applyOptionEdits(
      edited,
      omitKeys(flags, isCapacityOfOthers),
      omitKeys(options, isSetInCase),
    );
    const keys = own.data as JsonObject;
    const setup = {
      isOverridden,
      keys,
      deploymentKeys: { table: keys.table, topology: keys.topology },
    };
    const { label, note, expect } = fields;
    const fileCase = { name, entry, label, note, expect, earlierNames: [...names], ...setup };
    names.push(name);
    return { document: own, fileCase };
  });
  for (const path of Object.keys(edits).filter((each) => !overrides.includes(each))) {
    const inCase = findReplacement(entries, path.split("."))?.join(".");
    if (inCase) cases.fail(`every case replaces ${path}: did you mean ${inCase}?`, "key");
  }
  return split;
}

const listsDynamoDb = ({ data }: ParsedDocument): boolean =>
  [asObject(data).systems].flat().some((it) => /^dynamodb(:|$)/i.test(Object(it).system ?? it));

/** A control changes only its own targets. */
function selectOptionPaths(edits: Variant["values"], controls: Entry | undefined) {
  const targets = Object.values(asObject(controls?.value)).flatMap((each) => asObject(each).set);
  return omitKeys(edits, (path) => !optionsByPath.has(path) || targets.includes(path));
}

/** A position in a list means something else in a case that has its own list. */
const isOverride = (path: string): boolean => !/^(cases|systems)\b|\.\d+(\.|$)/.test(path);

/** Lists the values of a demonstration's cases that an edit of the path replaces too. */
export function listReplacedPaths(document: ParsedDocument, path: string): readonly string[] {
  const { cases, demonstration } = new Entry(document).fields(scenarioFileSchema);
  if (!cases || !demonstration?.value || !isOverride(path)) return [];
  return cases
    .items("a list", limits.cases)
    .flatMap((entry) => findInCase(entry, path.split("."))?.join(".") ?? []);
}

/** If every case replaces the file's value, returns the position of the first case's value. */
function findReplacement(cases: readonly Entry[], path: Path): Path | undefined {
  const found = cases.map((entry) => findInCase(entry, path));
  return found.includes(undefined) ? undefined : found[0];
}

/** Lists the paths that can change a value of a valid file. Those that cases share come first. */
export function listEditablePaths(document: ParsedDocument): readonly string[] {
  const { cases, workload } = new Entry(document).fields(scenarioFileSchema);
  const entries = cases?.items("a list", limits.cases) ?? [];
  const own = listValuePaths(document.data).filter(([root]) => isPath(`${root}`));
  const inCases = own.filter(([root]) => root === "cases");
  const shared = [
    ...own.filter(([root]) => root !== "cases"),
    // A path can add a key to the file, but no entry to a list.
    ...inCases
      .map((path) => path.slice(2))
      .filter((path) => isPath(`${path[0]}`) && path.every((step) => typeof step === "string")),
    ...Object.keys(workload ? workloadSchema.properties : {}).map((key) => ["workload", key]),
  ].filter((path) => findReplacement(entries, path) === undefined);
  return [...shared, ...inCases].map((path) => path.join("."));
}

/** A list of single values counts as one value. */
function listValuePaths(value: unknown): readonly Path[] {
  const isList = Array.isArray(value) && value.some(isObject);
  if (!isList && !isObject(value)) return [[]];
  const children = isList ? [...value.entries()] : Object.entries(value);
  return children.flatMap(([step, child]) => listValuePaths(child).map((path) => [step, ...path]));
}

function listChanges({ value }: Entry): JsonObject {
  const { name: _, label: __, note: ___, expect: ____, system, ...changes } = value as JsonObject;
  return system === undefined ? changes : { ...changes, systems: [system] };
}

/** A table may be only the path of its file. */
const toMapping = (key: string, value: unknown): unknown =>
  key === "table" && typeof value === "string" ? { file: value } : value;

function omitAlternatives(key: string, shared: JsonObject, changes: JsonObject): JsonObject {
  if (key === "table") return keepSharedTableKeys(shared, changes);
  return omitKeys(shared, (name) => key === "workload" && isReplaced(name, changes));
}

function applyCase(document: ParsedDocument, entry: Entry): ParsedDocument {
  const { cases: _, ...data } = document.data as Record<string, unknown>;
  for (const [key, value] of Object.entries(listChanges(entry))) {
    const shared = toMapping(key, data[key]);
    const isMerged = mergedKeys.includes(key) && isObject(shared) && isObject(value);
    if (key === "tenants" || key === "phases") delete data[key === "phases" ? "tenants" : "phases"];
    data[key] = isMerged ? { ...omitAlternatives(key, shared, value), ...value } : value;
  }
  return {
    ...document,
    data,
    locate: (path, part) => document.locate(findInCase(entry, path) ?? path, part),
  };
}

/** Returns the position of a value in the case, or undefined if the case leaves it as it is. */
function findInCase(entry: Entry, path: Path): Path | undefined {
  const [key = "", nested, ...rest] = path;
  const value = listChanges(entry)[key];
  if (value === undefined) return undefined;
  if (key === "systems") return [...entry.path, "system", ...rest];
  const isMerged = mergedKeys.includes(`${key}`) && isObject(value) && nested !== undefined;
  return isMerged && !Object.hasOwn(value, nested) ? undefined : [...entry.path, ...path];
}

/** @param parts the scenario of each case, which has one system */
export function combineCases(parts: readonly Scenario[], fileCases: readonly FileCase[]): Scenario {
  const cases = parts.map((part, index): Case => {
    const own = part.cases[0]!;
    const { topology, settle, workload, faults, duration } = withCaseSetup(part, own);
    const { name, deploymentKeys, entry } = fileCases[index]!;
    const inherited = markInherited({
      ...(!findInCase(entry, ["faults"]) && { faults }),
      ...(!findInCase(entry, ["duration"]) && { duration }),
    });
    const setup = { faults, duration, deploymentKeys, ...(workload && { workload }), ...inherited };
    return { ...setup, ...own, topology, settle: settle!, name, column: { ...own.column, name } };
  });
  // Each case has its own workload or tenants, and must not inherit those of the first.
  const { tenants: _, ...first } = parts[0]!;
  // A scenario's options, such as the placement, would override those of its cases.
  const isShared = ([key, value]: readonly [string, unknown]): boolean =>
    typeof value === "object" ||
    cases.every(({ topology }) => topology![key as keyof Topology] === value);
  const { zones, withinZone, acrossZones } = first.topology;
  const shared = Object.fromEntries(Object.entries(first.topology).filter(isShared));
  const topology = { ...shared, zones, withinZone, acrossZones };
  const caseKeys = Object.fromEntries(fileCases.map(({ name, keys }) => [name, keys]));
  const isOverridden = fileCases.some((each) => each.isOverridden);
  const sizeError = parts.map((part) => part.file!.sizeError).find(Boolean);
  const file = {
    ...first.file!,
    ...(sizeError && { sizeError }),
    ...(isOverridden && { editsCaseValues: true as const }),
  };
  return { ...first, topology, cases, file: { ...file, hasCases: true, caseKeys } };
}
