import { describeSearchEvidence } from "../../../properties/evidence.ts";
import { countText } from "../../../properties/number-text.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import { describeFailureRate } from "../../failure-rate.ts";
import type { Io } from "../../io.ts";
import type { SeedRange } from "../../options/seed.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import {
  createPaint,
  getOutputWidth,
  type Paint,
  renderFields,
  renderVerdict,
  table,
  verdictSymbols,
} from "../../terminal/terminal.ts";
import { renderLogSummary } from "../../terminal/workload-lines.ts";
import { renderRunHeader } from "./header.ts";
import type { RunRequest } from "./run-request.ts";
import { type Campaign, runSeedRange } from "./seed-range.ts";
import { rowVerdict, type TallyRow } from "./tally.ts";

/** Runs and checks every seed in the range, and prints a summary. Does not write a run folder. */
export async function runCampaign(
  io: Io,
  request: RunRequest,
  seeds: SeedRange,
): Promise<ExitCode> {
  const { flags } = request;
  const paint = createPaint(io.out, io, flags.color);
  const printsDetails = !flags.json && !flags.quiet;
  if (printsDetails) io.out.write(renderRunHeader(request, paint, getOutputWidth(io.out)));
  else if (!flags.json) io.out.write(renderLogSummary(request.input, getOutputWidth(io.out)));
  const campaign = await runSeedRange(io, request, seeds);
  if (flags.json) io.out.write(`${printableJson(campaign, 2)}\n`);
  if (printsDetails) {
    const evidence = describeSearchEvidence(campaign.evidence, false);
    io.out.write(
      `${renderCheckTable(campaign.rows, paint, getOutputWidth(io.out))}\n${renderFields(evidence, getOutputWidth(io.out))}`,
    );
  }
  if (!flags.json) io.out.write(renderSummary(request, campaign, paint));
  return exitCode[campaign.verdict];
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

function renderSummary({ flags }: RunRequest, campaign: Campaign, paint: Paint): string {
  const { verdict, sentence, failures, failureShare, failing } = campaign;
  const verdictLine = renderVerdict(verdict, sentence, paint);
  const [first] = failing;
  if (flags.quiet)
    return first === undefined ? verdictLine : `replay: ${printable(first.replay)}\n${verdictLine}`;
  const confidence = describeFailureRate(failures.broken, failureShare);
  const firstFailure =
    first && `first failure: ${printable(first.sentence)}\nreplay: ${printable(first.replay)}\n`;
  return `\n${printable(confidence)}\n${verdictLine}${firstFailure ?? ""}`;
}
