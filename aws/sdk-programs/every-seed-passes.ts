/** Runs a program in this process on many seeds, and reports the first failure in detail. */

import { counted } from "../../sim/parts/text/counted.ts";
import { suggestNearest } from "../../sim/parts/text/nearest.ts";
import { describeCallFault, findLag, isCallFault, type ProgramFault } from "../calls/call-fault.ts";
import { addBackgroundFaults } from "../calls/draw-background-faults.ts";
import { type SeedFailure, searchSeeds } from "../calls/seed-search.ts";
import { describeSummary, type SeedsSummary } from "../calls/seeds-summary.ts";
import { TableReliance } from "../calls/table-reliance.ts";
import { escapeControls } from "../calls/value-text.ts";
import { startTime } from "../clock/date.ts";
import { requireSameCopy } from "../clock/package-copy.ts";
import { describeCall } from "../failure-text/describe-call.ts";
import { findFirstDifference } from "../failure-text/first-difference.ts";
import { formatStory } from "../failure-text/format-story.ts";
import { formatTestReplay } from "../failure-text/replay-command.ts";
import { writeFailurePage } from "../failure-text/write-failure-page.ts";
import { toConsistencySettings } from "../live/consistency-options.ts";
import { planProgramFaults } from "../live/draw-program-faults.ts";
import { CallProbes } from "./call-probes.ts";
import { mainProcess } from "./program-processes.ts";
import { describeError, type Program, type ProgramRun, runProgram } from "./run-program.ts";
import { readSeedsOptions, type SeedsOptions } from "./seeds-options.ts";

/** A failure of the program, with its seed and the smallest set of faults that reproduces it. */
export class FailedSeed extends Error {
  readonly seed: number;
  /** A valid value for the `faults` option. */
  readonly faults: readonly ProgramFault[];
  /** False if the program did not fail in the same way when the seed was replayed. */
  readonly repeats: boolean;

  constructor(
    message: string,
    cause: unknown,
    seed: number,
    faults: readonly ProgramFault[],
    repeats = true,
  ) {
    super(message, { cause });
    this.name = "FailedSeed";
    this.seed = seed;
    this.faults = faults;
    this.repeats = repeats;
  }
}

/** The type includes `void` because node:test requires a test to return `Promise<void>`. */
// biome-ignore lint/suspicious/noConfusingVoidType: see above
export type TestResult = SeedsSummary & void;

/**
 * Throws a `FailedSeed` for the first seed on which the program throws. Otherwise it prints and
 * returns what it tried.
 */
export async function everySeedPasses(
  program: Program,
  options: SeedsOptions = {},
): Promise<TestResult> {
  requireSameCopy();
  if (typeof program !== "function")
    throw new TypeError("expected an async function as the first argument of everySeedPasses");
  const { tables, seeds, faults, lag, calm, atMost, page, quiet, hasExactFaults, runsProbes } =
    readSeedsOptions(options);
  const warnings: string[] = [];
  const appliedFaults = new Set<ProgramFault>();
  const probes = new CallProbes();
  const reliance = new TableReliance();
  let processes: readonly string[] = [];
  const runSeed = (seed: number, seedFaults: readonly ProgramFault[], timeLimit = atMost) =>
    runProgram(program, {
      seed,
      tables,
      settings: toConsistencySettings({ lag: findLag(seedFaults) ?? lag, calm }),
      faults: seedFaults,
      processes,
      calm,
      separatesRegions: faults === "strict",
      keepCalls: true,
      atMost: Math.min(atMost, timeLimit),
    });
  const { summary, failure } = await searchSeeds<ProgramRun>({
    seeds,
    async runOnce(seed, seedFaults) {
      const run = await runSeed(seed, seedFaults);
      for (const fault of run.appliedFaults) appliedFaults.add(fault);
      if (runsProbes || !quiet) probes.add(run);
      reliance.add(run.calls);
      return run;
    },
    planFaults(faultFreeRun) {
      processes = faultFreeRun.processes;
      warnings.push(...describeUnfinishedWork(faultFreeRun));
      if (faults === "none") return () => [];
      if (typeof faults !== "string") {
        validateProcessNames(faults, [mainProcess, ...processes]);
        return () => faults;
      }
      const consistency = { calm, hasFixedLag: lag !== undefined };
      const clock = { program: mainProcess, startTime };
      const draw = planProgramFaults(faultFreeRun, { mode: faults, ...clock, ...consistency });
      return addBackgroundFaults(draw, faultFreeRun.calls, { mode: faults, calm, processes });
    },
  });
  if (failure !== undefined) throw createFailedSeed(failure, page);
  if (typeof faults !== "string") warnings.push(...describeUnusedFaults(faults, appliedFaults));
  let notices: readonly string[] = [];
  if (runsProbes)
    notices = await probes.probe((probeFaults, timeLimit) => runSeed(0, probeFaults, timeLimit));
  else if (!quiet) notices = probes.describeSkipped(hasExactFaults);
  // `quiet` does not hide warnings. If the program made no calls, the summary counts as a warning.
  const untested = [
    calm ? reliance.describeStates("omit calm") : undefined,
    reliance.describeRegions(faults === "strict"),
  ].filter((each) => each !== undefined);
  const lines = [
    ...(quiet && summary.calls > 0 ? [] : [describeSummary(summary)]),
    ...notices,
    ...(quiet ? [] : untested.map((each) => `not tested: ${each}`)),
    ...warnings.map((each) => `warning: ${each}`),
  ];
  if (lines.length > 0) process.stderr.write(lines.map((line) => `quorate: ${line}\n`).join(""));
  return summary as TestResult;
}

function validateProcessNames(faults: readonly ProgramFault[], names: readonly string[]): void {
  for (const [index, fault] of faults.entries()) {
    if (!isCallFault(fault)) continue;
    const { kind, process } = fault;
    const where = `Fault ${index + 1} (${kind})`;
    if (!names.includes(process)) {
      throw new RangeError(
        `${where} refers to the unknown process "${process}"; ${suggestNearest(process, names)}.`,
      );
    }
    if (process === mainProcess && (kind === "crash-process" || kind === "pause-process")) {
      throw new RangeError(
        `${where} refers to the main program; expected a process started with process(name, code).`,
      );
    }
  }
}

function createFailedSeed(
  failure: SeedFailure<ProgramRun>,
  page: SeedsOptions["page"],
): FailedSeed {
  const { seed, run, repeats } = failure;
  const { calls } = run;
  const { error } = run.failure!;
  const message = describeError(error);
  const faults = failure.faults.map((fault) => describeCallFault(fault, calls));
  const cause = faults.length === 0 ? "without any faults" : "with these faults:";
  const warnings = describeReplay(failure);
  const replay = formatTestReplay(seed);
  const lines = [
    message,
    "",
    ...(repeats ? [`The program fails on seed ${seed}, ${cause}`] : []),
    ...(repeats ? faults.map((fault) => `  ${escapeControls(fault)}`) : []),
    ...warnings,
    ...formatStory(calls),
    `replay: ${replay}`,
  ];
  if (page !== false) {
    const file = writeFailurePage({ seed, message, faults, calls, replay, warnings }, page);
    lines.push(`report of requests and responses: ${file}`);
  }
  return new FailedSeed(lines.join("\n"), error, seed, failure.faults, repeats);
}

/** Returns no lines if the replay was exact. */
function describeReplay({ seed, run, replay, repeats }: SeedFailure<ProgramRun>): string[] {
  const difference = findFirstDifference(run.calls, replay.calls);
  if (repeats && difference === undefined) return [];
  const outcome =
    replay.failure === undefined
      ? "passed"
      : `failed differently (${describeError(replay.failure.error).split("\n")[0]})`;
  return [
    repeats
      ? "The replay failed in the same way, but its calls were not the same."
      : `The program failed on seed ${seed}, but the failure did not repeat: the replay ${outcome}.`,
    ...(difference ?? ["Both runs made the same calls and received the same responses."]),
    "The program depends on something that the seed does not control, such as state kept between runs.",
  ];
}

/** A run ends when the program returns, so errors in work that it did not await are never seen. */
function describeUnfinishedWork({ calls, unfinished }: ProgramRun): string[] {
  const pending = calls.filter(
    ({ process, response }) => response === undefined && !unfinished.includes(process),
  );
  const work = unfinished
    .filter((name) => name !== mainProcess)
    .map((name) => `the process "${escapeControls(name)}"`);
  if (pending.length > 0) {
    const { operation, source } = describeCall(pending[0]!, 1);
    const others = pending.length > 1 ? ` and ${counted(pending.length - 1, "other call")}` : "";
    work.push(`the ${operation} call${source === undefined ? "" : ` at ${source}`}${others}`);
  }
  return work.map(
    (each) =>
      `the program returned before ${each} finished, so later errors were not detected. Is an await missing?`,
  );
}

const describeUnusedFaults = (
  listed: readonly ProgramFault[],
  applied: ReadonlySet<ProgramFault>,
): string[] =>
  listed.flatMap((fault, index) =>
    isCallFault(fault) && !applied.has(fault)
      ? `fault ${index + 1} (${escapeControls(describeCallFault(fault))}) was not injected on any seed. That call was not made, cannot have this fault, or already has another one.`
      : [],
  );
