/**
 * Makes one attempt to catch a bug by running a scenario with one seed until the bug's check fails.
 */

import { type Finding, type Property, runCheck } from "../../../properties/contracts/property.ts";
import { getSystemChecks, type Recorder } from "../../../properties/contracts/system-checks.ts";
import { recordCoverage } from "../../../properties/coverage/coverage-recorder.ts";
import { runMetricCheck } from "../../../properties/metrics/metric-check.ts";
import type { HistoryRecorder } from "../../../properties/recorders/history-recorder.ts";
import { monitorInvariants } from "../../../properties/recorders/invariant-monitor.ts";
import { InvariantViolation } from "../../../sim/kernel/assert.ts";
import { createSimulation, type Simulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, type SimTime, seconds } from "../../../sim/kernel/time.ts";
import {
  collectSystemMetrics,
  measureCase,
  observeRequests,
} from "../runner/evaluate/run-metrics.ts";
import { selectInvariants } from "../runner/evaluate/select-checks.ts";
import { type PreparedCase, prepare } from "../runner/prepare/prepare.ts";
import { toSimulationOptions } from "../runner/prepare/simulation-options.ts";
import { listSystemRoles } from "../runner/prepare/system-roles.ts";
import { startHistory } from "../runner/simulate/case-observers.ts";
import { GuaranteeWatch } from "../runner/simulate/guarantee-watch.ts";
import type { Scenario } from "../scenario.ts";

export interface BugRun {
  /** True if the check that must catch the bug failed. */
  readonly caught: boolean;
  /** Names of all checks that failed. */
  readonly broken: readonly string[];
  readonly events: number;
  /** When that check failed, in µs. Undefined if it did not fail or the time is unknown. */
  readonly at: number | undefined;
  /** Coverage points that the run reached. Empty unless `coverage` is set. */
  readonly reached: readonly string[];
}

/**
 * Runs the first case of a scenario with one seed, until the check named `caughtBy` fails or the
 * workload ends. Invariants that the case expects to fail are not monitored.
 */
export function runReproduction(
  scenario: Scenario,
  caughtBy: string,
  seed: number,
  { coverage = false }: { readonly coverage?: boolean } = {},
): BugRun {
  const { assembled, chosen } = prepare(scenario, { seed, changes: {} })[0]!;
  // Invariants are checked at every step. Any other check is evaluated after the run.
  const postRunCheck = chosen.expect
    .map(({ property }) => property)
    .find(({ name, kind }) => name === caughtBy && kind !== "invariant");
  const checks = getSystemChecks(assembled.system);
  const history = startHistory(assembled);
  const loadEnds = at(assembled.phases.loadEnds) as SimTime;
  const recorders = postRunCheck?.kind === "figure" ? (checks.recorders?.(loadEnds) ?? []) : [];
  const invariants = selectInvariants(assembled).filter(
    ({ name }) => chosen.breaksInvariants?.[name] === undefined,
  );
  const monitor = monitorInvariants(invariants);
  const coverageRecorder = coverage
    ? recordCoverage(listSystemRoles(assembled.deployment), checks.member)
    : undefined;
  const simulation = createSimulation({
    seed,
    ...toSimulationOptions(assembled),
    mode: "fast",
    observers: [
      monitor.observer,
      history.observer,
      ...recorders.flatMap(({ observer = [] }) => observer),
      ...(coverageRecorder === undefined ? [] : [coverageRecorder.observer]),
    ],
  });
  const { world, marks } = simulation;
  const observe = () => ({ history: history.history(), world, marks, lastMarked: new Map() });
  const watch = new GuaranteeWatch(chosen, assembled, observe);
  const failures: { readonly name: string; readonly at: number | undefined }[] = [];
  try {
    runUntilBroken(
      simulation,
      assembled,
      watch,
      () => monitor.broken && postRunCheck === undefined,
    );
    if (postRunCheck?.kind === "history" && postRunCheck.needsAudit)
      simulation.runUntil(at(assembled.phases.end));
  } catch (error) {
    if (!(error instanceof InvariantViolation)) throw error;
    failures.push({ name: "assertions", at: error.where?.time });
  }
  for (const { invariant, finding } of monitor.findings(simulation.world)) {
    if (finding.verdict === "broken") failures.push({ name: invariant.name, at: finding.at });
  }
  history.finish({ progress: watch.progress });
  const postRunFinding =
    postRunCheck && evaluateCheck(postRunCheck, simulation, history, assembled, recorders);
  if (postRunFinding?.verdict === "broken")
    failures.push({ name: postRunCheck!.name, at: postRunFinding.at });
  const targetFailure = failures.find(({ name }) => name === caughtBy);
  return {
    caught: targetFailure !== undefined,
    broken: failures.map(({ name }) => name),
    events: simulation.events,
    at: targetFailure?.at,
    reached: coverageRecorder?.features() ?? [],
  };
}

/**
 * Runs the workload with its faults until it ends or `shouldStop` returns true, and then runs one
 * more second without faults.
 */
function runUntilBroken(
  simulation: Simulation,
  { phases }: PreparedCase["assembled"],
  watch: GuaranteeWatch,
  shouldStop: () => boolean,
): void {
  for (let second = 1; seconds(second) <= phases.loadEnds; second += 1) {
    watch.runWorkload(simulation, at(seconds(second)));
    if (shouldStop()) break;
  }
  simulation.endFaults();
  simulation.runUntil(at((simulation.now + seconds(1)) as Duration));
}

/**
 * Evaluates a check after the run. `check` runs the check, and a "figure" check examines the run's
 * metrics.
 */
function evaluateCheck(
  property: Property,
  simulation: Simulation,
  history: HistoryRecorder,
  assembled: PreparedCase["assembled"],
  recorders: readonly Recorder[],
): Finding {
  switch (property.kind) {
    case "history":
      return runCheck(property, history.history());
    case "final":
      return runCheck(property, simulation.world, simulation.marks);
    case "figure": {
      const systemMetrics = collectSystemMetrics(simulation, history, recorders)();
      const observed = observeRequests(simulation, assembled, history.history());
      const { measures } = measureCase(simulation, assembled, observed, systemMetrics);
      return runMetricCheck(property, measures, new Map());
    }
    default:
      throw new RangeError(
        `a bug search cannot evaluate the check ${property.name}: expected an invariant, or a check of the history, a metric or the final state`,
      );
  }
}
