/** Formats the new failures, the evidence and the verdict of a sweep for the terminal. */

import {
  abbreviateNames,
  describeCaveats,
  describeSearchEvidence,
} from "../../../properties/outcome/evidence.ts";
import { capitalize } from "../../../properties/outcome/findings.ts";
import { quoteCheckLabel } from "../../../properties/results/lead.ts";
import type { Study } from "../../../properties/results/study-result.ts";
import { type LabeledLine, toNote } from "../../../reports/summary/layout.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { countOf, countText } from "../../../sim/parts/text/number-text.ts";
import { describeFailureRate, formatFailureRate } from "../../terminal/failure-rate.ts";
import { renderLayout, type TextLayout } from "../../terminal/layout.ts";
import { printable } from "../../terminal/printable.ts";
import { renderStudyOutcome } from "../../terminal/study-text.ts";
import { type Paint, renderFields, renderVerdict, table } from "../../terminal/terminal.ts";
import { groupId, listRunFailures } from "./failure-groups.ts";
import { isSearchPlan, listFailedChecks, type SearchResults } from "./search-text.ts";
import type { SeedLine } from "./seed-line.ts";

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
  const tables = parts.flatMap(({ tables = [] }) => tables);
  const lines = parts.flatMap(({ lines = [] }) => lines);
  const hints = parts.flatMap(({ hints = [] }) => hints);
  const closing = parts.map(({ closing = "" }) => closing).join("");
  const answer = parts.find((each) => each.answer)?.answer;
  const caseAnswers = parts.flatMap((each) => each.caseAnswers ?? []);
  const text = renderLayout({ answer, caseAnswers, tables, lines, hints, closing }, paint, width);
  const separator = followsQuestion && answer === undefined ? "\n" : "";
  return separator + (text + (closing || hints.length > 0 ? "" : "\n")).replace(/^\n/, "");
}

/** Further reasons for caveats and for skipped checks are left to `--verbose`. */
const maxReasons = 3;

/**
 * Says what a passing verdict does not cover.
 *
 * @param isSearch also says what was searched, and names the checks that never ran
 */
export function listCheckNotes(
  { plan, lines, summary: { evidence, verdict } }: SearchResults,
  isSearch = false,
): readonly LabeledLine[] {
  if (evidence === undefined) return [];
  const ran = new Set(evidence.checks.map(({ name }) => name));
  const unchecked = new Map(
    evidence.skipped.filter(({ name }) => !ran.has(name)).map((each) => [each.name, each]),
  );
  // Counting the original scenario's predictions here would suggest that a guarantee went unchecked.
  let dropped = 0;
  for (const { name, cause } of lines[0]?.evidence?.skipped ?? [])
    if (cause === "modified-scenario" && unchecked.delete(name)) dropped += 1;
  const gaps = [
    !isSearch && unchecked.size > 0 && `${countOf(unchecked.size, "check")} never ran`,
    dropped > 0 && `${countOf(dropped, "check")} skipped because the scenario was modified`,
  ].filter(Boolean);
  // As in a single run, a failure needs no reminder that limits are not guaranteed.
  const caveats = (evidence.caveats ?? []).filter(
    (each) => verdict !== "broken" || !each.isUnguaranteedLimit,
  );
  const notes = [
    ...(isSearch ? describeNeverChecked([...unchecked.values()]) : []),
    ...(gaps.length > 0 ? [`${gaps.join("; ")} (see --verbose).`] : []),
    ...(evidence.faults === 0 ? ["No fault was injected into the database."] : []),
    ...describeCaveats({ ...evidence, caveats }, maxReasons).map(([, text]) => text),
  ].map(toNote);
  if (!isSearch) return notes;
  const { runs, faults, writesAcknowledged } = evidence;
  const scope = `${countOf(runs, "run")} with ${countOf(faults, "fault")} and ${countOf(writesAcknowledged, "acknowledged write")}`;
  const ending = plan.stoppedAtFailure ? "; stopped at the first failure" : "";
  return [["searched", scope + ending], ...notes];
}

function describeNeverChecked(checks: readonly { name: string; reason: string }[]): string[] {
  const list = (group: typeof checks) =>
    `never checked: ${abbreviateNames(group.map(({ name }) => name))}`;
  const byReason = groupBy(checks, ({ reason }) => reason);
  return byReason.size > maxReasons
    ? [`${list(checks)} (see --verbose).`]
    : Array.from(byReason, ([reason, group]) => `${list(group)}. ${capitalize(reason)}.`);
}

/**
 * Says what the runs tested, and lists the failures of a study, which has not opened with them.
 * `verbose` adds every check, and the results of each scenario.
 */
export function describeFindings(
  results: SearchResults,
  { paint, width, verbose }: { paint: Paint; width: number; verbose?: boolean | undefined },
): TextLayout {
  const {
    plan,
    summary: { scenarios, evidence },
  } = results;
  const isSearch = isSearchPlan(plan);
  const lines = listCheckNotes(results, isSearch);
  const failures = { failedChecks: isSearch ? [] : listFailedChecks(results, verbose) };
  if (!verbose)
    return {
      tables: [failures],
      lines,
      hints: isSearch && evidence ? ["All checks: --verbose"] : [],
    };
  const rows = [
    ["scenario", "runs", "broken", "unknown", "failing seeds (95 % CI)"],
    ...scenarios.map(({ scenario, runs, broken, unknown, failureShare }) => [
      scenario,
      ...[runs, broken, unknown].map((count) => countText(count)),
      runs <= 1
        ? "too few runs"
        : unknown === runs
          ? "unknown"
          : formatFailureRate(broken, failureShare),
    ]),
  ].map((row, index) =>
    row
      .slice(0, plan.stoppedAtFailure && -1)
      .map((text) => ({ text, ...(index === 0 && { paint: paint.dim }) })),
  );
  return {
    tables: [
      failures,
      // The closing lines have the figures of a single scenario.
      scenarios.length > 1 ? table(rows, width) : "",
      evidence ? renderFields(describeSearchEvidence(evidence), width) : "",
    ],
    lines: lines.filter(([label]) => label === "searched"),
  };
}

/**
 * Renders the failure rate estimate ("with 95 % confidence, fewer than 0.30 % of all seeds fail a
 * check") and the verdict.
 */
export function renderSweepVerdict(
  results: SearchResults & { readonly study: Study | undefined },
  paint: Paint,
  isQuiet = false,
): string {
  const { plan, summary, study } = results;
  const { verdict, sentence, runs, planned } = summary;
  return [
    runs < planned && !plan.stoppedAtFailure
      ? `${countText(planned - runs)} of ${countText(planned)} planned runs are not included in these results\n`
      : "",
    verdict === "unknown" ? "" : renderFailureRate(results),
    study
      ? renderStudyOutcome({ ...study, outcome: summary.outcome ?? study.outcome }, paint, isQuiet)
      : "",
    renderVerdict(verdict, printable(sentence), paint),
  ]
    .map(normalizeSpaces)
    .join("");
}

/**
 * One seed is no sample, and neither are the seeds up to the first failure. A study reports the
 * failures of each variant instead.
 */
export const renderFailureRate = ({ plan, summary }: SearchResults): string =>
  !isSearchPlan(plan) || plan.stoppedAtFailure || summary.scenarios.every(({ runs }) => runs <= 1)
    ? ""
    : `${printable(describeFailureRate(summary.broken, summary.failureShare))}\n`;

const normalizeSpaces = (text: string): string => text.replaceAll(/[\u00a0\u2009\u202f]/g, " ");
