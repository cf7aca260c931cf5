import { survivalCheck } from "../../properties/facts/losses.ts";
import {
  hasFailedUnexpectedly,
  hasInjectedBug,
  isLimit,
  listFailuresToExplain,
} from "../../properties/facts/violated-checks.ts";
import { listCaseAnswers } from "../../properties/outcome/case-answers.ts";
import { describeVerdict, explainVerdict } from "../../properties/outcome/expectations.ts";
import {
  describeOutcome,
  formatDetail,
  formatFindings,
  opensWithCapacity,
} from "../../properties/outcome/outcome.ts";
import { describeLesson, describeOmittedOutcome } from "../../properties/outcome/run-summary.ts";
import { describeUncheckedInRun } from "../../properties/outcome/unchecked-expectations.ts";
import { listAuthoredNotes } from "../../properties/results/authored-notes.ts";
import { getAnswerWord, getExplanation } from "../../properties/results/capacity-result.ts";
import { selectLeadCases } from "../../properties/results/lead.ts";
import type { RecordedInputs } from "../../properties/results/run-inputs.ts";
import type { CaseResult, RunResult } from "../../properties/results/run-result.ts";
import { countText, instantText, lengthText } from "../../sim/parts/text/number-text.ts";
import { formatReportCommand } from "../layout/inputs-panel.ts";
import type { PageAnswer } from "../layout/page-header.ts";
import { type ResultSummary, renderSummary } from "../layout/result-summary.ts";
import type { LeadSection } from "../lead/lead-section.ts";
import { toNote } from "../summary/layout.ts";
import { createRunLayout } from "../summary/run-layout.ts";
import { type Markup, type MarkupPart, markup } from "../text/escape.ts";
import { timeId } from "../text/links.ts";
import type { CaseView } from "../viewer/case-view.ts";
import { renderAnnouncements } from "./announcements.ts";

/** Renders the scenario's question, the answer, and the tables and notes of the terminal. */
export function renderRunSummary(
  result: RunResult,
  cases: readonly CaseView[],
  inputs?: RecordedInputs,
): Markup {
  const violationLink = renderViolationLink(cases, cases[selectLeadCases(result)[0] ?? 0]);
  const whyLink =
    listFailuresToExplain(result.cases).length > 0 &&
    markup`<a class="small" href="#why">Why it failed</a>`;
  const header = {
    command: "run",
    subject: `${result.scenario}, seed ${result.seed}`,
    question: result.question || result.scenario,
    link: whyLink
      ? markup`<span>${whyLink}${violationLink && [" · ", violationLink]}</span>`
      : violationLink,
    notice: renderAnnouncements(result),
  };
  return renderSummary(header, summarizeRun(result, inputs));
}

export function summarizeRun(result: RunResult, inputs?: RecordedInputs): ResultSummary {
  const showsPrice =
    result.figures?.includes("onDemandCostPerMillion") === true ||
    (!result.capacity && result.changes?.some(({ name }) => name === "custom workload") === true);
  const tables = [inputs?.tableLines ?? []];
  const layout = createRunLayout(result, { isPage: true, showsPrice, tables });
  const answer = describeRunAnswer(result, true);
  if (!layout.caseAnswers?.length || (answer.tone !== "bad" && result.cases.length > 1))
    return { layout, answer };
  // Without a table of cases, or after harm to data, only the outcome has all findings.
  const lines = [...(layout.lines ?? []), toNote(formatFindings(describeOutcome(result)))];
  return { layout: { ...layout, lines }, answer };
}

/** @param hasTables the checks that failed follow the answer */
export function describeRunAnswer(result: RunResult, hasTables = false): PageAnswer {
  const { verdict } = result;
  const outcome = describeOutcome(result);
  const { label, tone, cause: problemCause, detail, caseLabel } = outcome;
  const [lesson, ...reasons] = describeLesson(result) ?? [];
  const unchecked = describeUncheckedInRun(result.cases);
  // The tables and notes count the checks and list the expectations.
  const isCounted = hasTables && result.checkSummary !== undefined;
  const explainPass = () =>
    explainVerdict(isCounted ? { ...result, checkSummary: unchecked } : result).trim();
  if (lesson)
    return {
      tone,
      label: lesson,
      details: [describeOmittedOutcome(result), ...reasons, explainPass()],
    };
  const capacity = opensWithCapacity(result) ? result.capacity : undefined;
  const suffix = [
    problemCause !== undefined && markup` <span class="soft">(${problemCause})</span>`,
    detail !== undefined && `; ${formatDetail(outcome)}`,
    caseLabel !== undefined && markup` <span class="soft">(case: ${caseLabel})</span>`,
  ];
  const checks = {
    holds: () => (capacity ? unchecked : explainPass()),
    // The tables say which checks failed, but not which ones were skipped.
    broken: () => (hasTables ? unchecked : `${describeVerdict(result)}: ${result.sentence}`),
    unknown: () => `${describeVerdict(result)}: ${result.sentence}`,
  }
    [verdict]()
    .trim();
  const details = [
    ...(hasTables ? [] : listAuthoredNotes(result)),
    checks,
    !capacity && !hasTables && result.capacity && getExplanation(result.capacity),
  ];
  if (capacity === undefined)
    return { tone, label, opening: result.explanation, verdict, suffix, details };
  // The rows of harmed cases replace the label.
  const opening = hasTables && listCaseAnswers(result).length > 0 ? capacity.sentence : undefined;
  return {
    tone,
    label: `${getAnswerWord(capacity)}. ${label.split("; ")[0]}`,
    opening,
    verdict,
    details: [!opening && getExplanation(capacity), ...details],
  };
}

type Example = LeadSection["example"];

/** Renders the command that reproduces the run and, after a failure, commands to debug it. */
export const renderReplay = (
  result: RunResult,
  inputs?: RecordedInputs,
  example?: Example,
): Markup =>
  markup`<div class="reproduce"><p class="replay"><code id="replay">${result.replay}</code><button type="button" data-copy="replay" hidden>Copy</button><span class="small soft">reproduces this run exactly</span></p>
${inputs?.runFile !== undefined && markup`<p class="small soft">If you received this page, use <code>${formatReportCommand("replay", inputs)}</code> (see <a href="#inputs">Inputs</a>).</p>`}${result.verdict === "broken" && renderNextSteps(result, inputs, example)}</div>
`;

/**
 * Suggests commands for debugging a failure: `shrink` to minimize the run and `trace` to follow one
 * request.
 */
function renderNextSteps(
  result: RunResult,
  inputs?: RecordedInputs,
  example?: Example,
): Markup | undefined {
  const { replay } = result;
  // Suggest nothing for a run with `--workload` or `--check`. Neither command accepts a recorded
  // log. `trace` accepts only settings, so it is suggested only if the run has no other flags.
  if (/ --(workload|check)\b/.test(replay) || !replay.includes(" run ")) return undefined;
  const format = (command: string) =>
    inputs?.runFile
      ? formatReportCommand(command, inputs)
      : replay.replace(" run ", ` ${command} `);
  const hasOtherFlags = !inputs?.runFile && / --(?!seed|set)/.test(replay);
  const traceFlags = hasOtherFlags ? undefined : example && formatTraceFlags(result, example);
  const shrink =
    result.cases.some(canShrink) &&
    !inputs?.isShrunk &&
    renderStep(format("shrink"), "finds the minimal set of requests and faults that still fails");
  const trace =
    traceFlags !== undefined &&
    renderStep(
      `${format("trace")}${traceFlags}`,
      "shows every event that one of the failing requests caused",
    );
  return markup`<ul class="steps">${shrink}${trace}</ul>
`;
}

const renderStep = (command: string, description: string): Markup =>
  markup`<li><code>${command}</code> <span class="small soft">${description}</span></li>`;

/** `shrink` needs a cause that it can remove to shrink a limit, and cannot compare cases. */
function canShrink(result: CaseResult): boolean {
  const { properties, faults, facts } = result;
  const hasCause = faults.length > 0 || facts.membership !== undefined || hasInjectedBug(result);
  return properties.some(
    (check) =>
      hasFailedUnexpectedly(check) && (!isLimit(check) || (hasCause && !check.compared?.ratioOf)),
  );
}

function formatTraceFlags(result: RunResult, { caseIndex, request }: NonNullable<Example>): string {
  const { name } = result.cases[caseIndex]!;
  const caseFlag = caseIndex === 0 ? "" : ` --case '${name.replaceAll("'", "'\\''")}'`;
  return `${caseFlag} --request r${request}`;
}

const eventFiles = ["history.jsonl", "history.txt", "trace.jsonl"];

function renderFileList(isReportOnly: boolean, needsCode = false): Markup {
  const files = [...(isReportOnly ? [] : eventFiles), "results.json", "config.json"];
  const nextStep = isReportOnly
    ? markup`<code>npx quorate replay FOLDER${needsCode && " --scenario FILE"} --write-files</code> adds the history and the trace.`
    : markup`<code>npx quorate export</code> converts them for Elle, Porcupine, Jepsen and ShiViz.`;
  return markup`<p class="small soft source">Files in the same folder as this page: ${files.map((name, index) => markup`${index > 0 && ", "}<a href="${name}">${name}</a>`)}. ${nextStep}</p>`;
}

/** Updates the page of a `--report-only` run after the history and the trace were added. */
export const linkEventFiles = (page: string): string =>
  [false, true].reduce(
    (text, needsCode) =>
      text.replace(renderFileList(true, needsCode).markup, () => renderFileList(false).markup),
    page,
  );

/** Renders the details that identify this run. A report on the site has no files next to it. */
export function renderRunFacts(
  result: RunResult,
  isReportOnly: boolean,
  hasFiles: boolean,
  { needed = [] }: RecordedInputs = {},
): Markup {
  const needsCode = needed.some(({ flag }) => flag === "--scenario");
  const rows: readonly (readonly [string, MarkupPart])[] = [
    ["seed", String(result.seed)],
    ["configuration", result.configHash],
    ["fingerprint", result.fingerprint],
    ["events", countText(result.events)],
    ["simulated time", lengthText(result.virtualTime)],
    ["version", `${result.tool} ${result.version}`],
  ];
  return markup`<section id="run"><h2>This run</h2>
<dl class="facts">${rows.map(([name, value]) => markup`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
${hasFiles && renderFileList(isReportOnly, needsCode)}
${result.source !== "" && markup`<p class="small soft source">Source: ${result.source}.</p>`}</section>
`;
}

/** Links to the first unexpected violation, or else to the main case's first expected one. */
function renderViolationLink(
  cases: readonly CaseView[],
  mainCase: CaseView | undefined,
): Markup | undefined {
  const all = cases.flatMap(({ number, violations }) =>
    violations.filter((each) => !each.isOutageControl).map((violation) => ({ number, violation })),
  );
  all.sort((one, other) => one.violation.at - other.violation.at);
  const first =
    all.find(({ violation }) => !violation.isExpected) ??
    all.find(({ number }) => number === mainCase?.number);
  if (first === undefined) return undefined;
  const { number, violation } = first;
  const noun = violation.name === survivalCheck ? "lost write" : "violation";
  const text = violation.isExpected
    ? "Jump to the expected violation"
    : `Jump to the first ${noun}`;
  return markup`<a class="small" href="#${timeId(number, violation.at)}">${text}, at ${instantText(violation.at)}</a>`;
}
