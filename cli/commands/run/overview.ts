/** `run A B C`: stores each scenario as an ordinary run, and prints its answer when it finishes. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { summarizeRuns } from "../../../properties/outcome/run-summary.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import { toFileNamePart } from "../../catalog/user-scenario/path.ts";
import { relativeUrl } from "../../files/folders.ts";
import type { RunParameters } from "../../formats/run-types.ts";
import { listTargetArgs } from "../../options/capacity-targets.ts";
import { listMetricNames, rejectUnknownMetrics } from "../../options/metric-names.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import {
  chooseTempFolder,
  discardFiles,
  rejectFilesInTheWay,
  removeIfEmpty,
  reserveFolder,
} from "../../run-store/output-folder.ts";
import { formatRunOptions } from "../../run-store/replay-command.ts";
import { noteOutdatedOverview } from "../../run-store/run-folder.ts";
import { choosePage } from "../../run-store/single-page.ts";
import { chooseFolder, displayPath, linkLatest } from "../../run-store/store.ts";
import { type Io, withoutOutput } from "../../terminal/io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createPaint, renderVerdict } from "../../terminal/terminal.ts";
import { updateStoreIndex } from "../stored/store-index.ts";
import { renderOverviewNotes, renderScenarioAnswer } from "./overview-text.ts";
import { announceRun } from "./run-once.ts";
import { formatRunCommand, type RunFlags, type RunRequest } from "./run-request.ts";
import { runScenarios, type ScenarioRun } from "./scenario-tasks.ts";
import { chooseFolderFor, commitRun } from "./store-run.ts";

type OverviewFiles = ReturnType<typeof chooseOverviewFiles>;

export async function runOverview(io: Io, requests: readonly RunRequest[]): Promise<ExitCode> {
  const { flags } = requests[0]!;
  const singlePage = choosePage(io, flags);
  const files = flags.report && !singlePage ? chooseOverviewFiles(io, requests) : undefined;
  // The runs are stored one by one, so two overviews in one folder would mix them.
  const lock =
    files && flags.out !== undefined
      ? reserveFolder(io, files, ".quorate-overview.lock")
      : undefined;
  try {
    return await runAndReport(io, requests, files, singlePage);
  } finally {
    lock?.release();
    if (files?.isNew) removeIfEmpty(files.root);
  }
}

async function runAndReport(
  io: Io,
  requests: readonly RunRequest[],
  files: OverviewFiles | undefined,
  singlePage: string | undefined,
): Promise<ExitCode> {
  const { flags } = requests[0]!;
  const runs = await runAndPrint(io, requests, files);
  const results = runs.map(({ result }) => result);
  const isInterrupted = runs.length < requests.length;
  if (!isInterrupted) rejectUnknownMetrics(flags.metrics, listMetricNames(results));
  const replay = formatReplay(requests);
  // The page would look like the result of the whole command.
  const page = isInterrupted ? undefined : (singlePage ?? files?.page);
  if (page) await writePage(io, requests, files ?? page, runs, replay);
  const report = page ? displayPath(io, page) : null;
  const { verdict, sentence } = isInterrupted
    ? summarizeInterruption(results, requests.length)
    : summarizeRuns(results);
  const paint = createPaint(io.out, io, flags.color);
  const hint = verdict === "holds" && !flags.verbose && !flags.quiet ? " Checks: --verbose" : "";
  const ending = `${renderVerdict(verdict, printable(sentence) + hint, paint)}replay: ${printable(replay)}\n`;
  if (flags.json) {
    const summary = { verdict, sentence, ...(isInterrupted && { interrupted: true }) };
    const documents = runs.map(({ json }) => json);
    io.out.write(`${printableJson({ ...summary, report, replay, runs: documents }, 2)}\n`);
  } else if (!printsAnswers(flags)) io.out.write(ending);
  else {
    const finished = (files?.folders ?? []).slice(0, runs.length);
    const links = report
      ? [report]
      : finished.map(({ folder }) => displayPath(io, join(folder, "report.html")));
    const lines = links.map((link) => `report  ${printable(link)}\n`);
    io.out.write(`${renderOverviewNotes(io, results, flags)}${lines.join("")}${ending}`);
  }
  return exitCode[verdict];
}

const printsAnswers = ({ json, quiet, metrics }: RunFlags): boolean =>
  !json && (!quiet || metrics !== undefined);

/**
 * Commits the files and prints the answer of each scenario in order, so that neither depends on the
 * number of threads. After an interruption, returns the runs that got this far.
 */
async function runAndPrint(
  io: Io,
  requests: readonly RunRequest[],
  files: OverviewFiles | undefined,
): Promise<readonly ScenarioRun[]> {
  const { flags } = requests[0]!;
  const printsRuns = !flags.json && (flags.verbose || flags.bill || flags.prices || flags.advise);
  const runIo = printsRuns ? io : withoutOutput(io);
  const runs: ScenarioRun[] = [];
  const printAnswer = ({ result }: ScenarioRun): void => {
    if (printsAnswers(flags)) io.out.write(renderScenarioAnswer(io, result, flags));
  };
  try {
    announceRun(runIo, requests[0]!);
    for await (const { run, written } of runScenarios(io, requests, files?.folders)) {
      if (files) commitScenario(io, requests[runs.length]!, files, runs.length);
      for (const { screen, text } of written) runIo[screen].write(text);
      if (printsRuns) io.out.write("\n");
      else printAnswer(run);
      runs.push(run);
      if (runs.length < requests.length) announceRun(runIo, requests[runs.length]!);
    }
  } finally {
    if (files && runs.length < requests.length) discardUnfinished(io, files, runs.length);
  }
  if (printsRuns) runs.forEach(printAnswer);
  return runs;
}

function commitScenario(io: Io, request: RunRequest, files: OverviewFiles, index: number): void {
  const { flags } = request;
  const staged = files.folders[index]!;
  commitRun(io, staged, { ...request, flags: { ...flags, out: staged.folder } }, files);
}

function discardUnfinished(io: Io, { root, folders }: OverviewFiles, finished: number): void {
  for (const staged of folders.slice(finished)) {
    discardFiles(staged);
    removeIfEmpty(staged.folder);
  }
  noteOutdatedOverview(
    io,
    root,
    folders.slice(0, finished).map(({ folder }) => folder),
  );
}

/** An interrupted command has not done what was requested, so it can fail but cannot pass. */
function summarizeInterruption(results: readonly RunResult[], count: number) {
  const { verdict, sentence } = summarizeRuns(results);
  const prefix = `The run was interrupted after ${results.length} of ${countOf(count, "scenario")}.`;
  return verdict === "holds"
    ? ({ verdict: "unknown", sentence: prefix } as const)
    : { verdict, sentence: `${prefix} ${sentence}` };
}

/** @param files the overview's folders, or the path of a page without them */
async function writePage(
  io: Io,
  requests: readonly RunRequest[],
  files: OverviewFiles | string,
  finished: readonly ScenarioRun[],
  replay: string,
): Promise<void> {
  const { flags } = requests[0]!;
  // The playground's code is needed only here.
  const { writeOverviewPage } = await import("./overview-page.ts");
  if (typeof files === "string") return writeOverviewPage(io, files, requests, finished, replay);
  const runs = finished.map((run, index) => ({
    ...run,
    report: relativeUrl(files.root, join(files.folders[index]!.folder, "report.html")),
  }));
  await writeOverviewPage(io, files, requests, runs, replay);
  if (flags.out === undefined) {
    linkLatest(io, files.root);
    updateStoreIndex(io);
  }
}

/** Checks every folder before the first run starts. */
export function chooseOverviewFiles(io: Io, requests: readonly RunRequest[]) {
  const root = chooseFolder(io, "overview", requests[0]!.flags.out, "overview.html");
  const page = join(root, "overview.html");
  const owner = { kind: "overview", root } as const;
  rejectFilesInTheWay(io, owner, [page]);
  // Files in different directories can have the same name.
  const folders = requests.map((request, index) => {
    const folder = join(root, `${index + 1}-${toFileNamePart(request.scenario.name)}`);
    return chooseTempFolder(chooseFolderFor(io, request, folder));
  });
  return { ...owner, isNew: !existsSync(root), page, folders };
}

function formatReplay(requests: readonly RunRequest[]): string {
  const { parameters, flags } = requests[0]!;
  // One command cannot give the files different seeds.
  const formatSeed = ({ seed, shrunk }: RunParameters) => !shrunk && `--seed ${seed}`;
  if (requests.some((each) => formatSeed(each.parameters) !== formatSeed(parameters))) {
    const suffix = flags.baseline ? " --baseline" : "";
    return requests.map((each) => formatRunCommand(each) + suffix).join("; ");
  }
  const names = requests.map(({ scenario }) => shellQuote(scenario.name));
  const options = [
    formatSeed(parameters),
    formatRunOptions(parameters),
    ...listTargetArgs(flags),
    flags.baseline && "--baseline",
  ];
  return ["npx quorate run", ...names, ...options].filter(Boolean).join(" ");
}
