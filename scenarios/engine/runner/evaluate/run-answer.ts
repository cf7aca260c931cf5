/**
 * Chooses what a run says about its scenario's question: the subject (the clauses that open the
 * outcome line), the answer, and the text of the verdict.
 */

import { countChecks } from "../../../../properties/outcome/check-counts.ts";
import { explainVerdict } from "../../../../properties/outcome/expectations.ts";
import { opensWithCapacity } from "../../../../properties/outcome/outcome.ts";
import { qualifyCheck } from "../../../../properties/outcome/standing-text.ts";
import { describeUncheckedInRun } from "../../../../properties/outcome/unchecked-expectations.ts";
import {
  getCaseLabel,
  getCheckLabel,
  selectLeadCases,
} from "../../../../properties/results/lead.ts";
import { getVerdictWithoutLimits } from "../../../../properties/results/limit-results.ts";
import type {
  CaseResult,
  PropertyResult,
  RunResult,
} from "../../../../properties/results/run-result.ts";
import { isImplicit } from "../../../../properties/results/verdict.ts";
import { joinWithAnd } from "../../../../sim/faults/fault-formatting.ts";
import { deferFields } from "../../../../sim/parts/collections/deferred.ts";
import { groupBy } from "../../../../sim/parts/collections/group-by.ts";
import { hasName } from "../../../../sim/parts/settings/setting.ts";
import { countOf } from "../../../../sim/parts/text/number-text.ts";
import { isOwn } from "../../overrides/own-expectations.ts";
import { classifySetup } from "../../overrides/setup-rule.ts";
import type { Scenario } from "../../scenario.ts";
import type { PrepareOptions } from "../prepare/prepare.ts";
import { addCaseNotes, buildAnswer, hasParts, renderParts, withPlainSpaces } from "./answer.ts";
import { explainFailure, summarizeCase } from "./result-summary.ts";

type RunCases = Pick<RunResult, "verdict" | "lead" | "cases">;

export function answerRun(
  scenario: Scenario,
  run: RunResult,
  { changes, workload }: PrepareOptions,
): RunResult {
  const { cases, verdict } = run;
  // A copy of a case would lose the properties that are not enumerable.
  for (const each of cases) Object.assign(each, { sentence: summarizeCase(each) });
  const isListed = workload === undefined && classifySetup(scenario, changes) !== "other";
  if (isListed) addCaseNotes(scenario.answer, cases);
  const observed = { ...run, verdict: getVerdictWithoutLimits(run) };
  const written =
    isListed && observed.verdict === "holds" ? buildAnswer(scenario, cases) : undefined;
  const [answer, cause] = opensWithCapacity(run) ? [run.capacity!.sentence] : (written ?? []);
  const subject = isListed && cases.every(hasValidMetrics) && buildSubject(scenario, observed);
  const unchecked = describeUncheckedInRun(cases);
  const answered = {
    ...run,
    ...(cause && { cause }),
    ...(subject && { subject }),
    ...(answer && { explanation: cause ? `${answer} ${cause}` : answer }),
  };
  if (verdict !== "holds") return { ...answered, sentence: explainFailures(run) + unchecked };
  const passed = { ...answered, checkSummary: describeChecks(scenario, run) + unchecked };
  return { ...passed, sentence: answer ?? explainVerdict(passed) };
}

/** Returns a copy of the run that gets its lead, setup and sentences when one of them is first read. */
export function deferAnswer(run: RunResult, describe: () => RunResult): RunResult {
  const keys = [
    "lead",
    "setup",
    "subject",
    "explanation",
    "cause",
    "sentence",
    "checkSummary",
  ] as const;
  const deferred = deferFields({ ...run }, keys, describe);
  // `answerRun` writes these in place.
  for (const each of run.cases)
    deferFields(each, ["sentence", "note"], () => {
      void deferred.sentence;
      return {};
    });
  return deferred;
}

/** Describes the cases, or else the limits on their tables, that decide the verdict. */
function explainFailures(run: RunResult): string {
  const { verdict, cases, limits = [] } = run;
  const isDueToCases = cases.some((each) => each.verdict === verdict);
  const failures = cases.flatMap((each) => {
    const own = limits.filter((it) => it.caseName === each.name).map((it) => [it]);
    const texts = (isDueToCases ? [each.properties] : own).flatMap(
      (properties) => explainFailure({ verdict, properties }) ?? [],
    );
    return texts.map((text) => ({ text, label: getCaseLabel(run, each) }));
  });
  return Array.from(
    groupBy(failures, ({ text }) => text),
    ([text, same]) =>
      cases.length > 1 ? `${same.map(({ label }) => label).join(", ")}: ${text}` : text,
  ).join(" ");
}

const lacksExpectedFailure = ({ properties }: CaseResult): boolean =>
  properties.some(({ verdict, expected }) => expected === "broken" && verdict === "holds");

/** The metrics stay valid if one misses its predicted range or an expected failure is absent. */
const hasValidMetrics = ({ properties }: CaseResult): boolean =>
  properties.every(
    ({ kind, verdict, expected }) =>
      verdict === expected || verdict === "holds" || (kind === "figure" && verdict === "broken"),
  );

/** Lists the changed settings that the scenario itself also sets. */
export const listOverriddenSettings = (
  { cases, client }: Pick<Scenario, "cases" | "client">,
  changed: readonly string[],
): readonly string[] =>
  changed.filter(
    (name) =>
      name === "bug" ||
      cases.some(
        (each) =>
          each.system.settings.some((setting) => !setting.isDefault && hasName(setting, name)) ||
          Object.keys({ ...client, ...each.client }).some((key) => name === `client.${key}`),
      ),
  );

function buildSubject({ answer }: Scenario, run: RunCases): RunResult["subject"] {
  if (!hasParts(answer)) return undefined;
  const passed = run.cases.filter((each) => !lacksExpectedFailure(each));
  const { texts, topics, mentioned } = renderParts(answer.outcome ?? [], passed);
  const main = passed.indexOf(run.cases[selectLeadCases(run)[0] ?? 0]!);
  if (texts.length === 0) return undefined;
  const cases = [...mentioned].map((index) => run.cases.indexOf(passed[index]!));
  return { clauses: texts, covers: [...(topics[main] ?? [])], cases };
}

function describeChecks(scenario: Scenario, run: RunResult): string {
  const { cases, limits = [] } = run;
  const fileChecks = scenario.cases.flatMap(({ column, expect }, index) =>
    cases[index]!.properties.filter(
      ({ name }) =>
        !isImplicit({ name }) &&
        expect.some((each) => each.property.name === name && (column || (each.key && isOwn(each)))),
    ),
  );
  const labels = new Set(
    fileChecks.map(
      (check) => `${check.expected === "broken" ? "violated: " : ""}${getCheckLabel(check)}`,
    ),
  );
  const flags = new Set(limits.map(({ source }) => source));
  return withPlainSpaces(
    [
      countChecks(run),
      labels.size > 0 &&
        ` The run met the file's ${countOf(labels.size, "expectation")}: ${[...labels].join("; ")}.`,
      qualifyPasses(fileChecks, run),
      flags.size > 0 && ` The table met ${joinWithAnd([...flags])}.`,
    ]
      .filter(Boolean)
      .join(""),
  );
}

/** Names the expectations that were met without a guarantee, or only with an assumed delay. */
function qualifyPasses(checks: readonly PropertyResult[], run: RunCases): string {
  const passes = run.cases.flatMap((each) =>
    each.properties.flatMap((check) => {
      const text = checks.includes(check) && check.verdict === "holds" && qualifyCheck(check, each);
      return text
        ? { text, check: `"${getCheckLabel(check)}"`, name: getCaseLabel(run, each) }
        : [];
    }),
  );
  const sentences = [...groupBy(passes, ({ text }) => text)].map(([text, group]) => {
    const list = (field: "check" | "name") => [...new Set(group.map((each) => each[field]))];
    const scope = list("name").length < run.cases.length ? ` in ${list("name").join(", ")}` : "";
    return ` ${list("check").join(", ")}${scope}: ${text}.`;
  });
  return sentences.join("");
}
