import { comparedMetrics } from "../../../properties/metrics/metric-labels.ts";
import { describeUnchecked } from "../../../properties/outcome/unchecked-expectations.ts";
import type { FormatReplay } from "../../../properties/results/study-result.ts";
import { formatSeedRange, omitRepeatedMetrics } from "../../../properties/study/study-wording.ts";
import { describeSeedResults, describeSetup } from "../../../reports/comparison/column-text.ts";
import { formatRunsCsv } from "../../../reports/study/runs-csv.ts";
import { renderStudyPage } from "../../../reports/study/study-page.ts";
import { createComparisonStudy } from "../../../scenarios/comparison/seed-statistics.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import type { SeedRange } from "../../run-store/replay-command.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { renderLayout } from "../../terminal/layout.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createStudyLayout, renderStudyOutcome } from "../../terminal/study-text.ts";
import { createPaint, getOutputWidth, renderParagraph } from "../../terminal/terminal.ts";
import { seedComparisonToJson } from "./comparison-json.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import { sweepComparison } from "./run-comparison.ts";
import { chooseComparisonPage, shortenComparePaths, storeComparison } from "./single-seed.ts";
import { renderColumnNotes } from "./table.ts";

const maxLines = 40;

/** Runs a study whose cases are the compared systems. */
export async function compareSeeds(
  io: Io,
  request: CompareRequest,
  { first, last }: SeedRange,
): Promise<ExitCode> {
  const { flags, scenario } = request;
  const reportPath = chooseComparisonPage(io, request);
  const collector = createComparisonStudy();
  const { lines, discard } = await sweepComparison(io, request, { first, last });
  for (const { comparison } of lines) collector.add(comparison!);
  const { results, study, verdict, emptyReason } = collector.finish();
  const command = formatCompareReplay(request, "--seeds", `${first}..${last}`);
  const formatReplay: FormatReplay = (_, seed) => formatCompareReplay(request, "--seed", `${seed}`);
  const { outcome, points } = study;
  const subject = `${scenario.name}, ${formatSeedRange({ first, last })}`;
  const json = { ...seedComparisonToJson(results, command), verdict, outcome, points };
  const unchecked = describeUnchecked(results.unchecked).trim();
  if (reportPath !== undefined) {
    const notes = [unchecked || [], describeSeedResults(results, true)].flat();
    const title = results.question || scenario.name;
    const page = renderStudyPage({
      ...shortenComparePaths(io, request, { title, subject, command, study, notes }),
      formatReplay: (...run) => shortenComparePaths(io, request, formatReplay(...run)),
    });
    storeComparison(io, reportPath, request, command, json, page, [
      { name: "runs.csv", contents: formatRunsCsv(study) },
    ]);
    discard();
  }
  const [width, paint] = [getOutputWidth(io.out), createPaint(io.out, io, flags.color)];
  const { verbose } = flags;
  const notes = describeSeedResults(results, verbose);
  const metrics =
    verbose &&
    omitRepeatedMetrics([...new Set([...study.leadMetrics, ...comparedMetrics])], points);
  const [reason = emptyReason] = results.systems.flatMap(
    ({ name, violation, expectations = [] }) => [
      ...(violation ? [`${name} violated a guarantee on seed ${violation.seed}`] : []),
      ...expectations
        .filter((each) => each.verdict === "broken" && verdict === "broken")
        .map(({ label, seed }) => `${name} did not meet "${label}" on seed ${seed}`),
    ],
  );
  const sentence = [unchecked ? reason?.replace(/\.$/, "") : reason, unchecked]
    .filter(Boolean)
    .join(". ");
  const wrap = (text: string): string => renderParagraph(text, width);
  const renderText = (shown: number): string => {
    const omitted = shown < notes.length ? `${countOf(notes.length - shown, "more note")}, ` : "";
    const text = [
      wrap(subject),
      wrap(results.question),
      `${renderLayout(createStudyLayout(study, { paint, width, formatReplay, verbose, metrics }), paint, width)}\n`,
      ...notes.slice(0, shown).map(wrap),
      verbose
        ? `\n${renderColumnNotes(results.systems, describeSetup, paint, width)}\n`
        : wrap(
            `--verbose shows ${omitted}the passed checks, every metric and each system's setup.`,
          ),
      reportPath === undefined ? "" : `report: ${printable(displayPath(io, reportPath))}\n`,
      renderStudyOutcome(study, paint),
      `verdict: ${paint.verdict[verdict](verdict)}${sentence && ` — ${printable(sentence)}`}\n`,
      `replay: ${printable(command)}\n`,
    ].join("");
    const fits = verbose || shown <= 1 || text.split("\n").length <= maxLines + 1;
    return fits ? text : renderText(shown - 1);
  };
  io.out.write(flags.json ? `${printableJson(json, 2)}\n` : renderText(notes.length));
  return exitCode[verdict];
}
