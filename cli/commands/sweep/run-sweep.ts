import { basename } from "node:path";
import { probePlacements } from "../../../scenarios/engine/placement.ts";
import { countText } from "../../../sim/parts/text/number-text.ts";
import { countPlannedRuns, type SweepPlan } from "../../formats/sweep-plan.ts";
import { watchInterruption } from "../../process/interruption.ts";
import { UsageError } from "../../process/usage-error.ts";
import { choosePage, writePage } from "../../run-store/single-page.ts";
import type { Io } from "../../terminal/io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createPaint, getOutputWidth } from "../../terminal/terminal.ts";
import { updateStoreIndex } from "../stored/store-index.ts";
import { formatReproCommand } from "./failure-groups.ts";
import { openRedisWorkers } from "./redis/redis-workers.ts";
import { createResultsHeader } from "./results-file.ts";
import { type SweepListener, scheduleRuns } from "./scheduler.ts";
import { isSearchPlan } from "./search-text.ts";
import { shrinkGroups } from "./shrink-groups.ts";
import { type Summary, summarizeSweep } from "./summary.ts";
import {
  openSweepFolder,
  type SweepFolder,
  storeSweep,
  type Timing,
  writeSweepPage,
} from "./sweep-folder.ts";
import {
  createSweepFormatter,
  hasBriefOutput,
  renderResultPaths,
  renderResults,
  renderShrunkFailures,
  type SweepFormatter,
} from "./sweep-output.ts";
import { renderSinglePage } from "./sweep-page.ts";
import type { SweepRequest } from "./sweep-request.ts";
import { collectStudy, resolveMetrics } from "./sweep-study.ts";
import { openLocalWorkers, type SweepWorkers } from "./sweep-workers.ts";
import { createNewFailureRenderer } from "./terminal-output.ts";

/**
 * Performs the remaining runs of the plan, stores the results and prints the summary. An open-ended
 * sweep runs until its time budget is used up rather than to a given seed. A long sweep also
 * logs failures when it finds them. SIGINT or SIGTERM ends the search or the shrinking, and the results so far
 * are stored and printed.
 */
export async function runSweep(
  io: Io,
  request: SweepRequest,
  formatter = createSweepFormatter(io, request),
): Promise<Summary> {
  const { plan, parallelism, redis } = request;
  const inputs = { sharedOptions: plan.manner, ...request.inputs };
  // Connect first, so that nothing is written if the Redis server is unreachable.
  const workers = await (redis === undefined
    ? openLocalWorkers(io, inputs, parallelism, request.hasShortRuns)
    : openRedisWorkers(io, redis, plan));
  try {
    const folder = await openFolderIfWanted(io, request);
    try {
      return await sweepInto(io, folder, request, workers, formatter);
    } finally {
      folder?.release();
    }
  } finally {
    await workers.close();
  }
}

async function openFolderIfWanted(io: Io, request: SweepRequest): Promise<SweepFolder | undefined> {
  const { flags, inputs } = request;
  if (flags.report === false || flags.page !== undefined) return undefined;
  return openSweepFolder(io, request).catch((error) => {
    // `run --seeds` also works in a read-only directory, and twice at the same time.
    if (!inputs?.isCampaign || flags.out || !(error instanceof UsageError)) throw error;
    io.err.write(`quorate: warning: the results are not stored: ${printable(error.message)}\n`);
    return undefined;
  });
}

async function sweepInto(
  io: Io,
  folder: SweepFolder | undefined,
  request: SweepRequest,
  workers: SweepWorkers,
  formatter: SweepFormatter,
): Promise<Summary> {
  const { parallelism, redis, flags, isOpenEnded = false } = request;
  const printsDetails = !flags.json && !flags.quiet;
  const header = printsDetails ? `${formatter.renderHeader().trimEnd()}\n` : "";
  // Only an answer stands directly below the question. A search can print failures before it.
  const endsWithQuestion =
    printsDetails && request.inputs?.isCampaign === true && hasBriefOutput(request);
  io.out.write(header && !endsWithQuestion ? `${header}\n` : header);
  // Workers cannot print the probes' notes. A matrix has its own faults and placement.
  for (const each of request.plan.matrix ? [] : request.requested)
    probePlacements(each, request.plan.manner.maxEvents);
  const interruption = watchInterruption(io);
  const resumed = folder?.journal.earlierRuns.length ?? 0;
  if (printsDetails && resumed > 0)
    io.out.write(`resumed  ${countText(resumed)} runs were already complete\n`);

  const started = io.now().getTime();
  const outcome = await scheduleRuns(io, request, folder?.journal, workers, {
    interruption,
    ...createFailureLog(io, request),
  });
  const isInterrupted = interruption.aborted && !outcome.isComplete;
  const seconds = (io.now().getTime() - started) / 1_000;
  const { seeds } = request.plan;
  const lastSeed = isOpenEnded ? (outcome.lines.at(-1)?.seed ?? seeds.first) : seeds.last;
  const plan: SweepPlan = {
    ...request.plan,
    seeds: { ...seeds, last: lastSeed },
    ...(isInterrupted && { interrupted: true }),
    ...(outcome.stoppedAtFailure && { stoppedAtFailure: true }),
  };
  const { lines } = outcome;
  const study = collectStudy(plan, lines);
  const metrics = resolveMetrics(io, study, flags.metrics);
  const countsSeeds = request.inputs?.isCampaign && !plan.vary && !plan.baseline;
  const summary = summarizeSweep(plan, lines, study, countsSeeds ? "seed" : "run");
  const results = { head: createResultsHeader(plan, request.requested), lines };
  const timing: Timing = {
    seconds,
    ...(redis === undefined ? { jobs: parallelism.jobs } : {}),
    runs: outcome.newRunCount,
  };
  const stored =
    folder && storeSweep(io, folder, results, study, summary, timing) ? folder : undefined;
  const page = choosePage(io, flags);
  if (page !== undefined) writePage(io, page, renderSinglePage(io.directory, results, study));
  const report = { plan, lines, summary, study, folder: stored, page };
  const text = printsDetails
    ? renderResults(
        report,
        [
          formatter.describeFindings(report),
          { closing: renderResultPaths(io, request, report, timing) },
        ],
        {
          paint: createPaint(io.out, io, flags.color),
          width: getOutputWidth(io.out),
          verbose: flags.verbose,
          metrics,
          // `run --seeds` is a study if its runs have metrics.
          isSearch: isSearchPlan(plan) && !(request.inputs?.isCampaign && study),
          followsQuestion: endsWithQuestion,
        },
      )
    : undefined;
  if (text) io.out.write(text.opening);
  if (
    isOpenEnded &&
    lastSeed === seeds.last &&
    summary.broken === 0 &&
    seconds * 1_000 < request.budget!
  ) {
    io.err.write(
      `The search reached its limit of ${countText(countPlannedRuns(plan))} runs early. Continue with --first-seed ${lastSeed + 1}.\n`,
    );
  }
  const shrunk =
    stored === undefined
      ? []
      : await shrinkGroups(io, stored.path, request, summary.groups, workers, interruption);
  if (interruption.aborted && summary.broken > 0 && flags.shrink && !flags.quiet)
    io.err.write(
      "The interruption came before shrinking had finished. Use `quorate shrink` with a failing seed.\n",
    );
  if (folder !== undefined) {
    // A shrunk scenario of an earlier sweep can have the same seed and check, but other options.
    const names = shrunk.map(({ path }) => basename(path));
    if (names.length > 0) writeSweepPage(io, folder.path, results, study, names);
    if (flags.out === undefined) updateStoreIndex(io);
    if (outcome.isComplete || (isOpenEnded && !isInterrupted)) folder.journal.discard();
    else folder.journal.close();
  }

  if (text) io.out.write(text.renderRest?.(shrunk) ?? renderShrunkFailures(io, request, shrunk));
  io.out.write(
    flags.json
      ? `${printableJson(formatter.toJson(report, shrunk), 2)}\n`
      : formatter.renderEnding(report, shrunk),
  );
  return summary;
}

/** A shorter sweep is not worth interrupting, so it shows a failure only in its results. */
const failureLogDelayMs = 5_000;

/** Standard output opens with the answer or holds only JSON, so the log goes to standard error. */
function createFailureLog(io: Io, request: SweepRequest): Omit<SweepListener, "interruption"> {
  const { plan, flags } = request;
  // The answer would at once repeat the failure that ends a search.
  const endsAtFailure = flags.stopOnFailure || countPlannedRuns(plan) === 1;
  let isSilent = flags.quiet || plan.matrix !== undefined || (endsAtFailure && !flags.json);
  const isBrief = hasBriefOutput(request) && !flags.json;
  const render = createNewFailureRenderer(createPaint(io.err, io, flags.color));
  const printsFrom = flags.json ? 0 : io.now().getTime() + failureLogDelayMs;
  let pending = "";
  return {
    describeRun(line) {
      if (isSilent) return "";
      if (line.verdict !== "holds" && !(isBrief && pending)) {
        const broken = isBrief ? line.broken.slice(0, 1) : line.broken;
        pending += render({ ...line, broken }, formatReproCommand(line, plan));
      }
      if (pending === "" || io.now().getTime() < printsFrom) return "";
      const text = pending;
      [pending, isSilent] = ["", isBrief];
      return text;
    },
    print: (text) => io.err.write(text),
  };
}
