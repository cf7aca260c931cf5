/** Renders a sweep's results and related files as an HTML page. */

import { basename, join } from "node:path";
import { describeMovedInputs, shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import type { Study } from "../../../properties/results/study-result.ts";
import { formatSeedRange } from "../../../properties/study/study-wording.ts";
import { appendNote } from "../../../reports/layout/html-page.ts";
import { renderMatrixPage } from "../../../reports/study/matrix-page.ts";
import { splitAtSeed } from "../../../reports/study/study-data.ts";
import { renderSweepPage } from "../../../reports/sweep/sweep-page.ts";
import type {
  FailureKind,
  SeedRun,
  SweepView,
  SweptScenario,
} from "../../../reports/sweep/sweep-view.ts";
import { formatValues } from "../../../scenarios/engine/overrides/variants.ts";
import { formatScriptOperation } from "../../../scenarios/engine/shrinking/operation-text.ts";
import { formatStoredReplay, formatSweepCommand } from "../../run-store/replay-command.ts";
import { listInputPaths } from "../../run-store/stored-inputs.ts";
import { formatFailureRate, hasBound } from "../../terminal/failure-rate.ts";
import type { ScenarioFile } from "../shrink/scenario-file.ts";
import {
  type FailureGroup,
  formatReproCommand,
  formatWholeSweep,
  groupId,
  listRunFailures,
} from "./failure-groups.ts";
import { createCellFiles } from "./matrix-output.ts";
import { listPlanVariants } from "./plan.ts";
import { type SweepResults, sortInPlanOrder } from "./results-file.ts";
import { formatFailureHeading } from "./search-text.ts";
import type { SeedLine } from "./seed-line.ts";
import { summarizeSweep } from "./summary.ts";
import { createReplayFormatter } from "./sweep-study.ts";
import { listCheckNotes } from "./terminal-output.ts";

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
  const summary = summarizeSweep(head, lines);
  const { groups, failureShare } = summary;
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
  const { verdict, runs, planned, broken, idle: unfailedControls, coverage, evidence } = summary;
  const groupIndexes = new Map(groups.map((each, index) => [groupId(each.scenario, each), index]));
  const results = { plan: head, lines, summary };
  const view: SweepView = {
    version: `${head.tool} ${head.version}`,
    command: formatWholeSweep(head, (manner) => formatSweepCommand({ ...head, manner })),
    question: head.question,
    seeds: head.seeds,
    ...(embedded && { isAlone: true }),
    verdict,
    sentence: summary.sentence,
    ...(groups[0] &&
      verdict !== "holds" &&
      !context.study && {
        answer: `${formatFailureHeading(groups[0], results)} ${groups[0].shortest.reason}`,
      }),
    ...(head.stoppedAtFailure && { stoppedAtFailure: true }),
    ...(head.interrupted && { isInterrupted: true }),
    ...(listPlanVariants(head).some(Boolean) && { variedScenarios: head.scenarios }),
    runs,
    planned,
    ...(runs > 1 &&
      hasBound(broken, failureShare) && { share: formatFailureRate(broken, failureShare) }),
    scenarios: head.scenarios.flatMap((scenario) =>
      listPlanVariants(head).map(
        (variant): SweptScenario => ({
          name: [
            (head.scenarios.length > 1 || formatValues(variant?.values ?? {}) === "") && scenario,
            formatValues(variant?.values ?? {}),
            variant?.baseline && "without faults",
          ]
            .filter(Boolean)
            .join(", "),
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
    failures: groups.map((group) => failureView(group, context)),
    idle: unfailedControls,
    lines: listCheckNotes(results, !context.study).map(([label, text]) => [
      label,
      text.replace(" (see --verbose)", ""),
    ]),
    ...(evidence && { evidence }),
    ...(coverage && { coverage: { ...coverage, growth: computeCoverageGrowth(lines) } }),
  };
  return renderSweepPage(view);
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

function failureView(group: FailureGroup, { place = "", shrunk }: SweepPageContext): FailureKind {
  const { kind, scenario, case: inCase, property, label, runs, seeds, shortest: earliest } = group;
  const shrunkEntry = [...shrunk].find(
    ([, file]) =>
      file.scenario === scenario &&
      file.seed === earliest.seed &&
      file.case === inCase &&
      file.breaks.property === property,
  );
  const minimalRun = shrunkEntry && {
    file: encodeURIComponent(shrunkEntry[0]),
    replay: formatStoredReplay(join(place, shrunkEntry[0]), shrunkEntry[1]),
    operations: shrunkEntry[1].operations.map(formatScriptOperation),
    faults: shrunkEntry[1].faults.map(({ says }) => says),
    timeline: shrunkEntry[1].timeline,
  };
  return {
    result: kind,
    scenario,
    case: inCase,
    property,
    ...(label !== undefined && { label }),
    runs,
    smallestSeed: seeds[0]!,
    soonest: earliest,
    ...(minimalRun && { shrunk: minimalRun }),
  };
}

/** Returns the cumulative number of coverage features after each run. */
function computeCoverageGrowth(lines: readonly SeedLine[]): readonly number[] {
  let count = 0;
  return sortInPlanOrder(lines).map(({ reached = [] }) => (count += reached.length));
}
