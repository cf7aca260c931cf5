/** Compares the trials of real servers with runs of the model. */

import type { SystemUnderTest } from "../../properties/contracts/system-checks.ts";
import type { SimulationResult } from "../../properties/results/run-result.ts";
import { applySetupRule } from "../../scenarios/engine/overrides/setup-rule.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import type { FileCase } from "./file-cases.ts";
import { findFirstFaultTime, getQuantile, type Summary, summarizeRequests } from "./summary.ts";

export const modelSeeds = [1, 2, 3, 4, 5, 6, 7, 8, 9];

/** @param scenario has one case */
export function simulateTrial(scenario: Scenario, seed: number): Summary {
  const chosen = scenario.cases[0]!;
  const system = chosen.system as SystemUnderTest;
  // Cassandra's metrics need only the history, and its checks would double the time.
  const skipsChecks = system.name === "cassandra";
  // A fault finds its `leader` by the nodes' status.
  const { timing, status } = system.checks;
  const checks = { invariants: [], timing, status };
  const cases = [skipsChecks ? { ...chosen, expect: [], system: { ...system, checks } } : chosen];
  let summary: Summary = {};
  const { recording } = runScenario(applySetupRule({ ...scenario, cases }, {}), {
    seed,
    mode: "fast",
    record: false,
    onMeasured({ history }) {
      summary = summarizeRequests(history, findFirstFaultTime(scenario.faults));
    },
  });
  if (skipsChecks) return summary;
  const { facts, measures } = (recording.result as SimulationResult).cases[0]!;
  return {
    outageSeconds: (measures.longestOutage?.value ?? 0) / 1_000,
    lost: facts.writes.losses.reduce((sum, { count }) => sum + count, 0),
    ...summary,
  };
}

/** A workload of 100 requests per second or more varies less, so it gets only three seeds. */
export function simulateTrials(fileCase: FileCase): readonly Summary[] {
  const { arrivals } = fileCase.scenario.workload!;
  const isBusy = !fileCase.isFailover && arrivals.kind === "open" && arrivals.perSecond >= 100;
  return modelSeeds
    .slice(0, isBusy ? 3 : undefined)
    .map((seed) => simulateTrial(fileCase.scenario, seed));
}

/**
 * The compared metrics. The model's median must be within 25% of the real range, or within the
 * given amount. With "any", it must only agree with one real trial on whether the count is zero.
 */
export type Tolerances = Readonly<Record<string, number | "any">>;

const slack = { requests: 3, seconds: 0.5, latencyMs: 20, waitMs: 1_000 };

export const failoverTolerances: Tolerances = {
  outageSeconds: 0.5,
  failed: "any",
  lost: "any",
  longestWait: slack.waitMs,
};

export function chooseTolerances(fileCase: FileCase, real: readonly Summary[]): Tolerances {
  if (fileCase.isFailover) return failoverTolerances;
  const allow = (amount: number, metrics: readonly string[]) =>
    Object.fromEntries(metrics.map((metric) => [metric, amount]));
  const zoneMetrics = Object.keys(real[0]!).filter((metric) => metric.includes("."));
  const hasPrimary = fileCase.leader !== undefined;
  const counts = hasPrimary ? [...zoneMetrics, "lost"] : ["timeouts", "unavailable"];
  // The times of a few scattered failures are mostly chance.
  const times = [
    ...(getMedian(real, "failed") >= 20 ? ["firstFailure", "lastFailure"] : []),
    ...(getMedian(real, "unavailable") >= 20 ? ["firstUnavailable"] : []),
  ];
  return {
    ...allow(slack.requests, ["failed", ...counts, "staleReads"]),
    ...allow(slack.seconds, times),
    ...allow(slack.latencyMs, listComparedLatencies(fileCase)),
    longestWait: slack.waitMs,
  };
}

/** Unless the network decides a latency, it depends on the machine that ran the servers. */
function listComparedLatencies({ scenario: { faults }, file }: FileCase): readonly string[] {
  if (faults.some(({ kind }) => kind === "packet-loss")) return ["readP99", "writeP99"];
  const hasDelays =
    faults.some(({ kind }) => kind === "slow-link") || "roundTrip" in (file.topology ?? {});
  return hasDelays ? ["readP50", "readP99", "writeP50"] : [];
}

const listValues = (trials: readonly Summary[], metric: string): number[] =>
  trials.filter((trial) => metric in trial).map((trial) => trial[metric] ?? 0);

const getMedian = (trials: readonly Summary[], metric: string): number =>
  getQuantile(listValues(trials, metric), 0.5) ?? 0;

/** Returns the lowest p99 of the trials, which bounds a longest wait that they did not record. */
function findMinWait(trials: readonly Summary[], metric: string): number | undefined {
  if (metric !== "longestWait" || trials.some((trial) => metric in trial)) return undefined;
  const bounds = trials.flatMap(
    ({ readP99, writeP99 }) => Math.max(readP99 ?? 0, writeP99 ?? 0) || [],
  );
  return bounds.length === 0 ? undefined : Math.min(...bounds);
}

/** Returns the metrics that the real trials recorded and that are outside their tolerance. */
export function listDisagreements(
  real: readonly Summary[],
  model: readonly Summary[],
  tolerances: Tolerances,
): string[] {
  return Object.keys(tolerances).filter((metric) => {
    const minWait = findMinWait(real, metric);
    const values = minWait === undefined ? listValues(real, metric) : [minWait, Infinity];
    const median = getMedian(model, metric);
    const amount = tolerances[metric]!;
    if (values.length === 0) return false;
    if (amount === "any") return values.every((value) => value > 0 !== median > 0);
    const [min, max] = [Math.min(...values), Math.max(...values)];
    return median < min - Math.max(min / 4, amount) || median > max + Math.max(max / 4, amount);
  });
}

const formatValue = (value: number, metric: string): string =>
  metric === "outageSeconds" ? value.toFixed(1) : String(value);

export function formatRange(trials: readonly Summary[], metric: string): string {
  const minWait = findMinWait(trials, metric);
  if (minWait !== undefined) return `at least ${minWait}`;
  const values = trials.flatMap((trial) => trial[metric] ?? []);
  if (values.length === 0) return "–";
  const ends = [Math.min(...values), Math.max(...values)].map((end) => formatValue(end, metric));
  return [...new Set(ends)].join(" to ");
}

export function formatMedian(trials: readonly Summary[], metric: string): string {
  const range = formatRange(trials, metric);
  return range === "–" ? range : `${formatValue(getMedian(trials, metric), metric)} (${range})`;
}
