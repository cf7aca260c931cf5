/**
 * A run's lead is the opening of its report: a picture, the main case, a case to contrast it with,
 * and key metrics. This file chooses the lead, and validates the names in a scenario's `lead` and
 * `answer`. A case has a `column` if it is one of the systems that a scenario file lists.
 */

import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import { isControlRun } from "../../../../properties/facts/violated-checks.ts";
import { isColumnName } from "../../../../properties/outcome/case-cells.ts";
import { describeCaseOutcome, tonesBySeverity } from "../../../../properties/outcome/outcome.ts";
import { type Lead, leadPictures } from "../../../../properties/results/lead.ts";
import type { CaseResult, RunResult } from "../../../../properties/results/run-result.ts";
import { validateOptions } from "../../../../sim/parts/settings/options.ts";
import { findNearestName, suggestNearest } from "../../../../sim/parts/text/nearest.ts";
import { addLevelToName } from "../../level-label.ts";
import type { Scenario } from "../../scenario.ts";
import type { PreparedCase } from "../prepare/prepare.ts";
import { type Answer, type AnswerPart, hasParts, isNamed, renderParts } from "./answer.ts";

/** Replaces case names with indexes. If the run lacks one of the cases, the default cases are used. */
export function resolveLead(
  { cases: names, ...rest }: Lead<string>,
  cases: readonly Pick<CaseResult, "name" | "system">[],
): Lead {
  // An index of -1 means that the run lacks the case.
  const [main, contrast] = (names ?? []).flatMap((name) =>
    name === undefined ? [] : cases.findIndex((each) => isNamed(each, name)),
  );
  if (main === undefined || main < 0 || contrast === -1) return rest;
  return { ...rest, cases: contrast === undefined ? [main] : [main, contrast] };
}

/** Labels a case that is named after its system, with any level at which its clients ran. */
function labelSystem({ file, generate }: Scenario, { chosen, name, assembled }: PreparedCase) {
  const { column, system } = chosen;
  if (file?.hasCases) return column?.name;
  // A generator draws other levels for each seed, so none of them describes a study's row.
  if (!column && (chosen.name !== undefined || generate)) return undefined;
  const workloads = assembled.clientGroups.map(({ workload }) => workload);
  // A scenario file's system is labeled as the file spells it, such as "postgres:local".
  const label = addLevelToName(column?.name ?? name, system, workloads);
  return column || label !== name ? label : undefined;
}

export const listCaseLabels = (scenario: Scenario, prepared: readonly PreparedCase[]) =>
  prepared.flatMap((each): [name: string, label: string][] => {
    const label = labelSystem(scenario, each);
    return label === undefined ? [] : [[each.name, label]];
  });

/** A user's own system may label its metrics. The result carries those labels in its lead. */
function addSystemLabels(
  lead: Lead | undefined,
  scenario: Scenario,
  prepared: readonly PreparedCase[],
  cases: readonly CaseResult[],
): Lead | undefined {
  const labels = scenario.cases
    .flatMap(({ system }) => Object.entries(getSystemChecks(system).headline?.names ?? {}))
    .filter(([name]) => cases.some((each) => Object.hasOwn(each.measures, name)));
  labels.push(...listCaseLabels(scenario, prepared));
  if (labels.length === 0) return lead;
  return { ...lead, labels: { ...Object.fromEntries(labels), ...lead?.labels } };
}

/**
 * Returns the lead of a run. Unless the scenario names its main case, a case that lost data or
 * violated a guarantee becomes the main case. In a scenario file, the system with the worst outcome
 * does.
 */
export function chooseLead(
  scenario: Scenario,
  prepared: readonly PreparedCase[],
  cases: readonly CaseResult[],
): Lead | undefined {
  const given = scenario.lead && resolveLead(scenario.lead, cases);
  const lead = addSystemLabels(given, scenario, prepared, cases);
  if (scenario.lead?.cases !== undefined || cases.length < 2) return lead;
  const isScenarioFile = scenario.cases.every(({ column }) => column !== undefined);
  const ranks = cases.map((each) => {
    const { tone } = describeCaseOutcome(each);
    if (isScenarioFile) return [tonesBySeverity.indexOf(tone), ...measureHarm(each)];
    return [tone === "bad" && !isControlRun({ cases }, each) ? 1 : 0];
  });
  // Ranks are compared element by element.
  const isWorse = (one: readonly number[], other: readonly number[]): boolean =>
    (one.map((value, index) => value - other[index]!).find((difference) => difference !== 0) ?? 0) >
    0;
  const worst = ranks.reduce((max, rank, index) => (isWorse(rank, ranks[max]!) ? index : max), 0);
  return worst === 0 ? lead : { ...lead, cases: [worst, 0] };
}

/** Ranks equally severe cases by lost writes, affected requests, outage, then overload. */
function measureHarm(result: CaseResult): readonly number[] {
  const { writes, outage, requests, failsCapacity, overloads, incidents = [] } = result.facts;
  const delayed = incidents
    .filter(({ kind }) => kind === "outage")
    .reduce((sum, { count, unserved = 0 }) => sum + count - unserved, 0);
  return [
    writes.losses.reduce((sum, { count }) => sum + count, writes.appliedTwice ?? 0),
    requests === undefined ? 0 : 1 - (requests.served - delayed) / requests.total,
    outage === undefined ? 0 : outage.until - outage.from,
    failsCapacity || overloads ? 1 : 0,
  ];
}

/**
 * Returns a sentence for each metric or label in the lead or the answer that names nothing in the run. They
 * cannot be checked earlier, because a run's metrics depend on what happens in it.
 */
export function listUnknownLeadNames(
  { lead, cases, descriptionHash }: RunResult,
  answer?: Scenario["answer"],
): readonly string[] {
  const metrics = cases.flatMap((each) => [
    ...Object.keys(each.measures),
    ...each.properties.map(({ name }) => name),
  ]);
  const labels = Object.keys(lead?.labels ?? {}).filter(
    (name) => !cases.some((each) => isNamed(each, name)),
  );
  const names = [...(lead?.metrics ?? []), ...labels].flatMap((name) => String(name).split("|"));
  const parts = hasParts(answer) ? [answer.outcome ?? [], answer.result, answer.cause ?? []] : [];
  const answerNames = renderParts(parts.flat(), cases).unknownNames;
  return [...new Set([...names, ...answerNames])]
    .filter((name) => !isColumnName(name) && !metrics.includes(name))
    .map((name) => {
      // Some metrics exist only for each Region, tenant or phase.
      const nearest =
        metrics.find((each) => each.endsWith(`.${name}`)) ?? findNearestName(name, metrics);
      const hint =
        nearest === undefined ? "--verbose lists the metrics" : `did you mean ${nearest}?`;
      const fileKey = labels.includes(name) ? "labels" : "metrics";
      const key = descriptionHash === undefined ? "lead" : fileKey;
      return `"${name}" in ${names.includes(name) ? key : "answer"} is not a metric, check or case of this run: ${hint}`;
    });
}

/**
 * Checks a scenario's `lead` as its author wrote it, before `--case` or `--system` removes cases.
 *
 * @throws RangeError with the nearest name if a key, the picture or a case does not exist
 */
export function validateLead({ lead, cases }: Pick<Scenario, "lead" | "cases">): void {
  if (lead === undefined) return;
  if (typeof lead !== "object" || lead === null || Array.isArray(lead))
    throw new RangeError('invalid lead: expected an object such as { picture: "availability" }');
  for (const key of Object.keys(lead))
    requireName("lead", "key", key, ["picture", "cases", "metrics", "labels"]);
  if (lead.picture !== undefined) requireName("lead", "picture", lead.picture, leadPictures);
  if (lead.metrics !== undefined && !Array.isArray(lead.metrics))
    throw new RangeError("invalid lead.metrics: expected a list of metric names");
  if (lead.cases === undefined) return;
  if (!Array.isArray(lead.cases) || ![1, 2].includes(lead.cases.length))
    throw new RangeError("invalid lead.cases: expected a list of one or two case names");
  for (const name of lead.cases) requireName("lead", "case", name, listCaseNames(cases));
}

const spreadHint = " (a spread with other cases needs lead: undefined and answer: undefined)";

function requireName(field: string, noun: string, name: unknown, valid: readonly string[]): void {
  if (valid.includes(name as string)) return;
  throw new RangeError(
    `unknown ${noun} "${name}" in ${field}: ${suggestNearest(String(name), valid)}${noun === "case" ? spreadHint : ""}`,
  );
}

const listCaseNames = (cases: Scenario["cases"]): readonly string[] =>
  cases.flatMap(({ name, system }) =>
    name === undefined ? [system.name] : [name, `${system.name}, ${name}`],
  );

/**
 * A part of an answer is dropped if its case did not run, so a misspelled name must be found here.
 *
 * @throws RangeError with the nearest name if a case does not exist
 */
export function validateAnswer({ answer, cases }: Pick<Scenario, "answer" | "cases">): void {
  if (!hasParts(answer)) return;
  const given: Answer = typeof answer === "function" ? { ...(answer as Answer) } : answer;
  validateOptions("answer", given, { outcome: true, result: true, cause: true, notes: true });
  const valid = listCaseNames(cases);
  // `result` is required, so it is checked even if it is missing.
  const fields = { result: undefined, ...(answer as object) };
  for (const [key, parts] of Object.entries<unknown>(fields)) {
    if (!Array.isArray(parts) || parts.some((part) => !Array.isArray(part?.cases)))
      throw new RangeError(`invalid answer.${key}: expected a list of about(…) parts`);
    for (const name of (parts as readonly AnswerPart[]).flatMap((part) => part.cases))
      requireName("answer", "case", name, valid);
  }
}
