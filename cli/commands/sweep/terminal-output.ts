/** Formats the new failures, the evidence and the failure rate of a sweep for the terminal. */

import {
  abbreviateNames,
  describeCaveats,
  describeSearchEvidence,
} from "../../../properties/outcome/evidence.ts";
import { capitalize } from "../../../properties/outcome/findings.ts";
import { quoteCheckLabel } from "../../../properties/results/lead.ts";
import { type LabeledLine, toNote } from "../../../reports/summary/layout.ts";
import { describeCoverage } from "../../../reports/sweep/coverage-summary.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { countOf, countText } from "../../../sim/parts/text/number-text.ts";
import type { SeedLine } from "../../formats/seed-line.ts";
import { describeFailureRate, formatFailureRate } from "../../terminal/failure-rate.ts";
import type { TextLayout } from "../../terminal/layout.ts";
import { printable } from "../../terminal/printable.ts";
import { type Paint, renderFields, table } from "../../terminal/terminal.ts";
import { groupId, listRunFailures } from "./failure-groups.ts";
import { isSearchPlan, listFailedChecks, type SearchResults } from "./search-text.ts";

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
    summary: { scenarios, evidence, coverage, runs: total },
  } = results;
  // The grid of a fault matrix has its findings.
  if (plan.matrix) return {};
  const isSearch = isSearchPlan(plan);
  const lines = listCheckNotes(results, isSearch);
  const failures = { failedChecks: isSearch ? [] : listFailedChecks(results, verbose) };
  const reached = coverage ? renderFields(describeCoverage(coverage, total), width) : "";
  if (!verbose)
    return {
      tables: [failures, reached],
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
      reached,
    ],
    lines: lines.filter(([label]) => label === "searched"),
  };
}

/** The runs after the failure that ends a search are not missing. */
export const describeMissingRuns = ({ plan, summary: { runs, planned } }: SearchResults) =>
  runs < planned && !plan.stoppedAtFailure
    ? `${countText(planned - runs)} of ${countText(planned)} planned runs are not included in these results`
    : undefined;

/**
 * One seed is no sample, and neither are the seeds up to the first failure. An unknown run may hide
 * a failure. A study reports the failures of each variant instead.
 */
export function describeSweepFailureRate({ plan, summary }: SearchResults): string | undefined {
  const { verdict, scenarios, broken, failureShare } = summary;
  const isSample = !plan.stoppedAtFailure && scenarios.some(({ runs }) => runs > 1);
  return isSearchPlan(plan) && isSample && verdict !== "unknown"
    ? describeFailureRate(broken, failureShare)
    : undefined;
}

export const renderLine = (text: string | undefined): string =>
  text ? `${printable(text)}\n` : "";

export const renderFailureRate = (results: SearchResults): string =>
  renderLine(describeSweepFailureRate(results));
