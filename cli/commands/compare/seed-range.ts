import { createHash } from "node:crypto";
import { mkdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { comparedMetrics } from "../../../properties/metrics/metric-labels.ts";
import { countOf } from "../../../properties/outcome/number-text.ts";
import type { Comparison } from "../../../properties/results/comparison-result.ts";
import type { FormatReplay } from "../../../properties/study/study-types.ts";
import { omitRepeatedMetrics } from "../../../properties/study/study-wording.ts";
import { describeSeedResults, describeSetup } from "../../../reports/comparison/column-text.ts";
import { formatRunsCsv } from "../../../reports/study/runs-csv.ts";
import { renderStudyPage } from "../../../reports/study/study-page.ts";
import { createComparisonStudy } from "../../../scenarios/comparison/seed-statistics.ts";
import { noteUncheckedCapacity } from "../../../scenarios/engine/study/unchecked-capacity.ts";
import { tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { filePath, isDataFile, isFile } from "../../catalog/user-scenario/path.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import type { SeedRange } from "../../options/seed.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import {
  chooseFolder,
  displayPath,
  rejectForeignCsv,
  withFolderWriteError,
} from "../../run-store/store.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createProgress } from "../../terminal/progress.ts";
import { renderStudy, renderStudyOutcome } from "../../terminal/study-text.ts";
import { createPaint, getOutputWidth, renderParagraph } from "../../terminal/terminal.ts";
import { openJournalOf } from "../sweep/journal.ts";
import { hashProgram, listScenarioTexts } from "../sweep/program-hash.ts";
import { seedComparisonToJson } from "./comparison-json.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import { compareWithSeed } from "./run-comparison.ts";
import { shortenComparePaths, storeComparison } from "./single-seed.ts";
import { renderColumnNotes } from "./table.ts";

const maxLines = 40;

/** Runs a study whose cases are the compared systems. */
export async function compareSeeds(
  io: Io,
  request: CompareRequest,
  { first, last }: SeedRange,
): Promise<ExitCode> {
  const { flags, scenario } = request;
  const folder = flags.report ? chooseFolder(io, `compare-${scenario.name}`, flags.out) : undefined;
  if (folder !== undefined) rejectForeignCsv(io, folder);
  const collector = createComparisonStudy();
  const journal =
    folder === undefined ? undefined : await openComparisonJournal(io, request, folder);
  for (const each of journal?.earlierRuns ?? []) collector.add(each);
  const next = first + (journal?.earlierRuns.length ?? 0);
  if (next > first) io.err.write(`quorate: resumed after ${countOf(next - first, "seed")}\n`);
  const progress = createProgress(io, true);
  const run = (index: number) =>
    compareWithSeed(request, next + index, (text) =>
      progress.show(() => `seed ${next + index} of ${first} to ${last}, ${text()}`),
    );
  const input = { ...request.input, chosen: { ...request.input.chosen, seed: next } };
  const tasks = { kind: "seeds", input, count: last - next + 1, run } as const;
  for await (const each of runTasks(io, request.parallelism, tasks)) {
    if (journal) withFolderWriteError(io, folder!, () => journal.append(each));
    collector.add(each);
  }
  progress.done();
  const { results, study: measured, verdict, emptyReason } = collector.finish();
  const study = noteUncheckedCapacity(measured, [scenario]);
  const command = formatCompareReplay(request, "--seeds", `${first}..${last}`);
  const formatReplay: FormatReplay = (_, seed) => formatCompareReplay(request, "--seed", `${seed}`);
  const { outcome, points } = study;
  const json = { ...seedComparisonToJson(results, command), verdict, outcome, points };
  if (folder !== undefined) {
    const notes = describeSeedResults(results, true);
    const [title, version] = [results.question, `${results.tool} ${results.version}`];
    const page = renderStudyPage({
      ...shortenComparePaths(io, request, { title, version, command, study, notes }),
      formatReplay: (...run) => shortenComparePaths(io, request, formatReplay(...run)),
    });
    storeComparison(io, folder, request, command, json, [
      { name: "report.html", contents: [page] },
      { name: "runs.csv", contents: formatRunsCsv(study) },
    ]);
    withFolderWriteError(io, folder, () => journal?.discard());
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
  const wrap = (text: string): string => renderParagraph(text, width);
  const renderText = (shown: number): string => {
    const omitted = shown < notes.length ? `${countOf(notes.length - shown, "more note")}, ` : "";
    const text = [
      wrap(`${scenario.name}, seeds ${first} to ${last}`),
      `${wrap(results.question)}\n`,
      `${renderStudy(study, { paint, width, formatReplay, verbose, metrics })}\n`,
      ...notes.slice(0, shown).map(wrap),
      verbose
        ? `\n${renderColumnNotes(results.systems, describeSetup, paint, width)}\n`
        : wrap(
            `--verbose shows ${omitted}the passed checks, every metric and each system's setup.`,
          ),
      folder === undefined ? "" : `report: ${displayPath(io, `${folder}/report.html`)}\n`,
      renderStudyOutcome(study, paint),
      `verdict: ${paint.verdict[verdict](verdict)}${reason ? ` — ${printable(reason)}` : ""}\n`,
      `replay: ${printable(command)}\n`,
    ].join("");
    const fits = verbose || shown <= 1 || text.split("\n").length <= maxLines + 1;
    return fits ? text : renderText(shown - 1);
  };
  io.out.write(flags.json ? `${printableJson(json, 2)}\n` : renderText(notes.length));
  return exitCode[verdict];
}

/**
 * The name of the journal identifies all inputs. It needs no lock, because processes that share it
 * write the same lines, and the reader stops at the first seed that is out of order.
 */
async function openComparisonJournal(io: Io, request: CompareRequest, folder: string) {
  const { name, flags, load, faults, seeds } = request.input;
  const files = isFile(name) ? [resolve(io.directory, filePath(name))] : [];
  const texts = isDataFile(name) && (await listScenarioTexts(io.directory, name));
  const inputs = [
    request.replayWords,
    load,
    faults,
    seeds,
    texts,
    hashProgram(io.scenarios, files),
  ];
  const hash = createHash("sha256").update(JSON.stringify(inputs)).digest("hex").slice(0, 16);
  // The default folder has a new name on each invocation.
  const parent = flags.out === undefined ? dirname(folder) : folder;
  let nextSeed = request.seed;
  return withFolderWriteError(io, parent, () => {
    mkdirSync(parent, { recursive: true });
    const header = JSON.stringify({ tool: "quorate", is: "journal", hash });
    return openJournalOf(join(parent, `journal-${hash}.jsonl`), header, (text) => {
      const line = tryParseJson(text) as Comparison | undefined;
      return line?.seed === nextSeed++ ? line : undefined;
    });
  });
}
