import { describeSearchEvidence } from "../../../properties/outcome/evidence.ts";
import { verdictSymbols } from "../../../reports/summary/layout.ts";
import { countText } from "../../../sim/parts/text/number-text.ts";
import type { SeedRange } from "../../formats/run-types.ts";
import { parseParallelism } from "../../options/jobs.ts";
import { renderLogSummary } from "../../options/workload/workload-lines.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { renderStudyOutcome } from "../../terminal/study-text.ts";
import {
  createPaint,
  getOutputWidth,
  type Paint,
  renderFields,
  renderVerdict,
  table,
} from "../../terminal/terminal.ts";
import { runSweep } from "../sweep/run-sweep.ts";
import { renderReplays } from "../sweep/search-text.ts";
import type { SweepFormatter, SweepReport } from "../sweep/sweep-output.ts";
import { addVariants, type SweepRequest } from "../sweep/sweep-request.ts";
import { describeFindings, listCheckNotes, renderFailureRate } from "../sweep/terminal-output.ts";
import { summarizeCampaign } from "./campaign-summary.ts";
import { listInputs, renderQuestion, renderRunHeader } from "./header.ts";
import { canCopyWorkload, type RunRequest, warnAboutUnusedJobs } from "./run-request.ts";
import { rowVerdict, type TallyRow } from "./tally.ts";

/** Performs `run --seeds`, `--vary` or `--baseline` as a sweep. */
export async function runCampaign(
  io: Io,
  request: RunRequest,
  seeds: SeedRange,
  requested = [request.scenario],
): Promise<ExitCode> {
  const { flags, input } = request;
  const { scenario: _name, seed: _, mode, ...options } = request.parameters;
  const usesThreads = canCopyWorkload(request);
  if (!usesThreads) warnAboutUnusedJobs(io, request);
  if (flags.quiet && !flags.json) io.out.write(renderLogSummary(input, getOutputWidth(io.out)));
  const sharedOptions = { ...options, ...(mode === "check" && { mode }) };
  const scenarios = requested.map(({ name }) => name).sort((one, other) => (one < other ? -1 : 1));
  const sweep: SweepRequest = {
    plan: await addVariants(io, { scenarios, seeds, manner: sharedOptions }, flags),
    requested,
    parallelism: parseParallelism(usesThreads ? flags.jobs : "1"),
    redis: undefined,
    budget: undefined,
    inputs: { isCampaign: true, ...(input && { workload: input.workload }) },
    // A shrunk scenario has neither --workload nor --check.
    flags: {
      ...flags,
      shrink: flags.shrink !== false && flags.report && !flags.page && !input && !flags.check,
    },
  };
  if (requested.length > 1) return exitCode[(await runSweep(io, { ...sweep, inputs: {} })).verdict];
  const formatter = createCampaignFormatter(io, { ...request, seeds });
  // On the main thread, a signal waits for the current run.
  const { receivesSignals: __, ...mainThreadIo } = io;
  return exitCode[(await runSweep(usesThreads ? io : mainThreadIo, sweep, formatter)).verdict];
}

function createCampaignFormatter(io: Io, request: RunRequest): SweepFormatter {
  const { color, verbose } = request.flags;
  const paint = createPaint(io.out, io, color);
  const width = getOutputWidth(io.out);
  return {
    renderHeader: () => (verbose ? renderRunHeader : renderQuestion)(request, paint, width),
    describeFindings(report) {
      if (!verbose) {
        const evidence = report.study
          ? { lines: listCheckNotes(report) }
          : describeFindings(report, { paint, width });
        return { ...evidence, tables: [listInputs(request)] };
      }
      const { rows, evidence } = summarizeCampaign(report);
      return {
        tables: [
          renderCheckTable(rows, paint, width),
          renderFields(describeSearchEvidence(evidence, false), width),
        ],
      };
    },
    renderEnding: (report) => renderSummary(io, request, report, paint),
    toJson: summarizeCampaign,
  };
}

function renderCheckTable(rows: readonly TallyRow[], paint: Paint, width: number): string {
  const head = ["case", "check", "expected", "holds", "broken", "unknown", "verdict"];
  return table(
    [
      head.map((text) => ({ text, paint: paint.dim })),
      ...rows.map((row) => {
        const verdict = rowVerdict(row);
        return [
          { text: row.case },
          { text: row.property },
          { text: row.expected },
          { text: countText(row.holds) },
          { text: countText(row.broken) },
          { text: countText(row.unknown) },
          { text: formatVerdict(row), paint: paint.verdict[verdict] },
        ];
      }),
    ],
    width,
  );
}

/** A row that passes can predict data loss or throttling, so it gets no check mark. */
function formatVerdict(row: TallyRow): string {
  const verdict = rowVerdict(row);
  if (verdict !== "holds") return `${verdictSymbols[verdict]} ${verdict}`;
  return row.expected === "broken" ? "as predicted" : verdict;
}

function renderSummary(io: Io, { flags }: RunRequest, report: SweepReport, paint: Paint): string {
  const { verdict, sentence, failing } = summarizeCampaign(report);
  const outcome = report.study ? renderStudyOutcome(report.study, paint, flags.quiet) : "";
  const verdictLine = outcome + renderVerdict(verdict, sentence, paint);
  const first = failing.find((each) => each.verdict === "broken") ?? failing[0];
  if (flags.quiet)
    return first === undefined ? verdictLine : `replay: ${printable(first.replay)}\n${verdictLine}`;
  const firstFailure =
    first && `first failure: ${printable(first.sentence)}\nreplay: ${printable(first.replay)}\n`;
  // A search has opened with its failures. Scripts expect the command of a run, not a shrunk file.
  const failures = report.study
    ? firstFailure
    : renderReplays(io, report.summary, [], flags.verbose);
  return `${renderFailureRate(report)}${verdictLine}${failures ?? ""}`;
}
