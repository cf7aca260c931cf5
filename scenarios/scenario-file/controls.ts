/** Reads `controls`. See docs/demonstrations.md. */

import { findSettingValue, hasName } from "../../sim/parts/settings/setting.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { didYouMean, findNearestName } from "../../sim/parts/text/nearest.ts";
import {
  type Control,
  type ControlTarget,
  findChoice,
  isSameValue,
  valuePlaceholder,
} from "../engine/overrides/controls.ts";
import { findSettingName, resolveControlValue } from "../engine/overrides/setting-names.ts";
import { isPath, type ScenarioOrigin, selectPaths } from "../engine/overrides/variants.ts";
import {
  listAllSettings,
  resolveClientSettings,
} from "../engine/runner/prepare/client-settings.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import { InputError, isObject } from "../inputs/parsing.ts";
import { type FileCase, splitCases } from "./cases.ts";
import type { ParsedDocument } from "./document.ts";
import { applyEdits } from "./edits.ts";
import { Entry, EntryError } from "./entry.ts";
import { findBoundedMetric } from "./expect/metrics.ts";
import { limits } from "./limits.ts";
import type { FileNote } from "./notes.ts";
import { applyOptionEdits } from "./option-edits.ts";
import { controlSchema, scenarioFileSchema } from "./schema/schema.ts";

type Changes = Readonly<Record<string, string>>;

/** Placeholders that stand for several words, such as "writes unavailable for 1.5 s". */
const reservedPhrases = ["outage", "loss", "failover", "cap"] as const;
/** A control may have the name of a phrase that is not reserved, and then replaces it. */
export const phrases = [...reservedPhrases, "sustainedShare"] as const;

const listEntries = (document: ParsedDocument): readonly Entry[] =>
  isObject(document.data) && document.data.controls !== undefined
    ? new Entry(document)
        .fields(scenarioFileSchema)
        .controls!.entries("a mapping such as {lease: {set: leaderLease, values: [1s, 2s]}}")
    : [];

const listTargets = (entry: Entry): readonly Entry[] =>
  (entry.fields(controlSchema).set ?? entry.fail('the control has no "set"')).oneOrMore(
    "a setting or a path",
    limits.cases,
  );

function readChoices(entry: Entry): Control["choices"] {
  const values = entry.fields(controlSchema).values ?? entry.fail('the control has no "values"');
  const what = "a list of values, or a mapping from words to values";
  const items = isObject(values.value) ? values.entries(what) : values.items(what, limits.choices);
  if (items.length === 0 || items.length > limits.choices)
    values.expected(`1 to ${limits.choices} values`);
  const choices: { word: string; value: string }[] = [];
  for (const item of items) {
    const value = item.text("a single value");
    if (findChoice({ choices }, value)) item.fail(`${entry.key} repeats the value ${value}`);
    choices.push({ word: isObject(values.value) ? item.key : value, value });
  }
  return choices;
}

/** Reads what is needed to turn the name of a control into edits, before the rest of the file. */
export const readControlTargets = (document: ParsedDocument): readonly Control[] =>
  listEntries(document).map((entry) => ({
    name: entry.key,
    label: entry.fields(controlSchema).label?.line() ?? entry.key,
    note: entry.fields(controlSchema).note?.line(),
    targets: listTargets(entry).map((each) => ({ name: each.string("a setting or a path") })),
    choices: readChoices(entry),
    default: "",
  }));

/**
 * Returns the changes that replace values of the file, with its controls turned into paths.
 *
 * @throws InputError for a word that a control does not have
 */
export function selectEdits(document: ParsedDocument, changes: Changes): Changes {
  if (Object.keys(changes).every(isPath)) return changes;
  const controls = readControlTargets(document);
  try {
    return selectPaths(changes, { controls });
  } catch (error) {
    throw error instanceof RangeError ? new InputError(error.message) : error;
  }
}

/** Names the control that makes an invalid edit in the one case in which it may be valid. */
export function suggestControl(
  error: unknown,
  document: ParsedDocument,
  changes: Changes,
): unknown {
  if (!(error instanceof EntryError) || error.path[0] === "controls") return error;
  for (const { name, targets } of readControlTargets(document))
    for (const path of targets.map((each) => /^cases\.\d+\.(.+)/.exec(each.name)?.[1] ?? ""))
      if (Object.hasOwn(changes, path))
        return new InputError(
          `${path} changes every case: did you mean the control ${name}? ${error.message}`,
        );
  return error;
}

/**
 * Adds the file's controls, and the labels of its cases.
 *
 * @param readCases reads the file with other edits
 * @param onNote for a demonstration, whose copy may run on a system without a control's setting
 */
export function addControls(
  built: Scenario,
  document: ParsedDocument,
  { edits, flagEdits = {} }: Pick<ScenarioOrigin, "edits" | "flagEdits">,
  fileCases: readonly FileCase[],
  readCases: (edits: Changes) => readonly Case[],
  onNote?: (note: FileNote) => void,
): Scenario {
  const hasControls = listEntries(document).length > 0;
  if (!hasControls && !fileCases.some(({ label }) => label)) return built;
  const others = Object.entries(edits).filter(([path]) => !/(^|\.)(settings|client)\b/.test(path));
  let original = others.length === Object.keys(edits).length ? built.cases : undefined;
  const caseKeys = splitCases(document, {}).flatMap(({ fileCase }) => fileCase?.keys ?? []);
  const controls = readControls(document, {
    original: { data: document.data, caseKeys },
    edited: {
      data: applyOptionEdits(applyEdits(document, edits), flagEdits).data,
      caseKeys: fileCases.map(({ keys }) => keys),
    },
    cases: built.cases,
    listOriginalCases: () => (original ??= readCases(Object.fromEntries(others))),
    onNote,
  });
  const cases = built.cases.map((each, index) => {
    const label = fileCases[index]?.label;
    return label ? { ...each, label: readLabel(label, controls, built.cases) } : each;
  });
  return { ...built, cases, file: { ...built.file!, ...(hasControls && { controls }) } };
}

function readLabel(entry: Entry, controls: readonly Control[], cases: readonly Case[]): string {
  const text = entry.line();
  if (/[{}]/.test(text.replaceAll(valuePlaceholder, "")))
    entry.expected("placeholders such as {NAME} or {NAME as NOUN}");
  const settings = cases.flatMap(listCaseSettings);
  const names = [...controls, ...settings].map(({ name }) => name);
  return text.replaceAll(valuePlaceholder, (placeholder, written: string) => {
    const name = names.includes(written) ? written : findSettingName(cases, written);
    if (!names.includes(name) && !settings.some((each) => hasName(each, name)))
      entry.fail(`unknown control or setting "${name}"${didYouMean(name, [...new Set(names)])}`);
    return placeholder.replace(written, name);
  });
}

/** One version of a file, before or after its edits. */
interface FileVersion {
  readonly data: unknown;
  /** For each entry of `cases`, the file's keys with its changes. */
  readonly caseKeys: readonly unknown[];
}

interface ControlContext {
  readonly original: FileVersion;
  readonly edited: FileVersion;
  readonly cases: readonly Case[];
  /** The cases without the edits of their settings. */
  listOriginalCases(): readonly Case[];
  readonly onNote: ((note: FileNote) => void) | undefined;
}

export const listCaseSettings = ({ system, client = {} }: Case) =>
  listAllSettings(system, resolveClientSettings(system, { client }, {}));

/** @param document the file before its edits */
function readControls(document: ParsedDocument, context: ControlContext): Control[] {
  const taken = new Map<string, string>();
  const drafts = readControlTargets(document);
  return listEntries(document).map((entry, index) => {
    const draft = drafts[index]!;
    const read = listTargets(entry).map((each) => {
      const other = taken.get(each.string());
      if (other) each.fail(`${each.string()} is already set by the control ${other}`);
      taken.set(each.string(), draft.name);
      return { entry: each, ...readTarget(each, context) };
    });
    const [first, ...rest] = read.filter(({ own }) => own !== undefined);
    const targets = read.map(({ target }) => target);
    const choices = draft.choices.map(({ word, value: written }) => {
      const value = resolveControlValue(context.cases, { targets }, written);
      return { word: word === written ? value : word, value };
    });
    const own = first?.own ?? choices[0]!.value;
    const different = rest.find((each) => !isSameValue(each.own!, own));
    different?.entry.fail(
      `${different.target.name} is ${different.own}, but ${first!.target.name} is ${own}: expected the same value in all targets of a control`,
    );
    validateName(entry, targets, context.cases);
    return { ...draft, targets, choices: withOwnValue(choices, own), default: own };
  });
}

function validateName(entry: Entry, targets: readonly ControlTarget[], cases: readonly Case[]) {
  const { key: name } = entry;
  const named = cases.flatMap(listCaseSettings).filter((each) => hasName(each, name));
  const isOther = named.some((each) => targets.some((target) => !hasName(each, target.name)));
  const problem =
    (!/^[a-z][\w-]*$/i.test(name) && "is not a word") ||
    ((isPath(name) || name === "client") && "is a key of the file") ||
    ((name === "bug" || isOther) && "is a setting that it does not set") ||
    (findBoundedMetric(name) && "is a metric") ||
    (reservedPhrases.some((each) => each === name) && "is a placeholder");
  if (problem) entry.fail(`the control's name "${name}" ${problem}: choose another`, "key");
}

function readTarget(entry: Entry, context: ControlContext) {
  const { original, edited, cases, listOriginalCases, onNote } = context;
  const name = entry.string();
  const [, position, path = name] = /^cases\.(\d+)\.(.+)$/.exec(name) ?? [];
  const index = position === undefined ? undefined : Number(position);
  if (index !== undefined && index >= original.caseKeys.length)
    entry.fail(`the file has no cases.${index}`);
  const caseName = index === undefined ? undefined : cases[index]!.name;
  if (name === "bug" || /(^|\.)expect(\.|$)/.test(name))
    entry.fail(`a control changes the setup, and ${name} is not part of it`);
  if (!isPath(name) || /^(settings|client)\./.test(path)) {
    const all = isPath(name) ? listOriginalCases() : cases;
    const owners = index === undefined ? all : [all[index]!];
    const setting = findSettingName(owners, path.replace(/^settings\./, ""));
    const settings = owners.flatMap(listCaseSettings);
    const names = [...new Set(settings.map((each) => each.name))];
    const own = findSettingValue(settings, setting);
    if (own === undefined) {
      if (!onNote) entry.fail(`unknown setting "${setting}"${didYouMean(setting, names)}`);
      const nearest = findNearestName(setting, names);
      const describe = () =>
        `this control has no effect, because the system has no setting "${setting}"${nearest ? `: did you mean ${nearest}?` : ""}`;
      onNote({ position: entry.describe(""), describe });
    }
    return { own, target: { name: isPath(name) ? name : setting, caseName, setting } };
  }
  const lookUp = ({ data, caseKeys }: FileVersion): string | undefined => {
    const steps = index === undefined ? path : path.replace(/^system\b/, "systems.0");
    const root = index === undefined ? data : caseKeys[index];
    const value = steps.split(".").reduce((node, step) => Object(node)[step], root);
    return value === undefined || typeof value === "object" ? undefined : String(value);
  };
  const own =
    lookUp(original) ??
    entry.fail(`the file has no single value at ${name}: add the control's default there`);
  return { own, target: { name, caseName, value: lookUp(edited) } };
}

/** Inserts the file's own value if it is not listed, in order if the values are amounts. */
function withOwnValue(choices: Control["choices"], own: string): Control["choices"] {
  if (findChoice({ choices }, own)) return choices;
  const measure = (text: string): number => parseDuration(text) ?? Number.parseFloat(text);
  const position = choices.findLastIndex(({ value }) => measure(value) < measure(own)) + 1;
  return choices.toSpliced(position, 0, { word: own, value: own });
}
