/** Formats the new failures, the failure groups and the verdict of a sweep for the terminal. */

import { describeCaveats, describeSearchEvidence } from "../../../properties/outcome/evidence.ts";
import { quoteCheckLabel } from "../../../properties/results/lead.ts";
import type { Study } from "../../../properties/results/study-result.ts";
import { type LabeledLine, verdictSymbols } from "../../../reports/summary/layout.ts";
import { countOf, countText, instantText } from "../../../sim/parts/text/number-text.ts";
import { describeFailureRate, formatFailureRate } from "../../terminal/failure-rate.ts";
import { renderLayout, type TextLayout } from "../../terminal/layout.ts";
import { printable } from "../../terminal/printable.ts";
import { renderStudyOutcome } from "../../terminal/study-text.ts";
import { type Paint, renderFields, renderVerdict, table } from "../../terminal/terminal.ts";
import { type FailureGroup, groupId, listRunFailures } from "./failure-groups.ts";
import type { SeedLine } from "./seed-line.ts";
import type { Summary } from "./summary.ts";

const maxPrintedGroups = 20;

/**
 * Creates a function that renders the failures of a run that no earlier run had, for printing while
 * the sweep continues. It returns an empty string for any other run.
 */
export function createNewFailureRenderer(paint: Paint): (line: SeedLine, replay: string) => string {
  const seen = new Set<string>();
  return (line, replay) => {
    const { scenario, seed } = line;
    const lines = listRunFailures(line).flatMap((failure) => {
      const { kind, label, property, reason } = failure;
      const id = groupId(scenario, failure);
      // Crashes are grouped by message, which may differ on every seed, so their number is limited.
      const exceedsCrashLimit = kind === "crash" && seen.size >= maxPrintedGroups;
      if (kind === "unknown" || exceedsCrashLimit || seen.has(id)) return [];
      seen.add(id);
      const check = kind === "crash" ? "" : `${quoteCheckLabel(property, label)} fails: `;
      return `${paint.verdict.broken("found")} on seed ${seed} of ${printable(`${scenario}: ${check}${reason}`)}\n`;
    });
    if (lines.length === 0) return "";
    return `${lines.join("")}  replay: ${printable(replay)}\n\n`;
  };
}

const maxCaveats = 3;

/**
 * Joins the parts of a sweep's results. The verdict follows them.
 *
 * @param followsQuestion false if a blank line has already been printed
 */
export function renderSweepResults(
  parts: readonly TextLayout[],
  paint: Paint,
  width: number,
  followsQuestion = false,
): string {
  const tables = parts
    .flatMap(({ tables = [] }) => tables)
    .map((each) => (typeof each === "string" ? each.replace(/^\n/, "") : each));
  const lines = parts.flatMap(({ lines = [] }) => lines);
  const closing = parts.map(({ closing = "" }) => closing).join("");
  const answer = parts.find((each) => each.answer)?.answer;
  const caseAnswers = parts.flatMap((each) => each.caseAnswers ?? []);
  const text = renderLayout({ answer, caseAnswers, tables, lines, closing }, paint, width);
  const separator = followsQuestion && answer === undefined ? "\n" : "";
  return separator + (text + (closing ? "" : "\n")).replace(/^\n/, "");
}

/** Says what a passing verdict does not cover. */
export function listCheckNotes(
  { evidence, verdict }: Summary,
  seeds: readonly SeedLine[],
): readonly LabeledLine[] {
  if (evidence === undefined) return [];
  const ran = new Set(evidence.checks.map(({ name }) => name));
  const unchecked = new Set(
    evidence.skipped.map(({ name }) => name).filter((name) => !ran.has(name)),
  );
  // Counting the original scenario's predictions here would suggest that a guarantee went unchecked.
  let dropped = 0;
  for (const { name, cause } of seeds[0]?.evidence?.skipped ?? [])
    if (cause === "modified-scenario" && unchecked.delete(name)) dropped += 1;
  const gaps = [
    unchecked.size > 0 && `${countOf(unchecked.size, "check")} never ran`,
    dropped > 0 && `${countOf(dropped, "check")} skipped because the scenario was modified`,
  ].filter(Boolean);
  // As in a single run, a failure needs no reminder that limits are not guaranteed.
  const caveats = (evidence.caveats ?? []).filter(
    (each) => verdict !== "broken" || !each.isUnguaranteedLimit,
  );
  return [
    ...(gaps.length > 0 ? [`${gaps.join("; ")} (see --verbose).`] : []),
    ...(evidence.faults === 0 ? ["No fault was injected into the database."] : []),
    ...describeCaveats({ ...evidence, caveats }, maxCaveats).map(([, text]) => text),
  ].map((text) => ["note", text]);
}

/** Renders one row per scenario, followed by the evidence. */
export function renderScenarioTable(
  { scenarios, evidence }: Summary,
  paint: Paint,
  width: number,
): string {
  const head = ["scenario", "runs", "broken", "unknown", "failing seeds (95 % CI)"];
  const counts = table(
    [
      head.map((text) => ({ text, paint: paint.dim })),
      ...scenarios.map(({ scenario, runs, broken, unknown, failureShare }) => [
        { text: scenario },
        { text: countText(runs) },
        { text: countText(broken) },
        { text: countText(unknown) },
        {
          text:
            runs === 0
              ? "no runs"
              : unknown === runs
                ? "unknown"
                : runs === 1
                  ? "too few runs"
                  : formatFailureRate(broken, failureShare),
        },
      ]),
    ],
    width,
  );
  return evidence === undefined
    ? counts
    : `${counts}\n${renderFields(describeSearchEvidence(evidence), width)}`;
}

/** Renders each kind of failure with its shortest example and the command that reproduces it. */
export function renderFailureGroups(summary: Summary, paint: Paint, isBrief = false): string {
  const { verdict, groups, idle: unfailedControls } = summary;
  const groupTexts = groups
    .slice(0, isBrief ? 1 : maxPrintedGroups)
    .map((group) => renderGroup(group, paint));
  const more = groups.length - groupTexts.length;
  const omittedNote =
    more > 0
      ? [`and ${countOf(more, "more kind")} of failure${isBrief ? " (--verbose)" : ""}\n`]
      : [];
  // Control runs that never failed are omitted after a real failure, so as not to distract from it.
  const passingControlRuns = (verdict === "broken" ? [] : unfailedControls).map(
    ({ scenario, case: caseName, property, label }) =>
      `\n${paint.verdict.unknown(verdictSymbols.unknown)} ${printable(`${scenario}: ${quoteCheckLabel(property, label)} was expected to fail on at least one seed, but never did (${caseName})`)}\n`,
  );
  return [...groupTexts, ...omittedNote, ...passingControlRuns].join("");
}

function renderGroup(
  { kind, scenario, property, label, runs, seeds, shortest, ...group }: FailureGroup,
  paint: Paint,
) {
  const verdict = kind === "unknown" ? "unknown" : "broken";
  const caseSuffix = group.case === "" ? "" : ` (${group.case})`;
  const more = runs > seeds.length ? ", …" : "";
  const failureTime =
    kind === "crash" || shortest.isMetric ? "" : `, at ${instantText(shortest.at)}`;
  return [
    `\n${paint.verdict[verdict](`${verdictSymbols[verdict]} ${kind}`)} ${paint.bold(printable(`${scenario}: ${label ?? property}`))}${printable(caseSuffix)}\n`,
    // `shrink --property` takes the name.
    label === undefined ? "" : `  check: ${printable(property)}\n`,
    `  in ${countOf(runs, "run")}: ${seeds.length === 1 ? "seed" : "seeds"} ${seeds.join(", ")}${more}\n`,
    group.follows === undefined
      ? ""
      : `  probably a consequence: ${printable(group.follows)} failed first\n`,
    `  ${shortest.isMetric ? "example" : "shortest"}: seed ${shortest.seed}${failureTime}: ${printable(shortest.reason)}\n`,
    `  replay: ${printable(shortest.replay)}\n`,
  ].join("");
}

/**
 * Renders the failure rate estimate ("with 95 % confidence, fewer than 0.30 % of all seeds fail a
 * check") and the verdict.
 */
export function renderSweepVerdict(
  summary: Summary,
  paint: Paint,
  study?: Study,
  isQuiet = false,
): string {
  const { verdict, sentence, runs, planned } = summary;
  const missingRuns = planned - runs;
  return [
    missingRuns > 0
      ? `${countText(missingRuns)} of ${countText(planned)} planned runs are not included in these results\n`
      : "",
    verdict === "unknown" ? "" : renderFailureRate(summary),
    study
      ? renderStudyOutcome({ ...study, outcome: summary.outcome ?? study.outcome }, paint, isQuiet)
      : "",
    renderVerdict(verdict, printable(sentence), paint),
  ]
    .map(normalizeSpaces)
    .join("");
}

/** One seed is no sample. A study reports the failures of each variant instead. */
export const renderFailureRate = ({ points, scenarios, broken, failureShare }: Summary): string =>
  scenarios.every(({ runs }) => runs <= 1) ||
  points?.some(({ values, baseline }) => baseline || Object.keys(values).length > 0)
    ? ""
    : `${printable(describeFailureRate(broken, failureShare))}\n`;

const normalizeSpaces = (text: string): string => text.replaceAll(/[\u00a0\u2009\u202f]/g, " ");
