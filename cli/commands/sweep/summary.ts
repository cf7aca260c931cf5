/** Summarizes a sweep from its plan and result lines alone. */

import { summarizeMatrix } from "../../../properties/fault-matrix/matrix.ts";
import type { FaultMatrix } from "../../../properties/fault-matrix/matrix-types.ts";
import type { SearchEvidence } from "../../../properties/outcome/evidence.ts";
import { describeUnchecked } from "../../../properties/outcome/unchecked-expectations.ts";
import { quoteCheckLabel } from "../../../properties/results/lead.ts";
import type { Study } from "../../../properties/results/study-result.ts";
import type { Verdict } from "../../../properties/results/verdict.ts";
import type { Coverage } from "../../../reports/sweep/coverage-summary.ts";
import { decideSearch, type SearchVerdict } from "../../../scenarios/engine/search-verdict.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { countOf, countText } from "../../../sim/parts/text/number-text.ts";
import type { CaseProperty, SeedLine } from "../../formats/seed-line.ts";
import {
  countPlannedRuns,
  listPlanUnits,
  listPlanVariants,
  type SweepPlan,
} from "../../formats/sweep-plan.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { estimateFailureRate, type FailureRateInterval } from "../../terminal/failure-rate.ts";
import { computeCoverage } from "./coverage.ts";
import { type FailureGroup, groupFailures } from "./failure-groups.ts";
import { sortInPlanOrder } from "./results-file.ts";

/** The contents of `quorate sweep --json` and `summary.json`. */
export interface Summary extends Partial<Pick<Study, "outcome" | "points">> {
  readonly verdict: Verdict;
  /** The result in one sentence. */
  readonly sentence: string;
  readonly matrix?: FaultMatrix;
  /** Present if a signal ended the search early. The verdict is then never "holds". */
  readonly interrupted?: true;
  readonly runs: number;
  /** The number of planned runs across all shards. */
  readonly planned: number;
  readonly broken: number;
  readonly unknown: number;
  readonly crashed: number;
  /** How many of the crashes came from the user's scenario or protocol. Absent if none did. */
  readonly crashedInUserCode?: number;
  /** The 95% confidence interval for the fraction of all seeds on which a check fails. */
  readonly failureShare: FailureRateInterval;
  readonly events: number;
  /** What the runs tested. Absent if no run recorded it. */
  readonly evidence?: SearchEvidence;
  readonly scenarios: readonly ScenarioCount[];
  /** Failures grouped by kind, with the shortest first. */
  readonly groups: readonly FailureGroup[];
  /** Absent if coverage was not requested. */
  readonly coverage?: Coverage;
  /** The checks of control runs that never failed as expected, and so prove nothing. */
  readonly idle: readonly (CaseProperty & { readonly scenario: string })[];
}

interface ScenarioCount {
  readonly scenario: string;
  readonly runs: number;
  readonly broken: number;
  readonly unknown: number;
  readonly failureShare: FailureRateInterval;
}

/** `run --seeds` counts seeds if it performs one run for each. */
type RunNoun = "run" | "seed";

export function summarizeSweep(
  plan: SweepPlan,
  lines: readonly SeedLine[],
  study?: Study,
  noun: RunNoun = "run",
): Summary {
  const summary = {
    ...summarizeRuns(plan, lines, noun),
    ...(study && { outcome: study.outcome, points: study.points }),
    ...summarizeCells(plan, lines),
  };
  return plan.interrupted ? markInterrupted(summary, noun) : summary;
}

/** The verdict of a shard covers only its own cells. */
function summarizeCells(plan: SweepPlan, lines: readonly SeedLine[]): Partial<Summary> {
  if (plan.matrix === undefined || lines.length === 0) return {};
  const { cells, failureRates } = plan.matrix;
  const runs = sortInPlanOrder(lines).map(
    ({ variant, seed, verdict, crash, reason = crash, ...line }) => {
      const { impact, fingerprint, facts, label, tone, scorecard, cap } = line;
      const results = { verdict, reason, impact, fingerprint, facts, label, tone, scorecard, cap };
      return { cell: cells[variant!.index]!, seed, evidence: line.evidence, ...results };
    },
  );
  const matrix = summarizeMatrix(
    { ...plan.matrix, failureRates: plan.shard ? undefined : failureRates },
    runs,
    listPlanUnits(plan).length - runs.length,
  );
  return {
    matrix,
    verdict: matrix.verdict,
    sentence: (plan.shard ? "in this shard alone, " : "") + matrix.sentence,
    outcome: matrix.outcome,
  };
}

function summarizeRuns(plan: SweepPlan, lines: readonly SeedLine[], noun: RunNoun): Summary {
  const groups = groupFailures(plan, lines);
  const variants = listPlanVariants(plan).length;
  const counts = countVerdicts(lines, variants * plan.scenarios.length);
  const crashes = lines.flatMap(({ crash }) => crash ?? []);
  const crashedInUserCode = lines.filter(({ inUserCode }) => inUserCode).length;
  const search = decideSearch(lines);
  const { verdict, evidence, idle, emptyReason } = search;
  return {
    verdict,
    sentence:
      (emptyReason ?? describeVerdict(counts, search, crashes, noun)) +
      describeUnchecked(evidence.unchecked),
    planned: countPlannedRuns(plan),
    ...counts,
    crashed: crashes.length,
    ...(crashedInUserCode > 0 && { crashedInUserCode }),
    events: lines.reduce((sum, { events }) => sum + events, 0),
    ...(evidence.runs > 0 && { evidence }),
    scenarios: plan.scenarios.map((scenario) => ({
      scenario,
      ...countVerdicts(
        lines.filter((line) => line.scenario === scenario),
        variants,
      ),
    })),
    groups,
    ...(plan.coverage ? { coverage: computeCoverage(lines) } : {}),
    idle,
  };
}

/** An interrupted search has not done what was requested, so it can fail but cannot pass. */
function markInterrupted(summary: Summary, noun: RunNoun): Summary {
  const { verdict, sentence, runs, unknown, crashed } = summary;
  const result =
    noun === "seed" || runs === 0 || verdict === "broken" || unknown + crashed > 0
      ? sentence
      : `no check had failed in ${countOf(runs, "run")}.`;
  return {
    ...summary,
    verdict: verdict === "broken" ? verdict : "unknown",
    sentence: `the search was interrupted; ${result}`,
    interrupted: true,
  };
}

export function sweepExitCode({ verdict, crashed, crashedInUserCode = 0 }: Summary): ExitCode {
  if (crashed > crashedInUserCode) return exitCode.crash;
  return crashed > 0 ? exitCode.usage : exitCode[verdict];
}

type Counts = Omit<ScenarioCount, "scenario">;

function countVerdicts(lines: readonly SeedLine[], runsPerSeed: number): Counts {
  const runs = lines.length;
  const broken = lines.filter(({ verdict }) => verdict === "broken").length;
  const unknown = lines.filter(({ verdict }) => verdict === "unknown").length;
  // The runs of one seed are not independent, so they form one sample. A seed fails if any of its
  // runs does, so a seed whose runs are partly in another shard is left out.
  const seeds = [...groupBy(lines, ({ seed }) => seed).values()].filter(
    ({ length }) => length >= runsPerSeed,
  );
  const failed = seeds.filter((each) => each.some(({ verdict }) => verdict === "broken")).length;
  return { runs, broken, unknown, failureShare: estimateFailureRate(failed, seeds.length) };
}

function describeVerdict(
  { runs, broken, unknown }: Counts,
  { verdict, blocked, overBudget, evidence, idle: [unfailedControl] }: SearchVerdict,
  crashes: readonly string[],
  noun: RunNoun,
): string {
  const among = (count: number | "any") =>
    `${noun === "run" ? "in" : "on"} ${count === "any" ? count : countText(count)}`;
  const total = countOf(runs, noun);
  const amongAll = (count: number | "any") =>
    runs === 1
      ? ` ${noun === "run" ? "in" : "on"} the only ${noun}`
      : ` ${among(count)} of ${total}`;
  if (runs === 0) return "no runs were performed.";
  if (broken > 0) return `a check failed${amongAll(broken)}.`;
  const withoutFaults = evidence.skipped.find(({ name }) => name === "faults-injected")?.runs ?? 0;
  const gaps = [
    withoutFaults > 0 ? `; no random fault was drawn ${among(withoutFaults)}` : "",
    blocked > 0 ? `; faults left nothing to check ${among(blocked)}` : "",
    overBudget > 0 ? `; the event budget ended the checks early ${among(overBudget)}` : "",
  ].join("");
  if (verdict === "holds" && gaps !== "") return `no check failed${amongAll("any")}${gaps}.`;
  if (crashes.length > 0)
    return `${countText(crashes.length)} of ${total} threw an exception; the first was ${crashes[0]}`;
  if (unknown > 0) return `a check had an unknown result${amongAll(unknown)}.`;
  if (unfailedControl === undefined) return `no check failed${amongAll("any")}.`;
  const check = quoteCheckLabel(unfailedControl.property, unfailedControl.label);
  return noun === "run"
    ? `${check} was expected to fail in ${unfailedControl.scenario}, but did not fail on any seed.`
    : `${check} was expected to fail, but did not fail${amongAll("any")}.`;
}
