/** Reads the keys that choose what the output says about a run. */

import { columnMetrics, isColumnName, namedColumns } from "../../properties/outcome/case-cells.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import { toStandardCheck } from "../../properties/results/check-aliases.ts";
import {
  explainUnusedPrefix,
  isReplicaMetric,
  splitMetricName,
  suggestMetric,
} from "../../properties/results/metric-records/metric-prefixes.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import { type Control, findChoice, formatValue } from "../engine/overrides/controls.ts";
import { findSettingName } from "../engine/overrides/setting-names.ts";
import { type AnswerPart, about, type CaseFigures } from "../engine/runner/evaluate/answer.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import { isObject } from "../inputs/parsing.ts";
import { toStandardSpec } from "../systems/registry/databases.ts";
import type { FileCase } from "./cases.ts";
import { listCaseSettings, phrases } from "./controls.ts";
import type { Entry } from "./entry.ts";
import { answerMetrics, boundedMetrics, findBoundedMetric } from "./expect/metrics.ts";
import { listSystemsWithCheck } from "./expect/unavailable-checks.ts";
import type { FileSetup } from "./file-setup.ts";
import { limits } from "./limits.ts";
import { answerPartSchema, answerSchema } from "./schema/schema.ts";

export function readPresentation(
  { metrics, answer, headline, labels, source, demonstration }: FileSetup["fields"],
  { lead, cases, name, file }: Scenario,
  fileCases: readonly FileCase[],
): Partial<Scenario> {
  const columns = [...listCheckNames(cases), ...[...namedColumns.keys()].filter(isColumnName)];
  const names = metrics?.oneOrMore("a list such as [longestOutage, lost]", limits.shownMetrics, 0);
  const readNames = (entry: Entry, given: string): string => {
    const standard = toStandardCheck(given);
    for (const each of standard.split("|")) checkName(entry, each, cases, columns);
    return standard;
  };
  const shown = names?.map((entry) => readNames(entry, entry.string("the name of a metric")));
  const ownLabels = labels
    ?.entries("a mapping from metrics or checks to text")
    .map((entry) => [readNames(entry, entry.key), entry.line()]);
  const [main, contrast] =
    headline?.oneOrMore("one or two cases", 2).map((it) => findCase(it, it.line(), cases)) ?? [];
  const bounded = listBoundedMetrics(cases);
  // The bounds of a demonstration say what it is about, so other metrics must not displace them.
  const usual = demonstration?.value && bounded.length > 0 ? [] : answerMetrics;
  const figures =
    shown?.flatMap((it) => columnMetrics.get(it) ?? (columns.includes(it) ? [] : it.split("|"))) ??
    (file?.hasCases ? [...new Set([...bounded, ...usual])] : []);
  const changes = {
    ...(main && {
      cases: contrast === undefined ? ([main] as const) : ([main, contrast] as const),
    }),
    ...(shown && { metrics: shown }),
    ...(ownLabels && { labels: Object.fromEntries(ownLabels) }),
  };
  const notes = fileCases.flatMap(({ name, note }) =>
    (note?.oneOrMore("text, or a list of texts", limits.cases) ?? []).map((each) =>
      readPart(each, cases, file?.controls ?? [], true, name),
    ),
  );
  const parts = answer && readAnswer(answer, cases, file?.controls);
  return {
    source: source?.line() ?? name,
    ...(figures.length > 0 && { figures: { "–": figures } }),
    ...(Object.keys(changes).length > 0 && { lead: { ...lead, ...changes } }),
    ...(parts && { answer: parts }),
    ...(notes.length > 0 && { answer: { result: [], ...parts, notes } }),
  };
}

const listBoundedMetrics = (cases: readonly Case[]): readonly string[] =>
  cases.flatMap(({ expect }) => expect.flatMap(({ property }) => property.metric ?? []));

const listCheckNames = (cases: readonly Case[]): readonly string[] =>
  cases.flatMap(({ expect }) => expect.map(({ property }) => property.name));

/** Accepts a metric, which may be that of a tenant or Region, and the other names. */
function checkName(entry: Entry, name: string, cases: readonly Case[], others: readonly string[]) {
  if (others.includes(name)) return;
  const [prefix, metric] = splitMetricName(name);
  const isOfReplica = isReplicaMetric(metric);
  const listPrefixes = ({ table, tenants = [] }: Case) =>
    isOfReplica ? (table?.regions ?? []) : tenants.map((it) => it.regionName ?? it.name);
  const prefixes = [...new Set(cases.flatMap(listPrefixes))];
  if (prefix !== undefined && !prefixes.includes(prefix))
    entry.fail(
      `unknown ${isOfReplica ? "Region" : "tenant, phase or Region"} "${prefix}"${prefixes.length > 0 ? didYouMean(prefix, prefixes) : `: did you mean ${metric}?`}`,
    );
  if (findBoundedMetric(metric) !== undefined) {
    const unusedPrefix = explainUnusedPrefix(name);
    return unusedPrefix ? entry.fail(unusedPrefix) : undefined;
  }
  if (listSystemsWithCheck(name).length > 0)
    entry.fail(
      `"${name}" is a check that no case expects: add it to expect.holds, or show the column lost or consistency`,
    );
  const valid = [...new Set([...others, ...Object.keys(boundedMetrics)])];
  entry.fail(`unknown metric "${metric}"${suggestMetric(name, valid)}`);
}

/** Returns the name by which a scenario refers to the case with this heading. */
function findCase(entry: Entry, heading: string, cases: readonly Case[]): string {
  const headings = cases.map(({ column }) => column!.name);
  const { name, system } =
    cases[headings.indexOf(heading)] ??
    cases[headings.indexOf(toStandardSpec(heading))] ??
    entry.fail(`unknown case "${heading}"${didYouMean(heading, headings)}`);
  if (name === undefined) return system.name;
  return name === heading ? name : `${system.name}, ${name}`;
}

function readAnswer(entry: Entry, cases: readonly Case[], controls: readonly Control[] = []) {
  const fields = isObject(entry.value) ? entry.fields(answerSchema) : { result: entry };
  const read = (parts: Entry | undefined, isSentence = true) =>
    (isObject(parts?.value)
      ? [parts]
      : parts?.oneOrMore("text, or a list of texts", limits.cases)
    )?.map((part) => readPart(part, cases, controls, isSentence)) ?? [];
  if ((fields.outcome ?? fields.result) === undefined) entry.expected("outcome, result or both");
  return {
    outcome: read(fields.outcome, false),
    result: read(fields.result),
    cause: read(fields.cause),
  };
}

const placeholder = /\{([\w.-]+)( (?:as|of) [^{}]+)?\}/g;

/** Reads `as WORDS` and `of CASE` in either order. Both may contain "as" and "of" themselves. */
function readQualifiers(text: string, cases: readonly Case[]) {
  for (const heading of cases
    .map(({ column }) => column!.name)
    .sort((a, b) => b.length - a.length)) {
    const qualifier = ` of ${heading}`;
    if (text === qualifier) return { heading };
    if (text.startsWith(`${qualifier} as `))
      return { heading, words: text.slice(`${qualifier} as `.length) };
    if (text.startsWith(" as ") && text.endsWith(qualifier))
      return { heading, words: text.slice(" as ".length, -qualifier.length) };
  }
  const [, words, heading] = /^(?: as (.+?))?(?: of (.+))?$/.exec(text)!;
  return { words, heading };
}

/** @param owner the case whose note this is */
function readPart(
  part: Entry,
  cases: readonly Case[],
  controls: readonly Control[],
  isSentence: boolean,
  owner?: string,
): AnswerPart {
  const fields = isObject(part.value) && !owner ? part.fields(answerPartSchema) : { text: part };
  const entry = fields.text ?? part.fail('the entry has no "text"');
  const text = entry.line();
  if (/[{}]/.test(text.replaceAll(placeholder, "")))
    entry.expected("placeholders such as {longestOutage} or {longestOutage of CASE}");
  const subjects = fields.case?.oneOrMore("the name of a case", limits.cases) ?? [];
  const caseNames = owner
    ? [findCase(entry, owner, cases)]
    : subjects.map((each) => findCase(each, each.line(), cases));
  const checks = listCheckNames(cases);
  const values = [...text.matchAll(placeholder)].map(([, given = "", qualifiers = ""]) => {
    const name = controls.some((it) => it.name === given) ? given : toStandardCheck(given);
    const { words, heading } = readQualifiers(qualifiers, cases);
    const own = heading ?? owner ?? subjects[0]?.line();
    const value = checks.includes(name) ? undefined : readValue(name, words, own, cases, controls);
    if (typeof value === "string") return () => value;
    if (!value)
      checkName(entry, name, cases, [...phrases, ...checks, ...controls.map((it) => it.name)]);
    const first = cases[0]!.column!.name;
    if (!value && own === undefined && cases.length > 1)
      entry.fail(`{${name}} needs a case, as in {${name} of ${first}}`);
    const caseName = findCase(entry, value?.heading ?? own ?? first, cases);
    if (!caseNames.includes(caseName)) caseNames.push(caseName);
    const position = caseNames.indexOf(caseName);
    const format = value?.format ?? createFormatter(entry, name, words, checks);
    return (results: readonly CaseFigures[]) => format(results[position]!);
  });
  if (values.length === 0) return about(caseNames, text);
  // A part without cases also describes a run on another system.
  return about(cases.length === 1 ? [] : caseNames, (...results) => {
    let next = 0;
    const filled = text.replaceAll(placeholder, () => values[next++]!(results));
    return isSentence && text.startsWith("{") ? capitalize(filled) : filled;
  });
}

/**
 * Returns the text of a control whose value is in the file, or a way to read a setting's value from
 * a case. Returns undefined for any other name.
 */
function readValue(
  name: string,
  noun: string | undefined,
  own: string | undefined,
  cases: readonly Case[],
  controls: readonly Control[],
) {
  const control = controls.find((each) => each.name === name);
  if (!control && (findBoundedMetric(name) || phrases.some((it) => it === name))) return undefined;
  const target = control?.targets.find(({ caseName }) => caseName === own) ?? control?.targets[0];
  const toText = (value: string) =>
    formatValue((control && findChoice(control, value)?.word) ?? value, noun);
  if (target && !target.setting) return toText(target.value ?? control!.default);
  const setting = target?.setting ?? findSettingName(cases, name);
  const headings = cases
    .filter((each) => listCaseSettings(each).some((it) => hasName(it, setting)))
    .map(({ column }) => column!.name);
  if (headings.length === 0) return undefined;
  const isOwn = own !== undefined && (!control || headings.includes(own));
  const heading = target?.caseName ?? (isOwn ? own : headings[0]!);
  return { heading, format: (result: CaseFigures) => toText(result.setting!(setting)) };
}

function createFormatter(
  entry: Entry,
  name: string,
  words: string | undefined,
  checks: readonly string[],
): (result: CaseFigures) => string {
  const phrase = phrases.find((each) => each === name);
  if (checks.includes(name)) return (result) => result.finding(name, words ?? name);
  if (words === undefined) return (result) => (phrase ? result[phrase]!() : result.figure(name));
  if (phrase !== undefined) entry.fail(`{${name}} has its own words: remove "as ${words}"`);
  if (findBoundedMetric(name.split(".").at(-1)!)!.unit === "count")
    return (result) => result.counted(name, words);
  return (result) =>
    result.value(name) === 0 ? `no ${words}` : `${result.figure(name)} of ${words}`;
}
