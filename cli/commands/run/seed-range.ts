/** Runs every seed in a range and counts the verdicts. */

import { createHash } from "node:crypto";
import type { SearchEvidence } from "../../../properties/evidence.ts";
import { quoteCheckLabel } from "../../../properties/lead.ts";
import type { Verdict } from "../../../properties/property.ts";
import type { RunResult } from "../../../properties/result.ts";
import {
  SearchTotals,
  type SearchVerdict,
  seedOutcome,
  seedVerdict,
} from "../../../scenarios/engine/search-verdict.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { estimateFailureRate, type FailureRateInterval } from "../../failure-rate.ts";
import { watchInterruption } from "../../interruption.ts";
import type { Io } from "../../io.ts";
import { parseJobs } from "../../options/jobs.ts";
import { applyScenarioOptions } from "../../options/scenario-options.ts";
import type { SeedRange } from "../../options/seed.ts";
import { runUntilInterrupted } from "../../parallel/interruptible-tasks.ts";
import type { TaskRunner } from "../../parallel/task-list.ts";
import { scratchFile } from "../../run-store/scratch-file.ts";
import { createProgress } from "../../terminal/progress.ts";
import { createPaint } from "../../terminal/terminal.ts";
import { createSeedLine } from "../sweep/seed-line.ts";
import { createNewFailureRenderer } from "../sweep/terminal-output.ts";
import {
  canCopyWorkload,
  createRunOptions,
  type RunRequest,
  warnAboutUnusedJobs,
} from "./run-request.ts";
import { runSeed } from "./run-seed.ts";
import { Tally, type TallyRow } from "./tally.ts";

/** The summary of a run over many seeds, as printed by `--seeds A..B --json`. */
export interface Campaign {
  readonly scenario: string;
  /** The hash for the first seed. With random faults, each seed has a different hash. */
  readonly configHash: string;
  /** A hash of the fingerprints of all seeds, in order. */
  readonly fingerprint: string;
  readonly verdict: Verdict;
  /** A one-sentence summary of the verdict. */
  readonly sentence: string;
  /** Present if a signal ended the search early. The verdict is then never "holds". */
  readonly interrupted?: true;
  readonly seeds: SeedRange & { readonly count: number };
  /** The number of seeds on which a check failed or was undecided. */
  readonly failures: { readonly broken: number; readonly unknown: number };
  /** The 95% confidence interval for the fraction of all seeds on which a check fails. */
  readonly failureShare: FailureRateInterval;
  /** The first 100 failures. */
  readonly failing: readonly Failure[];
  /** The verdict counts of each check in each case. */
  readonly rows: readonly TallyRow[];
  readonly events: number;
  readonly evidence: SearchEvidence;
}

export interface Failure {
  readonly seed: number;
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly replay: string;
}

const maxFailures = 100;

/** The parts of a request that are plain data. Its `parameters.seed` is the first seed of the range. */
type PlainRequest = Omit<RunRequest, "scenario">;

const createSeedRangeRunner =
  (request: RunRequest): TaskRunner<RunResult> =>
  (index) => {
    const scratch = scratchFile();
    const { output } = runSeed(request, {
      seed: request.parameters.seed + index,
      record: false,
      scratch,
    });
    scratch.close();
    return output.recording.result;
  };

export async function loadSeedRangeRunner(
  io: Io,
  request: PlainRequest,
): Promise<TaskRunner<RunResult>> {
  const scenario = applyScenarioOptions(
    await findScenario(io, request.parameters.scenario),
    request.parameters,
    request.input?.workload,
  );
  return createSeedRangeRunner({ ...request, scenario });
}

function runSeeds(io: Io, request: RunRequest, count: number): AsyncGenerator<RunResult> {
  const { scenario: _, ...input } = request;
  const tasks = { kind: "seed-range", count, input, run: createSeedRangeRunner(request) } as const;
  const interruption = watchInterruption(io);
  const jobs = parseJobs(request.flags.jobs ?? "1");
  if (canCopyWorkload(request)) return runUntilInterrupted(io, tasks, interruption, jobs);
  warnAboutUnusedJobs(io, request);
  // On the main thread, a signal waits for the current run.
  const { scenarios, directory } = io;
  return runUntilInterrupted({ scenarios, directory }, tasks, interruption);
}

/** Runs all seeds until a signal arrives, and prints the first failure of each check at once. */
export async function runSeedRange(
  io: Io,
  request: RunRequest,
  seeds: SeedRange,
): Promise<Campaign> {
  const { quiet, json } = request.flags;
  const seedTotals = new SeedTotals();
  const searchTotals = new SearchTotals();
  const progress = createProgress(io, !quiet);
  const screen = json ? io.err : io.out;
  const renderNewFailures = createNewFailureRenderer(createPaint(screen, io, request.flags.color));
  const plannedRuns = seeds.last - seeds.first + 1;
  let runs = 0;
  for await (const result of runSeeds(io, request, plannedRuns)) {
    runs += 1;
    const { replay } = createRunOptions(request, result.seed, false);
    seedTotals.add(result, replay);
    searchTotals.add(seedOutcome(result));
    const text = quiet ? "" : renderNewFailures(createSeedLine(result), replay);
    if (text !== "") {
      progress.done();
      screen.write(text);
    }
    const { broken } = seedTotals.failures;
    progress.show(
      () => `seed ${result.seed} of ${seeds.first} to ${seeds.last}, ${broken} failed so far`,
    );
  }
  progress.done();
  const { configHash = "", events, failures, failing, fingerprints, tally } = seedTotals;
  const rows = tally.rows();
  const search = searchTotals.decide();
  const sentence = search.emptyReason ?? describeVerdict(search, failures, runs);
  return {
    scenario: request.scenario.name,
    configHash,
    fingerprint: fingerprints.digest("hex").slice(0, 16),
    verdict: runs < plannedRuns && search.verdict === "holds" ? "unknown" : search.verdict,
    sentence: runs < plannedRuns ? `the search was interrupted; ${sentence}` : sentence,
    ...(runs < plannedRuns && { interrupted: true }),
    seeds: { first: seeds.first, last: seeds.first + runs - 1, count: runs },
    failures,
    failureShare: estimateFailureRate(failures.broken, runs),
    failing,
    rows,
    events,
    evidence: search.evidence,
  };
}

class SeedTotals {
  readonly tally = new Tally();
  readonly fingerprints = createHash("sha256");
  readonly failing: Failure[] = [];
  readonly failures = { broken: 0, unknown: 0 };
  events = 0;
  configHash: string | undefined;

  add(result: RunResult, replay: string): void {
    const { seed, sentence } = result;
    this.configHash ??= result.configHash;
    this.tally.add(result);
    this.fingerprints.update(`${seed} ${result.fingerprint}\n`);
    this.events += result.events;
    const verdict = seedVerdict(result);
    if (verdict === "holds") return;
    this.failures[verdict] += 1;
    if (this.failing.length < maxFailures) this.failing.push({ seed, verdict, sentence, replay });
  }
}

function describeVerdict(
  { verdict, blocked: uncheckedSeeds, idle: [unfailedControl] }: SearchVerdict,
  { broken, unknown }: Campaign["failures"],
  runs: number,
): string {
  if (broken > 0) return `a check failed on ${broken} of ${counted(runs, "seed")}.`;
  if (verdict === "holds" && uncheckedSeeds > 0) {
    return `no check failed on any of ${counted(runs, "seed")}; faults left nothing to check on ${uncheckedSeeds}.`;
  }
  if (unknown > 0) return `a check was undecided on ${unknown} of ${counted(runs, "seed")}.`;
  if (unfailedControl !== undefined) {
    return `${quoteCheckLabel(unfailedControl.property, unfailedControl.label)} was expected to fail, but did not fail on any of ${counted(runs, "seed")}.`;
  }
  return `no check failed on any of ${counted(runs, "seed")}.`;
}
