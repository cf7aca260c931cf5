/** Runs every seed of a range, one after the other, and counts what came out. */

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
import { type FailureShare, failureShare } from "../../failure-share.ts";
import type { Io } from "../../io.ts";
import type { SeedRange } from "../../options/seed.ts";
import { scratchFile } from "../../run-store/scratch-file.ts";
import { progressOn } from "../../terminal/progress.ts";
import type { RunRequest } from "./run-request.ts";
import { runSeed } from "./run-seed.ts";
import { newTally, type Row } from "./tally.ts";

/** What many seeds came to: `--seeds A..B --json`. */
export interface Campaign {
  readonly scenario: string;
  /** Of the first seed: a scenario whose random faults are drawn has another for each. */
  readonly configHash: string;
  /** Over the fingerprints of all seeds, in their order. */
  readonly fingerprint: string;
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly seeds: SeedRange & { readonly count: number };
  /** Seeds on which a check failed, or could not be judged. */
  readonly failures: { readonly broken: number; readonly unknown: number };
  /** 95 % confidence: of all seeds, the share on which a check breaks. */
  readonly failureShare: FailureShare;
  /** The first hundred of them. */
  readonly failing: readonly Failure[];
  readonly rows: readonly Row[];
  readonly events: number;
  readonly evidence: SearchEvidence;
}

export interface Failure {
  readonly seed: number;
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly replay: string;
}

const mostFailures = 100;

/** Does not stop at the first seed that fails. */
export function judgeSeeds(io: Io, request: RunRequest, seeds: SeedRange): Campaign {
  const count = newCount();
  const totals = new SearchTotals();
  const progress = progressOn(io, !request.flags.quiet);
  for (let seed = seeds.first; seed <= seeds.last; seed += 1) {
    const { broken } = count.failures;
    progress.show(() => `seed ${seed} of ${seeds.first} to ${seeds.last}, ${broken} broken so far`);
    const scratch = scratchFile();
    const { output, replay } = runSeed(request, { seed, record: false, scratch });
    scratch.close();
    count.add(output.recording.result, replay);
    totals.add(seedOutcome(output.recording.result));
  }
  progress.done();
  const { configHash, events, failures, failing, fingerprints, tally } = count;
  const rows = tally.rows();
  const runs = seeds.last - seeds.first + 1;
  const search = totals.decide();
  return {
    scenario: request.scenario.name,
    configHash: configHash(),
    fingerprint: fingerprints.digest("hex").slice(0, 16),
    verdict: search.verdict,
    sentence: search.emptyReason ?? sentenceOf(search, failures, runs),
    seeds: { ...seeds, count: runs },
    failures,
    failureShare: failureShare(failures.broken, runs),
    failing,
    rows,
    events: events(),
    evidence: search.evidence,
  };
}

/** What is counted while the seeds go by. */
function newCount() {
  const tally = newTally();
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
      if (failing.length < mostFailures) failing.push({ seed, verdict, sentence, replay });
    },
  };
}

function sentenceOf(
  { verdict, blocked, idle: [idle] }: SearchVerdict,
  { broken, unknown }: Campaign["failures"],
  runs: number,
): string {
  if (broken > 0) return `a check failed on ${broken} of ${counted(runs, "seed")}.`;
  if (verdict === "holds" && blocked > 0) {
    return `no check failed on any of ${counted(runs, "seed")}; faults left nothing to check on ${blocked}.`;
  }
  if (unknown > 0) return `a check could not be judged on ${unknown} of ${counted(runs, "seed")}.`;
  if (idle !== undefined) {
    return `${idle.property} was expected to fail, and failed on none of ${counted(runs, "seed")}.`;
  }
  return `no check failed on any of ${counted(runs, "seed")}.`;
}
