/**
 * Chooses what a run says about its scenario's question: the subject (the clauses that open the
 * outcome line), the answer and its cause. A case has a `column` if it is one of the systems that a
 * scenario file lists.
 */

import { describeNoFailure } from "../../../../properties/outcome/expectations.ts";
import {
  describeLoss,
  describeMissedFaults,
  describeOutages,
  describePhases,
  describeRepeats,
  describeSurvivors,
  describeUnsent,
  groupByReason,
} from "../../../../properties/outcome/fact-text.ts";
import { capitalize } from "../../../../properties/outcome/findings.ts";
import { qualifyCheck } from "../../../../properties/outcome/standing-text.ts";
import { describeUncheckedInRun } from "../../../../properties/outcome/unchecked-expectations.ts";
import { listUnserved } from "../../../../properties/outcome/unserved-text.ts";
import {
  expectsFailure,
  getCaseLabel,
  getCheckLabel,
  selectLeadCases,
} from "../../../../properties/results/lead.ts";
import type {
  CaseResult,
  PropertyResult,
  RunResult,
} from "../../../../properties/results/run-result.ts";
import { groupBy } from "../../../../sim/parts/collections/group-by.ts";
import { hasName } from "../../../../sim/parts/settings/setting.ts";
import { countOf, shareText } from "../../../../sim/parts/text/number-text.ts";
import { isOwn } from "../../overrides/own-expectations.ts";
import type { Scenario } from "../../scenario.ts";
import {
  buildAnswer,
  hasParts,
  renderParts,
  type ScenarioAnswer,
  withPlainSpaces,
} from "./answer.ts";

type RunCases = Pick<RunResult, "verdict" | "lead" | "cases">;

/** @param isListed the run has one of the setups that the answer describes */
export function answerRun(
  scenario: Scenario,
  run: RunCases,
  isListed: boolean,
): Pick<RunResult, "sentence" | "cause" | "subject" | "explanation" | "checkSummary"> {
  const answer = isListed && run.verdict === "holds" ? buildAnswer(scenario, run.cases) : undefined;
  const [sentence, cause] = answer ?? [summarizeCases(scenario, run), explainFailover(run)];
  const subject =
    isListed && run.cases.every(hasValidMetrics) ? buildSubject(scenario, run) : undefined;
  const explanation = answer ? joinAnswer(scenario, answer) : describeOwnCase(scenario, run);
  const unchecked = describeUncheckedInRun(run.cases);
  return {
    sentence: answer ? sentence : sentence + unchecked,
    ...(cause && { cause }),
    ...(subject && { subject }),
    ...(explanation && { explanation }),
    ...(run.verdict === "holds" && { checkSummary: describeChecks(scenario, run) + unchecked }),
  };
}

/** Without `result` parts, the first sentence only repeats the outcome. */
const joinAnswer = ({ answer }: Scenario, [sentence, cause]: ScenarioAnswer): string =>
  hasParts(answer) && answer.result.length === 0 ? cause : `${sentence} ${cause}`.trim();

/** The summary of a user's module can include text that its system defines. */
const describeOwnCase = ({ isDemonstration, cases }: Scenario, run: RunCases): string | false =>
  run.verdict === "holds" &&
  !isDemonstration &&
  cases.length === 1 &&
  !cases[0]!.column &&
  run.cases[0]!.sentence;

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

function explainFailover(run: RunCases): string | undefined {
  const main = run.cases[selectLeadCases(run)[0] ?? 0];
  const outage = main && run.verdict === "holds" ? main.facts.outage : undefined;
  const phases = outage && describePhases(outage);
  if (phases === undefined) return undefined;
  const scope = run.cases.length === 1 ? "" : ` in the case "${getCaseLabel(run, main!)}"`;
  const subject = outage?.series ? "The longest outage" : "The outage";
  return withPlainSpaces(`${subject}${scope} consisted of ${phases}.`);
}

/**
 * A single case uses its own sentence. The systems of a scenario file are each described. Other
 * cases are counted if all passed, and otherwise those that decide the verdict are listed.
 */
function summarizeCases(scenario: Scenario, run: RunCases): string {
  const { verdict, cases } = run;
  if (verdict !== "holds") {
    return cases
      .filter((each) => each.verdict === verdict)
      .map((each) =>
        cases.length === 1 ? each.sentence : `${getCaseLabel(run, each)}: ${each.sentence}`,
      )
      .join(" ");
  }
  const [missed] = cases.flatMap((each) => describeMissedFaults(each.facts) ?? []);
  const opening = missed === undefined ? "" : `${capitalize(missed)}. `;
  if (scenario.cases.every(({ column }) => column !== undefined)) {
    const sentences = cases.map((each, index) =>
      describeSystem(each.label ?? scenario.cases[index]!.column!.name, each),
    );
    return withPlainSpaces(opening + sentences.join(" "));
  }
  const summary = cases.length === 1 ? cases[0]!.sentence : formatCaseCounts(cases);
  return (
    opening + summary + (scenario.isDemonstration ? "" : describeDroppedExpectations(scenario))
  );
}

/** Describes what a change has removed, apart from the user's expectations, which get a reason. */
function describeDroppedExpectations(scenario: Scenario): string {
  const { isDemonstration, generate, cases, skippedControlRuns = 0 } = scenario;
  const names = cases
    .flatMap(({ modified }) => modified?.dropped ?? [])
    .flatMap((each) => (each.cause === "modified-scenario" && !each.isOwn ? [each.name] : []));
  const skipped = [
    ...(names.length > 0 ? [countOf(names.length, "expectation")] : []),
    ...(skippedControlRuns > 0 ? [countOf(skippedControlRuns, "control run")] : []),
  ];
  if (isDemonstration && generate === undefined && skipped.length > 0)
    return ` The run skipped ${skipped.join(" and ")} of the default setup.`;
  if (generate !== undefined || names.length === 0) return "";
  return ` Left out of this modified run: ${[...new Set(names)].join("; ")}.`;
}

function describeChecks(scenario: Scenario, run: RunCases): string {
  const { cases } = run;
  const fileChecks = scenario.cases.flatMap(({ column, expect }, index) =>
    cases[index]!.properties.filter(
      ({ name }) =>
        name !== "serves-requests" &&
        expect.some((each) => each.property.name === name && (column || (each.key && isOwn(each)))),
    ),
  );
  const labels = new Set(
    fileChecks.map(
      (check) => `${check.expected === "broken" ? "violated: " : ""}${getCheckLabel(check)}`,
    ),
  );
  const checks = cases.some(expectsFailure)
    ? "Checks failed only as predicted"
    : describeNoFailure(cases);
  const expectations = `, and the run met the file's ${countOf(labels.size, "expectation")}: ${[...labels].join("; ")}`;
  return withPlainSpaces(
    `${checks}${labels.size > 0 ? expectations : ""}.${qualifyPasses(fileChecks, run)}${describeDroppedExpectations(scenario)}`,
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

function listWriteFindings(result: CaseResult): readonly (string | false | undefined)[] {
  const { facts } = result;
  const { writes } = facts;
  const hasWrites = writes.acknowledged > 0;
  return [
    ...writes.losses.map(describeLoss),
    hasWrites && writes.losses.length === 0 && describeSurvivors(facts),
    !hasWrites && (result.evidence?.writesAttempted ?? 0) > 0 && "no write acknowledged",
    describeRepeats(writes),
    describeOutages(facts),
  ];
}

/** For example, "mongodb:w:1 served 91 % of requests: 120 writes lost, writes unavailable for 11.5 s." */
function describeSystem(heading: string, result: CaseResult): string {
  const { requests } = result.facts;
  const share = requests === undefined ? 0 : requests.served / requests.total;
  const [unserved] = share < 0.5 ? listUnserved(requests) : [];
  const amount = unserved && (unserved.share > 0.5 ? "most" : shareText(unserved.share));
  const hasError = unserved?.kind !== "waiting" && unserved?.kind !== "abandoned";
  const mainFailure =
    unserved &&
    `${amount} ${unserved.phrase}${hasError ? ` (${groupByReason(unserved.members)[0]!.name})` : ""}`;
  const findings = [
    mainFailure,
    requests && describeUnsent(requests),
    ...listWriteFindings(result),
  ].filter(Boolean);
  const served = `${heading} served ${share === 0 ? "no" : `${shareText(share)} of`} ${requests?.notSent ? "sent " : ""}requests`;
  return findings.length === 0 ? `${served}.` : `${served}: ${findings.join(", ")}.`;
}

/** Example: "5 cases hold, and 1 fails as expected." */
function formatCaseCounts(results: readonly CaseResult[]): string {
  const failingCount = results.filter(({ properties }) =>
    properties.some(({ expected, verdict }) => expected === "broken" && verdict === "broken"),
  ).length;
  const holdingCount = results.length - failingCount;
  if (failingCount === 0) return `All ${holdingCount} cases hold.`;
  if (holdingCount === 0) return `All ${failingCount} cases fail as expected.`;
  const hold = holdingCount === 1 ? "1 case holds" : `${holdingCount} cases hold`;
  return `${hold}, and ${failingCount} ${failingCount === 1 ? "fails" : "fail"} as expected.`;
}
