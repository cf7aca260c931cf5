/** The output of `quorate sweep`, `quorate fuzz` and `quorate merge`. */

import { join } from "node:path";
import type { Study } from "../../../properties/results/study-result.ts";
import { formatSeedRange } from "../../../properties/study/study-wording.ts";
import { countOf, countText, plainText } from "../../../sim/parts/text/number-text.ts";
import { formatStoredReplay } from "../../run-store/replay-command.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { renderLayout, type TextLayout } from "../../terminal/layout.ts";
import { printable } from "../../terminal/printable.ts";
import { renderStudyOutcome } from "../../terminal/study-text.ts";
import { createPaint, getOutputWidth, renderVerdict } from "../../terminal/terminal.ts";
import { formatShrunkScenario } from "../shrink/shrink-failure.ts";
import type { ShrunkGroup } from "./failure-groups.ts";
import { formatCellReplay } from "./matrix-output.ts";
import { formatRedisAddress } from "./redis/address.ts";
import {
  createSearchAnswer,
  formatFailureHeading,
  isSearchPlan,
  listFailedChecks,
  renderReplays,
  type SearchResults,
} from "./search-text.ts";
import type { SweepFolder, Timing } from "./sweep-folder.ts";
import type { SweepFlags, SweepRequest } from "./sweep-request.ts";
import { createSweepLayout, type SweepLayoutOptions } from "./sweep-study.ts";
import {
  describeFindings,
  describeMissingRuns,
  renderFailureRate,
  renderLine,
} from "./terminal-output.ts";

export interface SweepReport extends SearchResults {
  readonly study: Study | undefined;
  readonly folder?: SweepFolder | undefined;
  /** The path of the page that `--report` wrote instead of a folder. */
  readonly page?: string | undefined;
}

/** The parts of the output in which `sweep` and `run --seeds` differ. */
export interface SweepFormatter {
  renderHeader(): string;
  describeFindings(report: SweepReport): TextLayout;
  renderEnding(report: SweepReport, shrunk: readonly ShrunkGroup[]): string;
  toJson(report: SweepReport, shrunk: readonly ShrunkGroup[]): object;
}

export function createSweepFormatter(io: Io, request: SweepRequest): SweepFormatter {
  const { flags } = request;
  const paint = createPaint(io.out, io, flags.color);
  const width = getOutputWidth(io.out);
  return {
    renderHeader: () => renderLayout(describeHeader(request), paint, width),
    describeFindings: (report) =>
      describeFindings(report, { paint, width, verbose: flags.verbose }),
    renderEnding: (report, shrunk) => renderSweepEnding(io, report, shrunk, flags),
    toJson: ({ summary, folder }, shrunk) => ({
      ...summary,
      ...(folder && { store: displayPath(io, folder.path) }),
      shrunk: shrunk.map(({ path }) => displayPath(io, path)),
    }),
  };
}

/** The study of one scenario fits on a screen, so it prints no timeline. */
export const hasBriefOutput = ({ plan, requested, flags }: SweepRequest): boolean =>
  !flags.verbose && requested.length === 1 && (!requested[0]!.generate || plan.vary !== undefined);

const maxNamedScenarios = 3;

function describeHeader({ plan, redis, isOpenEnded, flags, requested }: SweepRequest): TextLayout {
  const { scenarios, seeds, manner: options, shard, matrix } = plan;
  if (matrix) {
    const title = `${scenarios[0]}: ${countOf(matrix.cells.length, "cell")}, ${formatSeedRange(seeds)}`;
    return { title, question: matrix.question };
  }
  const parts = [
    scenarios.length > maxNamedScenarios ? countOf(scenarios.length, "scenario") : scenarios,
    isOpenEnded ? `seeds from ${seeds.first} for ${flags.timeBudget}` : formatSeedRange(seeds),
    shard && `shard ${shard.index} of ${shard.of}`,
    Object.entries(options.changes).map(([name, value]) => `${name}=${value}`),
    options.schedule && `faults from ${options.schedule.from}`,
    options.weather !== undefined && `random faults at intensity ${options.weather}`,
    options.pct && `priority depth ${options.pct}`,
    plan.guided && "guided by coverage",
    options.for && `${options.for} each`,
    options.mainOnly && "without control runs",
    redis && `workers at ${formatRedisAddress(redis)}`,
  ];
  // Generated runs do not answer the question of the scenario that they come from.
  const [only] = requested.length === 1 && !requested[0]!.generate ? requested : [];
  return { title: parts.flat().filter(Boolean).join(", "), question: only?.question };
}

interface ResultOptions extends SweepLayoutOptions {
  readonly isSearch: boolean;
  /** No blank line has been printed since the header. */
  readonly followsQuestion?: boolean;
}

/**
 * Renders what stands between the header and the ending. Shrinking can take long, so the opening
 * does not wait for it. That of a search is only its answer, which the shrunk runs follow.
 */
export function renderResults(
  report: SweepReport,
  findings: readonly TextLayout[],
  options: ResultOptions,
): { readonly opening: string; renderRest?(shrunk: readonly ShrunkGroup[]): string } {
  const { plan, study, summary } = report;
  const { paint, width, verbose, isSearch, followsQuestion } = options;
  const render = (...parts: TextLayout[]) => {
    const layout = joinLayouts(parts);
    const ending = layout.closing || layout.hints.length > 0 ? "" : "\n";
    const separator = followsQuestion && layout.answer === undefined ? "\n" : "";
    return separator + (renderLayout(layout, paint, width) + ending).replace(/^\n/, "");
  };
  const { answer, ...layout } = createSweepLayout(plan, study, summary.matrix, options);
  if (!isSearch) return { opening: render({ answer }, layout, ...findings) };
  return {
    opening: render(createSearchAnswer(report, answer, verbose)),
    renderRest: (shrunk) =>
      render({ tables: renderTimelines(shrunk, report, verbose) }, layout, ...findings),
  };
}

const joinLayouts = (parts: readonly TextLayout[]) => ({
  answer: parts[0]!.answer,
  caseAnswers: parts.flatMap(({ caseAnswers = [] }) => caseAnswers),
  tables: parts.flatMap(({ tables = [] }) => tables),
  lines: parts.flatMap(({ lines = [] }) => lines),
  hints: parts.flatMap(({ hints = [] }) => hints),
  closing: parts.map(({ closing = "" }) => closing).join(""),
});

/** The answer has stated each failure. `verbose` adds the shrunk run's reason if that differs. */
const renderTimelines = (
  shrunk: readonly ShrunkGroup[],
  results: SearchResults,
  verbose?: boolean,
): readonly string[] =>
  shrunk.map(({ group, file }) => {
    const isAlone = listFailedChecks(results, verbose).length === 1;
    const heading = isAlone ? "" : `${printable(formatFailureHeading(group, results))}:\n`;
    const hasReason = verbose === true && file.breaks.reason !== group.shortest.reason;
    return heading + formatShrunkScenario(file, hasReason);
  });

/** A study prints its shrunk failures after its results. */
export function renderShrunkFailures(
  io: Io,
  request: SweepRequest,
  shrunk: readonly ShrunkGroup[],
): string {
  const replay = ({ path, file }: ShrunkGroup) =>
    `${printable(formatStoredReplay(displayPath(io, path), file))}\n`;
  if (hasBriefOutput(request))
    return shrunk[0]
      ? `A failure was shrunk (--verbose prints it).\nreplay: ${replay(shrunk[0])}`
      : "";
  return shrunk
    .map((each) => `\n${formatShrunkScenario(each.file)}replay: ${replay(each)}`)
    .join("");
}

/** The time is printed by default only if it has a budget. */
export function renderResultPaths(
  io: Io,
  { flags, budget, plan }: SweepRequest,
  { folder, page, summary, study }: SweepReport,
  { seconds, runs }: Timing,
): string {
  if (page !== undefined) return `page  ${printable(displayPath(io, page))}\n`;
  if (folder === undefined) return "";
  const { path, journal } = folder;
  // The results leave out the runs of later seeds that were in progress when the search stopped.
  const discarded = Math.min(runs, journal.earlierRuns.length + runs - summary.runs);
  const note = discarded > 0 ? ` (${countText(discarded)} discarded when the search stopped)` : "";
  const rate = seconds > 0 ? `, ${plainText(runs / seconds)} per second` : "";
  const showsTime = flags.verbose || budget !== undefined;
  // `merge` needs the results of a shard.
  const showsResults = study || flags.verbose || plan.shard;
  const locate = (name: string) => printable(displayPath(io, join(path, name)));
  return [
    showsTime ? `took     ${seconds.toFixed(1)} s for ${countOf(runs, "run")}${note}${rate}\n` : "",
    showsResults ? `results  ${locate(study ? "runs.csv" : "results.jsonl")}\n` : "",
    `page     ${locate("sweep.html")}\n`,
  ].join("");
}

export function renderSweepEnding(
  io: Io,
  report: SweepReport,
  shrunk: readonly ShrunkGroup[],
  { quiet, verbose, color }: Pick<SweepFlags, "quiet" | "verbose" | "color">,
): string {
  const { plan, summary, study, folder } = report;
  const { verdict, sentence, outcome, matrix } = summary;
  const paint = createPaint(io.out, io, color);
  const worstCell = matrix?.cells[0];
  return [
    quiet ? "" : renderReplays(io, summary, isSearchPlan(plan) ? shrunk : [], verbose),
    renderLine(describeMissingRuns(report)),
    renderFailureRate(report),
    study && renderStudyOutcome({ outcome: outcome! }, paint, quiet),
    renderVerdict(verdict, printable(sentence), paint),
    folder &&
      worstCell &&
      renderLine(
        `replay: ${formatCellReplay(worstCell, plan.manner, displayPath(io, folder.path))}`,
      ),
  ].join("");
}
