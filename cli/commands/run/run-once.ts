import { billsOf } from "../../../properties/dynamodb/billing/monthly-bill.ts";
import { countText, lengthText, plainText } from "../../../properties/number-text.ts";
import type { RunResult } from "../../../properties/result.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { readingOf } from "../../options/workload-input.ts";
import { scratchFile } from "../../run-store/scratch-file.ts";
import { chooseFolder, shown } from "../../run-store/store.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { progressOn } from "../../terminal/progress.ts";
import { fields, type Paint, paintFor, widthOf } from "../../terminal/terminal.ts";
import { leftOut, logText } from "../../terminal/workload-lines.ts";
import { adviceBlock, adviceOn } from "../advise/advice.ts";
import { billBlock } from "./bill-block.ts";
import { casesTable } from "./cases-table.ts";
import { figureLines } from "./figure-lines.ts";
import { header } from "./header.ts";
import { keepRun } from "./keep-run.ts";
import { loadAnswer } from "./load-answer.ts";
import type { RunRequest } from "./run-request.ts";
import { type Ran, runSeed } from "./run-seed.ts";
import { verdictBlock, verdictLine } from "./verdict-block.ts";
import { whyItFailed } from "./why-it-failed.ts";

/** Runs one seed, shows what came out, and writes the run's folder. */
export function runOnce(io: Io, request: RunRequest): ExitCode {
  const { scenario, flags } = request;
  const folder = flags.report ? chooseFolder(io, scenario.name, flags.out) : undefined;
  const paint = paintFor(io.out, io, flags.color);
  const talks = !flags.json && !flags.quiet;
  if (talks) io.out.write(header(request, paint, widthOf(io.out)));
  else if (!flags.json) {
    if (request.seedFrom === "drawn") io.out.write(`seed ${request.asked.seed}\n`);
    io.out.write(logText(request.input, widthOf(io.out)));
  }

  const started = io.now().getTime();
  const { output, replay } = runWatched(io, request);
  const milliseconds = io.now().getTime() - started;
  const { cases } = output.recording;
  const isBilled = flags.bill === true || flags.prices !== undefined;
  const bills = isBilled && request.prices ? billsOf(cases, request.prices) : undefined;
  const result = { ...output.recording.result, ...(bills && { bill: bills }) };
  const advice = request.base && adviceOn(request.base, request, cases[0]);
  const width = widthOf(io.out);
  if (talks) {
    io.out.write(loadAnswer(request, result, width));
    io.out.write(verdictBlock(result, { paint, width, verbose: flags.verbose === true }));
    io.out.write(casesTable(result, paint, width));
  }
  if (bills !== undefined && !flags.json) io.out.write(billBlock(bills, paint, width));
  if (advice !== undefined && !flags.json) io.out.write(adviceBlock(advice, paint, width));
  if (folder !== undefined) {
    const why = whyItFailed(io, request, result);
    const recording = { ...output.recording, result, ...(why && { leastRun: why }) };
    keepRun(io, folder, request, { ...output, recording });
  }
  io.out.write(
    flags.json
      ? asJson(io, request, { ...result, ...(advice && { advice }) }, folder)
      : closing(io, request, { result, replay, folder, milliseconds }, paint),
  );
  return exitCode[result.verdict];
}

function runWatched(io: Io, request: RunRequest): Ran {
  const { asked, flags } = request;
  const progress = progressOn(io, !flags.quiet);
  try {
    return runSeed(request, {
      seed: asked.seed,
      record: flags.report || flags.checkDeterminism === true,
      scratch: scratchFile(),
      onProgress: progress.show,
    });
  } finally {
    progress.done();
  }
}

function asJson(
  io: Io,
  { input }: RunRequest,
  result: RunResult,
  folder: string | undefined,
): string {
  const document = {
    ...result,
    store: folder === undefined ? null : shown(io, folder),
    ...(input === undefined ? {} : { workload: readingOf(input) ?? { preset: input.source.from } }),
  };
  return `${printableJson(document, 2)}\n`;
}

interface Closing {
  readonly result: RunResult;
  readonly replay: string;
  readonly folder: string | undefined;
  readonly milliseconds: number;
}

/** The last lines: what everyone wants to see without scrolling. */
function closing(
  io: Io,
  { flags, input }: RunRequest,
  { result, replay, folder, milliseconds }: Closing,
  paint: Paint,
): string {
  const verdict = verdictLine(result, paint);
  const figures = figureLines(result, flags.figures);
  if (flags.quiet) {
    const asked = figures.length === 0 ? "" : fields(figures, widthOf(io.out));
    const again = result.verdict === "holds" ? "" : `replay   ${printable(replay)}\n`;
    return `${asked}${again}${verdict}`;
  }
  const { events, virtualTime, fingerprint, configHash } = result;
  const wall = milliseconds / 1_000;
  const ratio =
    wall > 0 ? `, ${plainText(virtualTime / 1e6 / wall)} times as fast as real time` : "";
  const lines: readonly (readonly [string, string])[] = [
    ...figures,
    ["ran", `${countText(events)} events in ${lengthText(virtualTime)} of virtual time`],
    ["took", `${wall.toFixed(1)} s${ratio}`],
    ["fingerprint", `${fingerprint}, config ${configHash}`],
    ...(flags.checkDeterminism && !result.sentence.startsWith("Not deterministic")
      ? [["determinism", "the same events twice, and in check mode"] as const]
      : []),
    ...leftOut(input),
    ...(folder === undefined ? [] : [["report", shown(io, `${folder}/report.html`)] as const]),
  ];
  return `\n${fields(lines, widthOf(io.out))}${verdict}replay: ${printable(replay)}\n`;
}
