/** `compare --seeds`: a study whose cases are the compared systems. */

import { comparedMetrics } from "../../../properties/metrics/metric-labels.ts";
import type { FormatReplay } from "../../../properties/results/study-result.ts";
import { formatSeedRange, omitRepeatedMetrics } from "../../../properties/study/study-wording.ts";
import { groupSeedsByCap } from "../../../reports/comparison/cap-groups.ts";
import { describeSeedResults, describeSetup } from "../../../reports/comparison/column-text.ts";
import { studyToJson } from "../../../reports/comparison/json.ts";
import { formatRunsCsv } from "../../../reports/study/runs-csv.ts";
import { renderStudyPage } from "../../../reports/study/study-page.ts";
import { toNote } from "../../../reports/summary/layout.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import type { SeedRange } from "../../formats/run-types.ts";
import { parseChanges } from "../../options/settings.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { UsageError } from "../../process/usage-error.ts";
import { removeIfEmpty } from "../../run-store/output-folder.ts";
import type { Io } from "../../terminal/io.ts";
import { renderLayout } from "../../terminal/layout.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createStudyText, renderStudyOutcome } from "../../terminal/study-text.ts";
import { createPaint, getOutputWidth, renderVerdict } from "../../terminal/terminal.ts";
import { scheduleRuns } from "../sweep/scheduler.ts";
import { summarizeSweep } from "../sweep/summary.ts";
import { openSweepFolder } from "../sweep/sweep-folder.ts";
import { collectStudy } from "../sweep/sweep-study.ts";
import type { SweepWorkers } from "../sweep/sweep-workers.ts";
import { withListedNames } from "./listed-names.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import {
  chooseComparisonPage,
  formatReportLine,
  renderColumnNotes,
  shortenComparePaths,
  storeComparison,
} from "./single-seed.ts";
import { createSeedRunner } from "./tasks.ts";

export async function compareSeeds(
  io: Io,
  request: CompareRequest,
  seeds: SeedRange,
): Promise<ExitCode> {
  const { flags, scenario } = request;
  const reportPath = chooseComparisonPage(io, request);
  const { plan, lines, discard } = await sweepComparison(io, request, seeds);
  const study = collectStudy(plan, lines)!;
  const { verdict, sentence } = summarizeSweep(plan, lines, study, "seed");
  const comparisons = lines.map((line) => line.comparison!);
  const { question, systems } = comparisons[0]!;
  const command = formatCompareReplay(request, "--seeds", `${seeds.first}..${seeds.last}`);
  const formatReplay: FormatReplay = (_, seed) => formatCompareReplay(request, "--seed", `${seed}`);
  const subject = `${scenario.name}, ${formatSeedRange(seeds)}`;
  const figures = withListedNames(studyToJson(comparisons, study), request);
  const json = { ...figures, replay: command, verdict, sentence };
  // The table explains the expectations that failed.
  const failure = comparisons.find((each, at) =>
    verdict === "unknown"
      ? lines[at]!.verdict === verdict
      : each.systems.some(({ broken }) => broken.length > 0),
  );
  const listNotes = (isDetailed?: boolean) => [
    ...(failure ? [`On seed ${failure.seed}: ${failure.sentence}`] : []),
    ...describeSeedResults(comparisons, isDetailed),
  ];
  if (reportPath !== undefined) {
    const [title, notes] = [question || scenario.name, listNotes(true)];
    const page = renderStudyPage({
      ...shortenComparePaths(io, request, {
        title,
        subject,
        command,
        study,
        notes,
        reason: sentence,
      }),
      verdict,
      formatReplay: (...run) => shortenComparePaths(io, request, formatReplay(...run)),
    });
    const runs = { name: "runs.csv", contents: formatRunsCsv(study) };
    storeComparison(io, reportPath, request, command, json, page, [runs]);
    discard();
  }
  const [width, paint] = [getOutputWidth(io.out), createPaint(io.out, io, flags.color)];
  const { verbose } = flags;
  const names = [...new Set([...study.leadMetrics, ...comparedMetrics])];
  const metrics = verbose && omitRepeatedMetrics(names, study.points);
  const options = { paint, width, formatReplay, verbose, metrics, groupRows: groupSeedsByCap };
  const text = createStudyText(study, options);
  const layout = {
    title: subject,
    question,
    answer: text.answer,
    tables: [
      ...text.tables,
      verbose ? renderColumnNotes(systems, describeSetup, paint, width) : "",
    ],
    lines: [...text.lines, ...listNotes(verbose).map(toNote)],
    hints: verbose ? [] : ["Passed checks, metrics and setups: --verbose"],
    closing: [
      text.closing,
      formatReportLine(io, reportPath),
      renderStudyOutcome(study, paint),
      renderVerdict(verdict, printable(sentence), paint),
      `replay: ${printable(command)}\n`,
    ].join(""),
  };
  io.out.write(flags.json ? `${printableJson(json, 2)}\n` : renderLayout(layout, paint, width));
  return exitCode[verdict];
}

/** Runs a sweep with one comparison for each seed. `discard` removes its journal. */
async function sweepComparison(io: Io, request: CompareRequest, seeds: SeedRange) {
  const { flags, scenario, input, parallelism } = request;
  const { maxEvents } = request.options;
  const manner = {
    changes: parseChanges(flags.set),
    ...input.load,
    ...input.faults,
    ...(maxEvents && { maxEvents }),
  };
  const plan = { scenarios: [scenario.name], seeds, manner, compared: flags.systems ?? "all" };
  const sweep = { plan, requested: [scenario], flags };
  const folder = flags.report && !flags.page ? await openSweepFolder(io, sweep) : undefined;
  const resumed = folder?.journal.earlierRuns.length;
  if (resumed) io.err.write(`quorate: resumed after ${countOf(resumed, "seed")}\n`);
  let hasResults = Boolean(resumed);
  const runAll: SweepWorkers["runAll"] = async (orders, { onResult }) => {
    const run = createSeedRunner(request, orders);
    const tasks = { kind: "seeds", input: { input, orders }, count: orders.length, run } as const;
    for await (const line of runTasks(io, parallelism, tasks)) {
      hasResults = true;
      onResult(line);
    }
  };
  const discard = () => {
    folder?.journal.discard();
    if (folder && flags.out === undefined) removeIfEmpty(folder.path);
  };
  try {
    const { lines } = await scheduleRuns(io, sweep, folder?.journal, { runAll }).finally(
      folder?.release,
    );
    return { plan, lines, discard };
  } catch (error) {
    // Input that the first seed rejects leaves nothing to resume.
    if (error instanceof UsageError && !hasResults) discard();
    throw error;
  }
}
