/**
 * Builds the answer to a scenario's question by filling its sentence templates with figures, which
 * are the formatted metrics and facts of the cases that ran.
 */

import { measureText } from "../../../../properties/metrics/measure-text.ts";
import { findMetricRecord } from "../../../../properties/metrics/metric-labels.ts";
import { formatTradeOff } from "../../../../properties/outcome/cap.ts";
import { describeCap } from "../../../../properties/outcome/case-cells.ts";
import {
  describeLoss,
  describeOutages,
  describePhases,
  describeRepeats,
  describeSurvivors,
} from "../../../../properties/outcome/fact-text.ts";
import { capitalize } from "../../../../properties/outcome/findings.ts";
import { listViolations } from "../../../../properties/outcome/violations.ts";
import type { Measure } from "../../../../properties/results/measure.ts";
import type { Topic } from "../../../../properties/results/outcome-result.ts";
import type { CaseResult } from "../../../../properties/results/run-result.ts";
import { joinWithAnd } from "../../../../sim/faults/fault-formatting.ts";
import { findSettingValue } from "../../../../sim/parts/settings/setting.ts";
import {
  countOf,
  countText,
  plainText,
  shareText,
  trimZeros,
} from "../../../../sim/parts/text/number-text.ts";

/** The parts of an answer. Each is dropped if its case did not run or lacks one of its figures. */
export interface Answer {
  /**
   * Clauses in lower case that open the `outcome:` line. They also appear if a check failed, so
   * they must only report metrics. Without them, the line states what went wrong in the main case.
   * "The answer" in docs/demonstrations.md says which changes to a scenario remove its answer.
   */
  readonly outcome?: readonly AnswerPart[];
  /**
   * Sentences that answer the question. They appear only if the verdict is `holds`. If the
   * list is empty, the outcome is the answer.
   */
  readonly result: readonly AnswerPart[];
  /** Sentences that explain the result, under the same condition. */
  readonly cause?: readonly AnswerPart[];
  /** Caveats, which appear under any verdict. Each is part of the `note` of its first case. */
  readonly notes?: readonly AnswerPart[];
}

export interface AnswerPart {
  /** The names of the cases that the text is about. Empty in a scenario with one case. */
  readonly cases: readonly string[];
  readonly text: string | ((...cases: CaseFigures[]) => string);
}

/** Formats the results of one case for use in a sentence. */
export interface CaseFigures {
  /** Examples: "1.49 s", "27.9 %", "$0.625". Other units print only the number. */
  figure(metric: string): string;
  /** Examples: "1 write", "24 writes", "no writes". */
  counted(metric: string, noun: string): string;
  /** The number in the metric's own unit. */
  value(metric: string): number;
  /** Examples: "writes unavailable for 1.50 s", "no write outage". */
  outage(): string;
  /** The phases of the failover: "1.09 s of failure detection and …". */
  failover(): string;
  /** Examples: "892 writes lost", "no acknowledged writes lost". */
  loss(): string;
  /** Examples: "gave up availability (CP)", "gave up consistency (AP)". */
  cap?(): string;
  /** The share of requests that an overload throttles in the steady state, such as "43.2 %". */
  sustainedShare?(): string;
  /** The value that a setting had. */
  setting?(name: string): string;
  /** What a check found, such as "write skew", or `ifHeld` if it passed. */
  finding(check: string, ifHeld: string): string;
}

/** Ties a text to the cases that it describes. Without names, it describes a scenario's only case. */
export function about(text: AnswerPart["text"]): AnswerPart;
export function about(cases: string | readonly string[], text: AnswerPart["text"]): AnswerPart;
export function about(
  cases: AnswerPart["text"] | readonly string[],
  text?: AnswerPart["text"],
): AnswerPart {
  return text === undefined
    ? { cases: [], text: cases as AnswerPart["text"] }
    : { cases: [cases as string | readonly string[]].flat(), text };
}

/** The argument of an answer that is a function. `caseName` defaults to the first case. */
export interface Figures {
  figure(name: string, caseName?: string): string;
  counted(name: string, noun: string, caseName?: string): string;
  /** Undefined if the run lacks the metric. */
  value(name: string, caseName?: string): number | undefined;
}

/** A plain sentence that answers the question, and a second sentence that explains why. */
export type ScenarioAnswer = readonly [answer: string, cause: string];

/** A function is one text about all cases. */
export type AnswerSource = Answer | ((figures: Figures) => ScenarioAnswer);

/**
 * The answer that `scenario()` returns is a function, and keeps any fields of `Answer`. A precise type
 * would reject programs that assign another `Scenario` to the same variable.
 */
export interface WithCallableAnswer {
  // biome-ignore lint/suspicious/noExplicitAny: see above
  readonly answer?: any;
}

export const hasParts = (answer: AnswerSource | undefined): answer is Answer =>
  typeof answer === "function" ? "result" in answer : typeof answer === "object";

/** The answer of a file may consist only of the notes of its cases. */
export const answersQuestion = (answer: AnswerSource | undefined): boolean =>
  hasParts(answer) && answer.notes
    ? Boolean(answer.result[0] ?? answer.outcome?.[0])
    : answer !== undefined;

/** Returns the indexes of the cases that an answer is about. */
export function listAnswerCases(
  answer: AnswerSource | undefined,
  cases: readonly CaseResult[],
): readonly number[] {
  if (!hasParts(answer)) return [];
  const parts = [answer.outcome ?? [], answer.result, answer.cause ?? []].flat();
  const names = parts.flatMap((part) => part.cases);
  return cases.flatMap((each, index) => (names.some((name) => isNamed(each, name)) ? index : []));
}

/** An invalid answer is returned unchanged, for `validateAnswer` to report. */
export function makeCallable(answer: AnswerSource): AnswerSource {
  if (typeof answer !== "object" || !Array.isArray(answer.result)) return answer;
  const call = (figures: Figures): ScenarioAnswer =>
    runRenderers.get(figures.figure)?.(answer) ??
    joinParts(answer, (parts) => renderFromFigures(parts, figures));
  return Object.defineProperties(call, Object.getOwnPropertyDescriptors(answer));
}

function joinParts(
  { outcome = [], result, cause = [] }: Answer,
  render: (parts: readonly AnswerPart[]) => readonly string[],
): ScenarioAnswer {
  const clauses = result.length === 0 ? render(outcome).join("; ") : "";
  return [clauses ? `${capitalize(clauses)}.` : render(result).join(" "), render(cause).join(" ")];
}

/** Finds the run behind a `Figures`. The key is its method, which survives destructuring. */
const runRenderers = new WeakMap<Figures["figure"], (answer: Answer) => ScenarioAnswer>();

/** A program's own `Figures` has only metrics, so a part that needs other facts is dropped. */
function renderFromFigures(parts: readonly AnswerPart[], figures: Figures): readonly string[] {
  return parts.flatMap(({ cases, text }) => {
    if (typeof text === "string") return text;
    let isMissing = false;
    const omit = <Value>(placeholder: Value): Value => {
      isMissing = true;
      return placeholder;
    };
    const bindCase = (name?: string): CaseFigures => ({
      figure: (metric) => figures.figure(metric, name),
      counted: (metric, noun) => figures.counted(metric, noun, name),
      value: (metric) => figures.value(metric, name) ?? omit(0),
      outage: () => `writes unavailable for ${figures.figure("longestOutage", name)}`,
      loss: () => `${figures.counted("lost", "acknowledged write", name)} lost`,
      failover: () => omit(""),
      cap: () => omit(""),
      sustainedShare: () => omit(""),
      setting: () => omit(""),
      finding: () => omit(""),
    });
    const rendered = cases.length === 0 ? text(bindCase()) : text(...cases.map(bindCase));
    return isMissing ? [] : rendered;
  });
}

type AnsweredCase = Pick<CaseResult, "name" | "system" | "measures" | "facts"> &
  Partial<CaseResult>;

/** Returns undefined if the scenario has no answer, or no sentence of it applies to these cases. */
export function buildAnswer(
  { answer }: { readonly answer?: AnswerSource },
  cases: readonly AnsweredCase[],
): ScenarioAnswer | undefined {
  if (answer === undefined) return undefined;
  if (!hasParts(answer)) return callAnswerFunction(answer, cases);
  const sentences = joinParts(answer, (parts) => renderParts(parts, cases).texts);
  return sentences[0] ? sentences : undefined;
}

/** Changes the results in place, because a copy would lack their `metrics`. */
export function addCaseNotes(answer: AnswerSource | undefined, cases: readonly CaseResult[]): void {
  if (!hasParts(answer) || !answer.notes) return;
  for (const [index, result] of cases.entries()) {
    const own = answer.notes.filter(
      ({ cases: [name] }) => index === (name === undefined ? 0 : findCaseIndex(cases, name)),
    );
    const note = renderParts(own, cases).texts.join(" ");
    if (note) Object.assign(result, { note });
  }
}

/** Returns the texts that apply, their topics and cases, and the names that a case lacks. */
export function renderParts(parts: readonly AnswerPart[], cases: readonly AnsweredCase[]) {
  const topics = cases.map(() => new Set<Topic>());
  const unknownNames = new Set<string>();
  const mentioned = new Set<number>();
  const texts = parts.flatMap(({ cases: names, text }) => {
    const indexes = names.length === 0 ? [0] : names.map((name) => findCaseIndex(cases, name));
    if (indexes.some((index) => cases[index] === undefined)) return [];
    const formatters = indexes.map((index) => createCaseFigures(cases[index]!));
    const rendered =
      typeof text === "string" ? text : text(...formatters.map(({ figures }) => figures));
    for (const reader of formatters) for (const name of reader.unknownNames) unknownNames.add(name);
    if (formatters.some(({ isMissing }) => isMissing())) return [];
    for (const [position, { statedTopics }] of formatters.entries())
      for (const topic of statedTopics) topics[indexes[position]!]!.add(topic);
    for (const index of indexes) mentioned.add(index);
    return withPlainSpaces(rendered);
  });
  // A control can make two cases equal.
  return { texts: [...new Set(texts)], topics, unknownNames, mentioned };
}

/** Returns the topics that the parts state about a case, which do not depend on the other cases. */
export function listStatedTopics(parts: readonly AnswerPart[], result: CaseResult): Topic[] {
  const [own, other] = [createCaseFigures(result), createCaseFigures(result)];
  for (const { cases, text } of parts)
    if (typeof text !== "string" && cases.some((name) => isNamed(result, name)))
      text(...cases.map((name) => (isNamed(result, name) ? own : other).figures));
  return [...own.statedTopics];
}

/** Ordinary spaces keep the text searchable in files and terminals. */
export const withPlainSpaces = (text: string): string => text.replaceAll("\u00a0", " ");

/**
 * Creates the formatter for one case. It also records what a template used: the topics that it
 * stated, the names that the case does not have, and whether any value was missing.
 */
function createCaseFigures(answeredCase: AnsweredCase) {
  const result = { properties: [], verdict: "holds" as const, ...answeredCase };
  const statedTopics = new Set<Topic>();
  const unknownNames = new Set<string>();
  let isMissing = false;
  const requireValue = <Value>(
    value: Value | undefined,
    placeholder: Value,
    topic?: Topic,
  ): Value => {
    isMissing ||= value === undefined;
    if (topic !== undefined) statedTopics.add(topic);
    return value ?? placeholder;
  };
  const readMetric = (name: string): Measure => {
    if (!Object.hasOwn(result.measures, name)) unknownNames.add(name);
    return requireValue(
      result.measures[name],
      { value: 0, unit: "count" },
      findMetricRecord(name)?.states,
    );
  };
  const figures: CaseFigures = {
    figure: (name) => formatAnswerMetric(readMetric(name)),
    counted: (name, noun) =>
      readMetric(name).value === 0 ? `no ${noun}s` : countOf(readMetric(name).value, noun),
    value: (name) => readMetric(name).value,
    outage: () => requireValue(describeOutages(result.facts) ?? "no write outage", "", "outage"),
    failover() {
      const { outage } = result.facts;
      return requireValue(outage && describePhases(outage), "");
    },
    loss() {
      const { facts } = result;
      const { writes } = facts;
      // The topic stays open, so that the outcome adds any increments that were applied twice.
      if (writes.losses.length === 0) return describeSurvivors(facts);
      const damage = [...writes.losses.map(describeLoss), describeRepeats(writes) ?? []].flat();
      return requireValue(joinWithAnd(damage), "", "loss");
    },
    cap() {
      const cap = describeCap(result);
      return cap ? formatTradeOff(cap) : "showed no trade-off";
    },
    sustainedShare() {
      const { overloads = [] } = result.facts;
      const [share] = overloads.flatMap(({ throttledShare }) => throttledShare ?? []);
      return shareText(requireValue(share, 0));
    },
    setting: (name) => requireValue(findSettingValue(result.settings ?? [], name), ""),
    finding(name, ifHeld) {
      const violation = listViolations(result).find(({ check }) => check.name === name);
      if (!result.properties.some((each) => each.name === name)) unknownNames.add(name);
      const hasHeld = result.properties.some(
        (each) => each.name === name && each.verdict === "holds",
      );
      return requireValue(violation?.text ?? (hasHeld ? ifHeld : undefined), "", violation?.aspect);
    },
  };
  return { figures, statedTopics, unknownNames, isMissing: () => isMissing };
}

/** Returns undefined if the function used a metric that the run lacks. */
function callAnswerFunction(
  answer: (figures: Figures) => ScenarioAnswer,
  cases: readonly AnsweredCase[],
): ScenarioAnswer | undefined {
  let isMissing = false;
  const findCase = (name: string | undefined) =>
    cases[name === undefined ? 0 : findCaseIndex(cases, name)];
  const findMetric = (metric: string, name: string | undefined) => findCase(name)?.measures[metric];
  const format = (
    metric: string,
    name: string | undefined,
    text: (figures: CaseFigures) => string,
  ) => {
    const result = findCase(name);
    isMissing ||= findMetric(metric, name) === undefined;
    return result === undefined ? "" : withPlainSpaces(text(createCaseFigures(result).figures));
  };
  const figures: Figures = {
    figure: (metric, name) =>
      format(metric, name, ({ figure }) =>
        isZeroAmount(findMetric(metric, name)) ? "none" : figure(metric),
      ),
    counted: (metric, noun, name) => format(metric, name, ({ counted }) => counted(metric, noun)),
    value: (metric, name) => findMetric(metric, name)?.value,
  };
  runRenderers.set(figures.figure, (called) => {
    const built = buildAnswer({ answer: called }, cases);
    isMissing ||= built === undefined;
    return built ?? ["", ""];
  });
  const sentences = answer(figures);
  return isMissing ? undefined : sentences;
}

const findCaseIndex = (cases: readonly AnsweredCase[], name: string): number =>
  cases.findIndex((each) => isNamed(each, name));

export const isNamed = (
  { name, system }: Pick<CaseResult, "name" | "system">,
  requestedName: string,
): boolean => name === requestedName || name === `${system}, ${requestedName}`;

const printedUnits = /^(µs|ms|s|µ?\$)$/;

const isShare = ({ unit }: Measure): boolean => unit.startsWith("share");

const isZeroAmount = (measure: Measure | undefined): boolean =>
  measure?.value === 0 && (measure.unit === "count" || isShare(measure));

function formatAnswerMetric(measure: Measure): string {
  const { value, unit } = measure;
  if (unit === "count") return countText(value);
  if (printedUnits.test(unit)) return measureText(measure);
  return isShare(measure) ? shareText(value) : trimZeros(plainText(value));
}
