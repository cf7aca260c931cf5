/** Renders a sweep's results and related files as an HTML page. */

import { basename, join } from "node:path";
import { describeMovedInputs, shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import { capitalize } from "../../../properties/outcome/findings.ts";
import type { Study, Variant } from "../../../properties/results/study-result.ts";
import { formatSeedRange } from "../../../properties/study/study-wording.ts";
import { appendNote } from "../../../reports/layout/html-page.ts";
import { type ResultSummary, toVerdictAnswer } from "../../../reports/layout/result-summary.ts";
import { renderMatrixPage } from "../../../reports/study/matrix-page.ts";
import { splitAtSeed } from "../../../reports/study/study-data.ts";
import { summarizeStudy } from "../../../reports/study/study-summary.ts";
import { renderSweepPage } from "../../../reports/sweep/sweep-page.ts";
import type {
  FailureView,
  SeedRun,
  SweepView,
  SweptScenario,
} from "../../../reports/sweep/sweep-view.ts";
import { formatValues } from "../../../scenarios/engine/overrides/variants.ts";
import { formatScriptOperation } from "../../../scenarios/engine/shrinking/operation-text.ts";
import type { SeedLine } from "../../formats/seed-line.ts";
import { listInputPaths } from "../../formats/stored-inputs.ts";
import { listPlanVariants, type SweepPlan } from "../../formats/sweep-plan.ts";
import { formatStoredReplay, formatSweepCommand } from "../../run-store/replay-command.ts";
import type { ScenarioFile } from "../shrink/scenario-file.ts";
import {
  type FailureGroup,
  formatReproCommand,
  formatWholeSweep,
  groupId,
  listRunFailures,
} from "./failure-groups.ts";
import { createCellFiles } from "./matrix-output.ts";
import { type SweepResults, sortInPlanOrder } from "./results-file.ts";
import {
  formatFailureHeading,
  type ListedFailure,
  listFailedChecks,
  type SearchResults,
} from "./search-text.ts";
import { summarizeSweep } from "./summary.ts";
import { createReplayFormatter } from "./sweep-study.ts";
import {
  describeMissingRuns,
  describeSweepFailureRate,
  listCheckNotes,
} from "./terminal-output.ts";

export interface SweepPageContext {
  readonly study: Study | undefined;
  readonly directory: string;
  /** The sweep's folder, as it is shown to the user. Undefined if the page is written alone. */
  readonly place: string | undefined;
  /** The shrunk scenarios (minimal reproductions of failures) in the folder, by file name. */
  readonly shrunk: ReadonlyMap<string, ScenarioFile>;
  /** The URLs of stored reports, relative to the folder, by run fingerprint. */
  readonly reports: ReadonlyMap<string, string>;
}

/** Renders a page that links to no other file. */
export const renderSinglePage = (
  directory: string,
  results: SweepResults,
  study: Study | undefined,
): string =>
  renderSweepResults(results, {
    ...{ study, directory, place: undefined },
    ...{ shrunk: new Map(), reports: new Map() },
  });

export function renderSweepResults(results: SweepResults, context: SweepPageContext): string {
  const { scenarios, manner, vary } = results.head;
  const tables = Object.entries({ ...manner.changes, ...vary }).flatMap(([name, values]) =>
    /\btable(?:\.file)?$/.test(name) ? values : [],
  );
  const inputs = scenarios.flatMap((name) => listInputPaths({ name }, manner));
  // A reader saves the cells of a matrix into the working directory.
  const files =
    context.place === undefined
      ? createCellFiles(context.directory, undefined, results.head)
      : undefined;
  const shown = shortenPaths(
    { ...context, results, shrunk: [...context.shrunk], files },
    context.directory,
    [...inputs, ...tables, context.place],
  );
  const embedded = shown.files?.map(({ name, contents }) => [name, contents.join("")] as const);
  const page = renderPage(
    shown.results,
    { ...shown, shrunk: new Map(shown.shrunk) },
    embedded && new Map(embedded),
  );
  return appendNote(page, describeMovedInputs(context.directory, [...inputs, ...tables]));
}

function renderPage(
  { head, lines }: SweepResults,
  context: SweepPageContext,
  embedded: ReadonlyMap<string, string> | undefined,
): string {
  // Merged results that lack a shard are also marked as interrupted, so the page names no cause.
  const { interrupted, ...uninterrupted } = head;
  const summary = summarizeSweep(uninterrupted, lines);
  if (summary.matrix)
    return renderMatrixPage(
      summary.matrix,
      head.matrix!,
      `${head.scenarios.join()}, ${formatSeedRange(head.seeds)}`,
      ({ file, seed }) =>
        formatReproCommand(
          { scenario: head.scenarios[0]!, seed, variant: { values: { file } } },
          head,
          join(context.place ?? "", embedded ? basename(file) : file),
        ),
      embedded,
    );
  const { groups, runs, planned, coverage, evidence } = summary;
  const verdict = interrupted && summary.verdict === "holds" ? "unknown" : summary.verdict;
  const results = { plan: head, lines, summary: { ...summary, verdict } };
  const groupIndexes = new Map(groups.map((each, index) => [groupId(each.scenario, each), index]));
  const view: SweepView = {
    version: `${head.tool} ${head.version}`,
    command: formatWholeSweep(head, (manner) => formatSweepCommand({ ...head, manner })),
    question: head.question,
    seeds: head.seeds,
    ...(embedded && { isAlone: true }),
    verdict,
    summary: createPageSummary(results, context.study),
    runs,
    planned,
    scenarioNames: head.scenarios,
    scenarios: head.scenarios.flatMap((scenario) =>
      listPlanVariants(head).map(
        (variant): SweptScenario => ({
          name: formatRowName(head, scenario, variant),
          replay: splitAtSeed((seed) => formatReproCommand({ scenario, seed, variant }, head)),
          runs: lines
            .filter((line) => line.scenario === scenario && line.variant?.index === variant?.index)
            .map((line) => runView(line, groupIndexes, context)),
        }),
      ),
    ),
    ...(context.study && {
      study: { study: context.study, formatReplay: createReplayFormatter(head) },
    }),
    failureNames: groups.map(({ property, label = property, case: name }) =>
      name === "" ? label : `${label} (${name})`,
    ),
    failures: listFailedChecks(results, true, maxFailureKinds).map((each) =>
      failureView(each, results, context),
    ),
    ...(evidence && { evidence }),
    ...(coverage && { coverage: { ...coverage, growth: computeCoverageGrowth(lines) } }),
  };
  return renderSweepPage(view);
}

/** Hundreds of kinds most likely share one cause, and the results file lists them all. */
const maxFailureKinds = 40;

const formatRowName = ({ scenarios }: SweepPlan, scenario: string, variant?: Variant): string => {
  const values = formatValues(variant?.values ?? {});
  return [
    (scenarios.length > 1 || values === "") && scenario,
    values,
    variant?.baseline && "without faults",
  ]
    .filter(Boolean)
    .join(", ");
};

const findOpeningFailure = ({ summary: { verdict, groups } }: SearchResults) =>
  verdict === "holds" ? undefined : groups[0];

/** A study opens with its outcome, and any other sweep with its first failure or its verdict. */
function createPageSummary(results: SearchResults, study: Study | undefined): ResultSummary {
  const { verdict, sentence } = results.summary;
  const failure = findOpeningFailure(results);
  const heading = failure && formatFailureHeading(failure, results);
  const checks = (results.plan.interrupted ? "Some runs are missing. " : "") + capitalize(sentence);
  const scope = [describeSweepFailureRate(results), describeMissingRuns(results)]
    .flatMap((text) => (text ? `${capitalize(text)}.` : []))
    .join(" ");
  const lines = listCheckNotes(results, !study).map(
    ([label, text]) => [label, text.replace(" (see --verbose)", "")] as const,
  );
  if (!study) {
    const label = failure ? `${heading}: ${failure.shortest.reason}` : checks;
    const details = [failure && checks, scope];
    return { layout: { lines }, answer: { ...toVerdictAnswer(verdict, label), details } };
  }
  const allowance =
    verdict === "holds" &&
    study.outcome.tone === "bad" &&
    "The checks allow this outcome: it is predicted, or no guarantee rules it out.";
  return summarizeStudy(study, {
    verdict,
    reason: failure ? `${heading}. ${checks}` : checks,
    details: [allowance, scope],
    notes: lines.map(([, text]) => text),
  });
}

function runView(
  line: SeedLine,
  groupIndexes: ReadonlyMap<string, number>,
  { reports }: SweepPageContext,
): SeedRun {
  const { scenario, seed, verdict, fingerprint, crash } = line;
  const page = reports.get(fingerprint);
  return {
    seed,
    result: crash === undefined ? verdict : "crash",
    failures: listRunFailures(line).map((each) => groupIndexes.get(groupId(scenario, each))!),
    ...(page === undefined ? {} : { page }),
  };
}

function failureView(
  { group, ...check }: ListedFailure,
  results: SearchResults,
  context: SweepPageContext,
): FailureView {
  if (group === undefined) return check;
  const { seed, variant, replay, reason } = group.shortest;
  const isStated = !context.study && group === findOpeningFailure(results);
  return {
    verdict: check.verdict,
    heading: formatFailureHeading(group, results),
    texts: check.texts.filter((text) => !isStated || text !== reason),
    example: { row: formatRowName(results.plan, group.scenario, variant), seed, replay },
    shrunk: findShrunkView(group, context),
  };
}

function findShrunkView(group: FailureGroup, { place = "", shrunk }: SweepPageContext) {
  for (const [name, file] of shrunk) {
    const isSameRun = file.scenario === group.scenario && file.seed === group.shortest.seed;
    if (!isSameRun || file.case !== group.case || file.breaks.property !== group.property) continue;
    return {
      file: encodeURIComponent(name),
      replay: formatStoredReplay(join(place, name), file),
      operations: file.operations.map(formatScriptOperation),
      faults: file.faults.map(({ says }) => says),
      timeline: file.timeline,
    };
  }
  return undefined;
}

/** Returns the cumulative number of coverage features after each run. */
function computeCoverageGrowth(lines: readonly SeedLine[]): readonly number[] {
  let count = 0;
  return sortInPlanOrder(lines).map(({ reached = [] }) => (count += reached.length));
}
