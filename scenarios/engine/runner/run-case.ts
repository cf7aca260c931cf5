/** A whole run of one prepared case: it is simulated, evaluated and, for a report, recorded. */

import type { Finding } from "../../../properties/contracts/property.ts";
import type { Incident, StaleRequest } from "../../../properties/results/incident.ts";
import type { Measures } from "../../../properties/results/measure.ts";
import type { CaseRecording, CaseResult } from "../../../properties/results/run-result.ts";
import type { History } from "../../../sim/client/history.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { reportActivity } from "../../../sim/kernel/activity.ts";
import type { Observer, World } from "../../../sim/kernel/observer.ts";
import type { Scratch } from "../../../sim/kernel/scratch.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import type { Trace } from "../../../sim/kernel/trace/trace.ts";
import { deferFields } from "../../../sim/parts/collections/deferred.ts";
import { checkRunSize, estimateRunSize } from "../run-size.ts";
import type { Case } from "../scenario.ts";
import { defaultDeadline } from "./evaluate/availability-metrics.ts";
import { collectFacts, deferMetrics, type MeasuredHistory } from "./evaluate/case-metrics.ts";
import {
  buildCheckedResult,
  buildResultWithoutMetrics,
  inspectFinalState,
} from "./evaluate/case-result.ts";
import { evaluateCase } from "./evaluate/case-verdict.ts";
import {
  canCheckWhole,
  checkWholeHistory,
  examineTransactions,
  summarizeConsistency,
} from "./evaluate/consistency-facts.ts";
import { getFaultEffects } from "./evaluate/fault-effects.ts";
import { listDisplayNames } from "./evaluate/place-names.ts";
import type { ExplainNoGuarantee } from "./evaluate/standing.ts";
import { type Assembled, releaseInitialState } from "./prepare/assemble.ts";
import { toSimulationOptions } from "./prepare/simulation-options.ts";
import type { CaseFingerprint } from "./simulate/case-fingerprint.ts";
import { observeCase } from "./simulate/case-observers.ts";
import { type CaseSteps, finishCase } from "./simulate/case-steps.ts";
import { GuaranteeWatch } from "./simulate/guarantee-watch.ts";
import type { Ending } from "./simulate/run-ending.ts";
import { type OnProgress, runPhases } from "./simulate/run-phases.ts";

export interface CaseOptions {
  readonly seed: number;
  readonly mode: "fast" | "check";
  readonly record: boolean;

  readonly coverage: boolean;
  /** Records billable usage. */
  readonly usage: boolean;
  /** The ID of the incident to animate. Defaults to the headline's. */
  readonly incident?: string | undefined;
  readonly skipsMetrics?: boolean;
  readonly defersMetrics?: boolean | undefined;
  readonly hashStates?: boolean;
  readonly maxEvents: number | undefined;
  /** Temporary storage for a trace that is too large for memory. */
  readonly scratch: Scratch | undefined;
  /** The assembled case will not be run again, so its initial state can be released. */
  readonly onlyOnce?: true;
  readonly observers?: readonly Observer[];
  /** The availability metrics count only the requests that are served within this time, in µs. */
  readonly deadline?: number;
  /** Receives what the metrics were computed from, which the result does not keep. */
  onMeasured?(details: CaseDetails): void;
  /** Returns the incidents with their tested causes. */
  readonly testCauses?: ((result: CaseResult) => readonly Incident[]) | undefined;
  /** Lists even a short lag as an incident, for the comparison with another run. */
  readonly listsEveryLag?: boolean;
  /** Metrics of the scenario's earlier cases, by case name. */
  readonly others: ReadonlyMap<string, Measures>;
  readonly onProgress: OnProgress | undefined;
  /** Replaces the name of the case in the progress line. */
  readonly progressName?: string;
}

export interface CaseDetails extends Pick<MeasuredHistory, "availability" | "sides"> {
  readonly history: History;
  readonly stale: readonly StaleRequest[];
  readonly expect: Case["expect"];
  /** The finding behind the fact `linearizability`. */
  readonly linearizability: Finding | undefined;
  readonly explainNoGuarantee: ExplainNoGuarantee;
}

export interface CaseRun {
  readonly recording: CaseRecording;
  readonly trace: Trace | undefined;
  readonly fingerprint: CaseFingerprint;
  /** Coverage points. Empty unless `coverage` is set. */
  readonly reached: readonly string[];
  readonly ending: Ending;
  /** The faults, if the run itself resolved their roles. */
  readonly schedule?: readonly FaultSpec[];
}

/** The options for running a single case when only its result is needed. */
export const resultOnly: Omit<CaseOptions, "seed"> = {
  mode: "fast",
  record: false,
  coverage: false,
  usage: false,
  maxEvents: undefined,
  scratch: undefined,
  others: new Map(),
  onProgress: undefined,
};

export const runCase = (
  scenarioCase: Case,
  name: string,
  assembled: Assembled,
  options: CaseOptions,
): CaseRun => finishCase(startCase(scenarioCase, name, assembled, options), options.others);

/**
 * Runs a case as a generator. It yields its progress and finally its metrics, and is then resumed
 * with the metrics of the earlier cases.
 */
export function* startCase(
  scenarioCase: Case,
  name: string,
  assembled: Assembled,
  options: Omit<CaseOptions, "others">,
): CaseSteps<CaseRun> {
  checkRunSize(estimateRunSize(assembled), options.maxEvents ?? assembled.eventBudget);
  const caseName = options.progressName ?? name;
  const begin = (phase: string, until?: number) => reportActivity({ caseName, phase, until });
  begin("loading the initial items");
  const observers = observeCase(scenarioCase, assembled, options, (): World => simulation.world);
  const { history, lastMarked, meter, report, coverage } = observers;
  const { seed, mode, scratch, maxEvents } = options;
  const { lateTargets } = assembled;
  const simulation = createSimulation({
    seed,
    ...toSimulationOptions(assembled),
    mode,
    keepTrace: options.record,
    observers: [...observers.all, ...(options.observers ?? [])],
    ...(lateTargets && { replaceFault: lateTargets.replaceFault }),
    ...(scratch && { scratch }),
    ...(maxEvents !== undefined && { maxEvents }),
    eventBudget: assembled.eventBudget,
  });
  const names = listDisplayNames(assembled);
  // The preloaded items can be large, so they are kept only if their storage must be billed.
  const preloadedItems = meter === undefined ? [] : (assembled.deployment.stored ?? []);
  if (options.onlyOnce === true && !options.record) releaseInitialState(assembled);

  const { world } = simulation;
  const observe = () => ({
    lastMarked,
    history: history.history(),
    world,
    marks: simulation.marks,
  });
  const watch = new GuaranteeWatch(scenarioCase, assembled, observe);
  const { stopped, ending, workloadTraffic } = yield* runPhases(
    simulation,
    assembled,
    watch,
    options.onProgress,
    begin,
  );

  begin("computing metrics");
  const run = { scenarioCase, assembled, simulation, observers, stopped, workloadTraffic };
  const inspection = inspectFinalState(run, watch, options.skipsMetrics);
  const { expect, checkInputs } = inspection;
  const length = Math.min(assembled.phases.loadEnds, simulation.now);
  const usage = meter?.usage({ history: history.history(), world, length, stored: preloadedItems });
  const fingerprint = observers.hashes.finish(simulation, options.hashStates === true);
  report?.stop();
  // Nothing below reads role states, and checking a long history needs the memory.
  simulation.forgetStates();

  const cutShort = simulation.events > (maxEvents ?? Number.POSITIVE_INFINITY);
  const { randomFaults, clientGroups } = assembled;
  const hasClients = clientGroups.length > 0;
  const evidence = { ...checkInputs, randomFaults, hasClients, stopped, cutShort };
  const { merged, label } = scenarioCase;
  const identity = {
    name,
    ...(label && { label }),
    ...(merged && { label: merged.label, mergedCases: merged.names }),
    fingerprint: fingerprint.combined,
  };
  const reached = coverage?.features() ?? [];
  const toCaseRun = (recording: CaseRecording): CaseRun => {
    reportActivity(undefined);
    return {
      recording: { ...recording, ...names, ...(usage && { usage }) },
      trace: simulation.trace,
      fingerprint,
      reached,
      ending,
      ...(lateTargets && { schedule: assembled.schedule }),
    };
  };
  if (options.skipsMetrics) {
    const others = (yield { measures: {} })!;
    begin("checking the history");
    const verdict = evaluateCase(
      { ...scenarioCase, expect },
      { ...evidence, measures: {}, others },
    );
    const result = buildResultWithoutMetrics(run, inspection, verdict, identity);
    return toCaseRun(createMinimalRecording(result, assembled));
  }

  const { defersMetrics, deadline = defaultDeadline } = options;
  const { history: finalHistory, explainNoGuarantee } = checkInputs;
  const metrics = deferMetrics(run, inspection, deadline);
  const [measures, facts] = defersMetrics ? metrics.viewInputs() : metrics.computeInputs();
  const others = (yield { measures })!;

  begin("checking the history");
  const verdict = evaluateCase(
    { ...scenarioCase, expect },
    { ...evidence, measures, facts, others },
  );
  const isExaminable = !stopped && !cutShort && canCheckWhole(finalHistory);
  const further = isExaminable
    ? examineTransactions(finalHistory, verdict.properties, explainNoGuarantee)
    : [];
  const skipped = inspection.skipped.filter((each) => each.name !== further[0]?.name);
  const result = buildCheckedResult(
    run,
    { ...inspection, skipped },
    { ...verdict, properties: [...verdict.properties, ...further] },
    identity,
    deadline,
  );
  // The guards of the whole run change the result in place.
  const checked = { ...result };
  const describe = () => {
    const measured = metrics.measure();
    const { clientFacts, staleness, availability, sides } = measured;
    // A rerun for causes needs only the incidents.
    const linearizability =
      isExaminable && !options.listsEveryLag
        ? checkWholeHistory(assembled.system, finalHistory, verdict.properties)
        : undefined;
    options.onMeasured?.({
      history: finalHistory,
      stale: staleness.reads.stale,
      expect,
      availability,
      sides,
      linearizability,
      explainNoGuarantee,
    });
    const consistency = summarizeConsistency(linearizability, explainNoGuarantee);
    return collectFacts(
      run,
      inspection,
      { ...measured, clientFacts: { ...clientFacts, ...consistency } },
      { ...checked, measures: result.measures },
      getFaultEffects(result),
      options.listsEveryLag,
    );
  };
  metrics.addTo(result, defersMetrics);
  if (defersMetrics) {
    deferFields(result, ["facts", "staleness"], () => describe().fields);
    return toCaseRun(createMinimalRecording(result, assembled));
  }

  const { fields, listRequests } = describe();
  Object.assign(result, fields);
  if (options.testCauses && result.facts.incidents)
    Object.assign(result, { facts: { ...result.facts, incidents: options.testCauses(result) } });
  if (report) begin("recording");
  const { sides, staleness } = metrics.measure();
  const finished = { result, history: finalHistory, simulation, ending, sides };
  return toCaseRun(
    report?.finish({
      ...finished,
      ...listRequests(),
      incident: options.incident,
      staleAges: staleness.ages,
    }) ?? createMinimalRecording(result, assembled),
  );
}

const createMinimalRecording = (result: CaseResult, { phases }: Assembled): CaseRecording => ({
  result,
  operations: [],
  postures: [],
  windows: [],
  loadEnds: phases.loadEnds,
});
