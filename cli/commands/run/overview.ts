/** `run A B C`: stores each scenario as an ordinary run, and summarizes them in one scorecard. */

import { join } from "node:path";
import { shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import {
  createOverviewScorecard,
  summarizeRuns,
} from "../../../properties/outcome/run-scorecard.ts";
import { getMetrics } from "../../../properties/results/metric-aliases.ts";
import {
  type OverviewRun,
  overviewMarker,
  renderOverview,
} from "../../../reports/overview-page.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import { toFileNamePart } from "../../catalog/user-scenario/path.ts";
import { relativeUrl, tryReadFile } from "../../files/folders.ts";
import { replaceFile } from "../../files/write-file.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { UsageError } from "../../process/usage-error.ts";
import { clearEarlierOutput } from "../../run-store/earlier-output.ts";
import { formatRunOptions } from "../../run-store/replay-command.ts";
import {
  chooseFolder,
  displayPath,
  linkLatest,
  withFolderWriteError,
} from "../../run-store/store.ts";
import { listInputPaths } from "../../run-store/stored-inputs.ts";
import { type Io, withoutOutput } from "../../terminal/io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { renderScorecardText } from "../../terminal/scorecard-text.ts";
import {
  createPaint,
  getOutputWidth,
  renderParagraph,
  renderVerdict,
} from "../../terminal/terminal.ts";
import { updateStoreIndex } from "../stored/store-index.ts";
import { summarizeChecks } from "./check-summary.ts";
import { formatRequestedMetrics, runOnce } from "./run-once.ts";
import type { RunRequest } from "./run-request.ts";

export async function runOverview(io: Io, requests: readonly RunRequest[]): Promise<ExitCode> {
  const { flags } = requests[0]!;
  const files = flags.report ? chooseFiles(io, requests) : undefined;
  const options = { isOverview: true, keepsSweep: flags.baseline === true };
  const clear =
    files &&
    (() => withFolderWriteError(io, files.root, () => clearEarlierOutput(files.root, options)));
  const printsRuns = !flags.json && (flags.verbose || flags.bill || flags.prices || flags.advise);
  const runs: (OverviewRun & Awaited<ReturnType<typeof runOnce>>)[] = [];
  for (const [index, request] of requests.entries()) {
    const out = files?.folders[index];
    const own = { ...request, flags: { ...flags, ...(out && { out }) } };
    const run = await runOnce(
      printsRuns ? io : withoutOutput(io),
      own,
      index === 0 ? clear : undefined,
    );
    if (printsRuns) io.out.write("\n");
    runs.push({ ...run, report: out && relativeUrl(files.root, join(out, "report.html")) });
  }
  const results = runs.map(({ result }) => result);
  const replay = formatReplay(requests) ?? results.map((each) => each.replay).join("; ");
  if (files) {
    const paths = requests.flatMap(({ scenario, parameters }) =>
      listInputPaths(scenario, parameters),
    );
    const page = renderOverview(
      ...shortenPaths([runs, replay] as const, io.directory, paths),
      flags.metrics,
    );
    withFolderWriteError(io, files.root, () => replaceFile(files.page, [page]));
    if (flags.out === undefined) {
      linkLatest(io, files.root);
      updateStoreIndex(io);
    }
  }
  const report = files ? displayPath(io, files.page) : null;
  const { verdict, sentence } = summarizeRuns(results);
  const [paint, width] = [createPaint(io.out, io, flags.color), getOutputWidth(io.out)];
  const ending = `${renderVerdict(verdict, printable(sentence), paint)}replay: ${printable(replay)}\n`;
  if (flags.json) {
    const documents = runs.map(({ json }) => json);
    io.out.write(`${printableJson({ verdict, sentence, report, replay, runs: documents }, 2)}\n`);
  } else if (flags.quiet && !flags.metrics) io.out.write(ending);
  else {
    const scorecard = createOverviewScorecard(results, flags.metrics);
    const cases = results.flatMap((each) => each.cases);
    const missing = flags.metrics?.filter(
      (name) => !cases.some((each) => name in getMetrics(each)),
    );
    const notes = [
      ...formatRequestedMetrics({ cases }, missing).map((field) => field.join(": ")),
      ...scorecard.notes,
      summarizeChecks({ cases }),
    ].map((text) => renderParagraph(text, width));
    const link = report ? `report  ${printable(report)}\n` : "";
    io.out.write(
      `${renderScorecardText(scorecard, paint, width)}\n${notes.join("")}${link}${ending}`,
    );
  }
  // A run can also fail by missing a capacity target.
  const codes = runs.map(({ code }) => code);
  return [exitCode.broken, exitCode.unknown].find((code) => codes.includes(code)) ?? exitCode.holds;
}

/** Checks every folder before the first run starts. */
function chooseFiles(io: Io, requests: readonly RunRequest[]) {
  const root = chooseFolder(io, "overview", requests[0]!.flags.out, "overview.html");
  const page = join(root, "overview.html");
  if (tryReadFile(page)?.includes(overviewMarker) === false)
    throw new UsageError(
      `${displayPath(io, page)} was not written by a run: expected an empty or new folder`,
    );
  // Files in different directories can have the same name.
  const folders = requests.map(({ scenario: { name } }, index) =>
    chooseFolder(io, name, join(root, `${index + 1}-${toFileNamePart(name)}`)),
  );
  return { root, page, folders };
}

/** Returns undefined if the files have different seeds, which one command cannot give. */
function formatReplay(requests: readonly RunRequest[]): string | undefined {
  const { parameters, flags } = requests[0]!;
  if (requests.some((each) => each.parameters.seed !== parameters.seed)) return undefined;
  const names = requests.map(({ scenario }) => shellQuote(scenario.name));
  const options = [
    `--seed ${parameters.seed}`,
    formatRunOptions(parameters),
    flags.baseline && "--baseline",
  ];
  return ["npx quorate run", ...names, ...options].filter(Boolean).join(" ");
}
