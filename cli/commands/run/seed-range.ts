/** Runs every seed in a range sequentially and counts the verdicts. */

import { createHash } from "node:crypto";
import type { SearchEvidence } from "../../../properties/evidence.ts";
import type { Verdict } from "../../../properties/property.ts";
import type { RunResult } from "../../../properties/result.ts";
import {
  SearchTotals,
  type SearchVerdict,
  seedOutcome,
  seedVerdict,
} from "../../../scenarios/engine/search-verdict.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { estimateFailureRate, type FailureRateInterval } from "../../failure-rate.ts";
import type { Io } from "../../io.ts";
import type { SeedRange } from "../../options/seed.ts";
import { scratchFile } from "../../run-store/scratch-file.ts";
import { createProgress } from "../../terminal/progress.ts";
import type { RunRequest } from "./run-request.ts";
import { runSeed } from "./run-seed.ts";
import { createTally, type TallyRow } from "./tally.ts";

/** The summary of a run over many seeds, as printed by `--seeds A..B --json`. */
export interface Campaign {
  readonly scenario: string;
  /**
   * The hash for the first seed. A scenario with random faults has a different hash for each seed.
   */
  readonly configHash: string;
  /** A hash of the fingerprints of all seeds, in order. */
  readonly fingerprint: string;
  readonly verdict: Verdict;
  /** A one-sentence summary of the verdict. */
  readonly sentence: string;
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

/** Runs all seeds, and continues after a failure. */
export function runSeedRange(io: Io, request: RunRequest, seeds: SeedRange): Campaign {
  const accumulator = createAccumulator();
  const totals = new SearchTotals();
  const progress = createProgress(io, !request.flags.quiet);
  for (let seed = seeds.first; seed <= seeds.last; seed += 1) {
    const { broken } = accumulator.failures;
    progress.show(() => `seed ${seed} of ${seeds.first} to ${seeds.last}, ${broken} failed so far`);
    const scratch = scratchFile();
    const { output, replay } = runSeed(request, { seed, record: false, scratch });
    scratch.close();
    accumulator.add(output.recording.result, replay);
    totals.add(seedOutcome(output.recording.result));
  }
  progress.done();
  const { configHash, events, failures, failing, fingerprints, tally } = accumulator;
  const rows = tally.rows();
  const runs = seeds.last - seeds.first + 1;
  const search = totals.decide();
  return {
    scenario: request.scenario.name,
    configHash: configHash(),
    fingerprint: fingerprints.digest("hex").slice(0, 16),
    verdict: search.verdict,
    sentence: search.emptyReason ?? describeVerdict(search, failures, runs),
    seeds: { ...seeds, count: runs },
    failures,
    failureShare: estimateFailureRate(failures.broken, runs),
    failing,
    rows,
    events: events(),
    evidence: search.evidence,
  };
}

/** Creates an accumulator for the results of the seeds. */
function createAccumulator() {
  const tally = createTally();
  const fingerprints = createHash("sha256");
  const failing: Failure[] = [];
  const failures = { broken: 0, unknown: 0 };
  let events = 0;
  let configHash: string | undefined;
  return {
    tally,
    fingerprints,
    failing,
    failures,
    events: () => events,
    configHash: () => configHash ?? "",
    add(result: RunResult, replay: string): void {
      const { seed, sentence } = result;
      configHash ??= result.configHash;
      tally.add(result);
      fingerprints.update(`${seed} ${result.fingerprint}\n`);
      events += result.events;
      const verdict = seedVerdict(result);
      if (verdict === "holds") return;
      failures[verdict] += 1;
      if (failing.length < maxFailures) failing.push({ seed, verdict, sentence, replay });
    },
  };
}

/**
 * `blocked` counts the seeds on which faults left nothing to check. `idle` lists the checks that
 * were expected to fail but failed on no seed.
 */
function describeVerdict(
  { verdict, blocked, idle: [unfailedControl] }: SearchVerdict,
  { broken, unknown }: Campaign["failures"],
  runs: number,
): string {
  if (broken > 0) return `a check failed on ${broken} of ${counted(runs, "seed")}.`;
  if (verdict === "holds" && blocked > 0) {
    return `no check failed on any of ${counted(runs, "seed")}; faults left nothing to check on ${blocked}.`;
  }
  if (unknown > 0) return `a check was undecided on ${unknown} of ${counted(runs, "seed")}.`;
  if (unfailedControl !== undefined) {
    return `${unfailedControl.property} was expected to fail, but did not fail on any of ${counted(runs, "seed")}.`;
  }
  return `no check failed on any of ${counted(runs, "seed")}.`;
}
