/** Summarizes the runs of a scenario as evidence for the claims that it names. */

import type { Measure } from "../../../properties/results/measure.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import type { Verdict } from "../../../properties/results/verdict.ts";
import { worstVerdict } from "../../../properties/results/verdict.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { seedVerdict } from "../../../scenarios/engine/search-verdict.ts";
import { rowVerdict, Tally, type TallyRow } from "./tally.ts";

/** A metric of a scenario's first case. */
export interface ClaimMetric {
  readonly name: string;
  /** The value on the first seed, or null if it was not measured. */
  readonly value: number | null;
  readonly unit: string;
  /** The range over all seeds, if there are several. */
  readonly low?: number;
  readonly high?: number;
}

/** A check that must fail in some case, to show that the scenario could refute the claim. */
export interface ControlRun {
  readonly case: string;
  readonly property: string;
  /** "broken" is the expected verdict. One failing seed is enough. */
  readonly verdict: Verdict;
  /** The reason why the scenario expects the check to fail. */
  readonly because: string | null;
  readonly seeds: Readonly<Record<Verdict, number>>;
}

export interface ClaimEvidence {
  readonly scenario: Scenario;
  /**
   * The verdict of the checks that are expected to hold. This includes such checks in control runs,
   * because a control run proves nothing if they fail.
   */
  readonly expectedChecksVerdict: Verdict;
  /** The overall verdict, which also requires each control run to fail. */
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly controlRuns: readonly ControlRun[];
  readonly listMetrics: (id: string) => readonly ClaimMetric[];
  /** The replay command of the first failing seed, or of the first seed if none failed. */
  readonly replay: string;
}

/** @param results one result per seed, each with its replay command; must not be empty */
export function collectClaimEvidence(
  scenario: Scenario,
  results: readonly RunResult[],
): ClaimEvidence {
  const tally = new Tally();
  for (const result of results) tally.add(result);
  const rows = tally.rows();
  const failing = results.find((result) => seedVerdict(result) !== "holds");
  const first = results[0]!;
  const metricsBySeed = results.map(({ cases }) => (cases[0] ? cases[0].measures : {}));
  return {
    scenario,
    expectedChecksVerdict: worstVerdict(
      rows.filter(({ expected }) => expected === "holds").map(rowVerdict),
    ),
    verdict: worstVerdict(rows.map(rowVerdict)),
    sentence: failing?.sentence ?? first.cases[0]?.sentence ?? first.sentence,
    controlRuns: rows
      .filter(({ expected }) => expected === "broken")
      .map((row) => summarizeControlRun(row, findExpectedFailureReason(results, row))),
    listMetrics: (id) =>
      (scenario.figures?.[id] ?? []).map((name) => summarizeMetric(name, metricsBySeed)),
    replay: (failing ?? first).replay,
  };
}

function summarizeControlRun(row: TallyRow, because: string | undefined): ControlRun {
  const { holds, broken, unknown } = row;
  const verdict = broken > 0 ? "broken" : unknown > 0 ? "unknown" : "holds";
  return {
    case: row.case,
    property: row.property,
    verdict,
    because: because ?? null,
    seeds: { holds, broken, unknown },
  };
}

/** Returns the reason why the scenario expects this check to fail. */
const findExpectedFailureReason = (
  results: readonly RunResult[],
  row: TallyRow,
): string | undefined =>
  results[0]?.cases
    .find(({ name }) => name === row.case)
    ?.properties.find(({ name, expected }) => name === row.property && expected === "broken")
    ?.because;

function summarizeMetric(
  name: string,
  metricsBySeed: readonly Readonly<Record<string, Measure>>[],
): ClaimMetric {
  const measurements = metricsBySeed.flatMap((metrics) => metrics[name] ?? []);
  const [first] = measurements;
  if (first === undefined) return { name, value: null, unit: "" };
  const metric = { name, value: first.value, unit: first.unit };
  if (metricsBySeed.length === 1) return metric;
  const values = measurements.map(({ value }) => value);
  return { ...metric, low: Math.min(...values), high: Math.max(...values) };
}
