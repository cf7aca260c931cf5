/**
 * Runs every case of a scenario with the same seed, requests and faults, and gives one overall
 * verdict. It is pure: it uses no files or clock, and the same arguments give the same result.
 */

import { sortFeatures } from "../../properties/coverage/features.ts";
import { rankIncidents } from "../../properties/outcome/incidents.ts";
import type { Incident } from "../../properties/results/incident.ts";
import type { Measures } from "../../properties/results/measure.ts";
import type { CaseResult, RunRecording, RunResult } from "../../properties/results/run-result.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import { runActivity } from "../../sim/kernel/activity.ts";
import type { Observer } from "../../sim/kernel/observer.ts";
import type { Scratch } from "../../sim/kernel/scratch.ts";
import type { Trace } from "../../sim/kernel/trace/trace.ts";
import { deferRecord, once } from "../../sim/parts/collections/deferred.ts";
import { type OptionKeys, validateOptions } from "../../sim/parts/settings/options.ts";
import { listRunControls } from "./overrides/controls.ts";
import { probePlacements } from "./placement.ts";
import { testCauses } from "./runner/cause-reruns.ts";
import { buildResult } from "./runner/combine-results.ts";
import { chooseDeadline } from "./runner/evaluate/availability-metrics.ts";
import { markChangedKeys } from "./runner/evaluate/case-changes.ts";
import { describeCaseInputs } from "./runner/evaluate/case-inputs.ts";
import { hasEqualFingerprints, markIdenticalCases } from "./runner/evaluate/identical-cases.ts";
import { chooseLead } from "./runner/evaluate/lead.ts";
import { answerRun, deferAnswer } from "./runner/evaluate/run-answer.ts";
import { evaluateCapacity } from "./runner/evaluate/run-capacity.ts";
import { addCapacity } from "./runner/evaluate/run-limits.ts";
import { describeRunSetup } from "./runner/evaluate/run-setup.ts";
import { checksMetrics } from "./runner/evaluate/select-checks.ts";
import type { Assembled } from "./runner/prepare/assemble.ts";
import { labelCase, listConfiguredCases } from "./runner/prepare/case-labels.ts";
import { computeConfigHash } from "./runner/prepare/config-hash.ts";
import { type PreparedCase, prepare } from "./runner/prepare/prepare.ts";
import { explainUnusedPreference, rejectUnusedPreference } from "./runner/prepare/read-levels.ts";
import { type CaseDetails, type CaseRun, startCase } from "./runner/run-case.ts";
import { listShownIncidents } from "./runner/shown-causes.ts";
import type { CaseFingerprint } from "./runner/simulate/case-fingerprint.ts";
import { type CaseSteps, finishCase } from "./runner/simulate/case-steps.ts";
import type { Ending } from "./runner/simulate/run-ending.ts";
import type { Scenario } from "./scenario.ts";

export interface RunOptions {
  readonly seed: number;
  /**
   * Setting overrides as strings. Names such as "client.timeout" are client settings, and all
   * others are system settings.
   */
  readonly settings?: Readonly<Record<string, string>>;
  readonly mode: "fast" | "check";
  /** Keeps the data that a report needs: operations, role timelines, animations and traces. */
  readonly record: boolean;
  /** With `record`, animates only the incident with this ID, such as "outage-2". */
  readonly incident?: string | undefined;
  /**
   * Tests the causes of incidents, by rerunning with faults disabled. Defaults to `record`. A large
   * run with "shown" tests only those that its summary shows, as `quorate run` does.
   */
  readonly testsCauses?: boolean | "shown";
  /** Replaces the scenario's workload. */
  readonly workload?: Workload;
  onProgress?(done: Progress): void;
  /** External storage for the history of a long run. By default the history is kept in memory. */
  readonly scratch?: Scratch;
  readonly maxEvents?: number;
  /** Limits the probes instead of `maxEvents`, to repeat the beginning of a longer run. */
  readonly probeLimit?: number;
  /** Records protocol coverage, which makes the run slightly slower. */
  readonly coverage?: true;
  /** Records billable usage. */
  readonly usage?: true;
  /** Also hashes the private state of the roles, to detect nondeterminism. Defaults to `record`. */
  readonly hashStates?: boolean;
  /** Leaves metrics and facts out of an unrecorded run, unless one of its checks reads a metric. */
  readonly skipsMetrics?: boolean;
  /**
   * Computes the metrics, facts and sentences of an unrecorded run when they are first read. Until
   * then, the result keeps the history in memory.
   */
  readonly defersMetrics?: boolean;
}

/** A comparison adds these, and the library does not offer them. */
interface InternalRunOptions extends RunOptions {
  /** Receives the history of each case, which the result does not keep. */
  onMeasured?(details: CaseDetails): void;
  /** The time within which a request counts as served, in µs. By default, each case has its own. */
  readonly deadline?: number;
}

const optionKeys: OptionKeys<InternalRunOptions> = {
  seed: true,
  settings: true,
  mode: true,
  record: true,
  incident: true,
  testsCauses: true,
  workload: true,
  onProgress: true,
  scratch: true,
  maxEvents: true,
  coverage: true,
  usage: true,
  hashStates: true,
  probeLimit: false,
  skipsMetrics: false,
  defersMetrics: false,
  onMeasured: false,
  deadline: false,
  // The command line adds these for the capacity answer.
  ...{ targets: false, prices: false, metricsPlan: false },
};

export interface Progress {
  readonly caseName: string;
  readonly virtualTime: number;
  readonly until: number;
  readonly events: number;
}

export interface RunOutput {
  readonly recording: RunRecording;
  /** One per case, if the run was recorded. */
  readonly traces: readonly Trace[];
  /** One per case. */
  readonly fingerprints: readonly CaseFingerprint[];
  /** How each case ended, by its name. */
  readonly endings: ReadonlyMap<string, Ending>;
  /**
   * The distinct coverage points of all cases, sorted (see `properties/coverage`). Empty unless
   * `coverage` is set.
   */
  readonly reached: readonly string[];
}

/** @throws RangeError with a user-facing message if a setting does not exist */
export function runScenario(scenario: Scenario, options: InternalRunOptions): RunOutput {
  return runWithObservers(scenario, options, () => []);
}

/** @param observe is called before each case runs, and returns further observers for that case */
export function runWithObservers(
  scenario: Scenario,
  options: RunOptions,
  observe: (assembled: Assembled) => readonly Observer[],
): RunOutput {
  return performPlan(planRun(scenario, options, observe));
}

/** Runs the cases in turn, on this thread. */
export function performPlan<Run extends CaseRun, Result>(plan: CasePlan<Run, Result>): Result {
  const earlierMetrics = new Map<string, Measures>();
  const runs = plan.cases.map(({ chosen }, index) => {
    const run = finishCase(plan.start(index), earlierMetrics);
    const getMeasures = () => run.recording.result.measures;
    earlierMetrics.set(chosen.name ?? "", deferRecord({}, getMeasures));
    return run;
  });
  return plan.combine(runs);
}

/** A run whose cases have not started. Each thread that runs some of them makes its own plan. */
export interface CasePlan<Run = CaseRun, Result = RunOutput> {
  readonly cases: readonly PreparedCase[];
  /** Roles in faults may be unresolved, so the result can have another hash. */
  readonly configHash: string;
  /** Each case may be started only once. */
  start(index: number): CaseSteps<Run>;
  /** Takes the runs of all cases, in case order. */
  combine(runs: readonly Run[]): Result;
}

export function planRun(
  scenario: Scenario,
  options: InternalRunOptions,
  observe: (assembled: Assembled) => readonly Observer[] = () => [],
): CasePlan {
  validateOptions("runScenario", options, optionKeys);
  const input = { ...options, changes: options.settings ?? {} };
  const probeLimit = options.probeLimit ?? options.maxEvents;
  const cases = prepare(scenario, {
    ...input,
    probeLimit,
    roles: "in-run",
  });
  for (const { assembled } of cases)
    rejectUnusedPreference(scenario, explainUnusedPreference(assembled));
  const configHash = computeConfigHash(scenario, cases);
  const configured = listConfiguredCases(scenario, cases);
  const skipsMetrics =
    options.skipsMetrics === true &&
    !options.record &&
    !cases.some(({ chosen, assembled }) => checksMetrics(chosen, assembled));
  const { defersMetrics } = options;
  function hashResolved(runs: readonly CaseRun[]): string {
    if (runs.every(({ schedule }) => schedule === undefined)) return configHash;
    const resolved = cases.map(({ assembled, ...each }, index) => ({
      ...each,
      assembled: { ...assembled, schedule: runs[index]!.schedule ?? assembled.schedule },
    }));
    return computeConfigHash(scenario, resolved);
  }
  const { testsCauses = options.record } = options;
  function testCausesOf(result: CaseResult, index: number): readonly Incident[] {
    const chosen = result.facts.incidents!.filter(({ id }) => id === options.incident);
    const others =
      testsCauses === "shown"
        ? listShownIncidents(result, { scenario, options: input, cases, index })
        : rankIncidents(result);
    return runActivity({ phase: "testing causes" }, () =>
      testCauses(cases[index]!, result, [...chosen, ...others], options),
    );
  }
  function addInputs(recording: RunRecording): RunRecording {
    if (!options.record) return recording;
    const file = scenario.file?.content;
    return {
      ...recording,
      cases: recording.cases.map((each, index) => ({
        ...each,
        inputs: describeCaseInputs(cases[index]!),
      })),
      ...(file && { inputs: { file } }),
    };
  }
  return {
    cases,
    configHash,
    start(index) {
      const { chosen: written, name, assembled } = cases[index]!;
      const { label: template, ...unlabeled } = written;
      const label = labelCase(scenario, template, configured, index);
      const chosen = template ? { ...unlabeled, ...(label && { label }) } : written;
      // The user's limit may be above the budget of a generated run.
      if ((options.maxEvents ?? 0) > (assembled.eventBudget ?? 0))
        assembled.eventBudget = undefined;
      return startCase(chosen, name, assembled, {
        seed: options.seed,
        mode: options.mode,
        record: options.record,
        incident: options.incident,
        coverage: options.coverage === true,
        usage: options.usage === true,
        hashStates: options.hashStates ?? options.record,
        maxEvents: options.maxEvents,
        skipsMetrics,
        defersMetrics,
        scratch: options.scratch,
        onlyOnce: true,
        progressName: cases.length > 1 ? `${name} (${index + 1} of ${cases.length})` : name,
        ...(options.onMeasured && { onMeasured: options.onMeasured }),
        testCauses: testsCauses ? (result) => testCausesOf(result, index) : undefined,
        deadline: options.deadline ?? chooseDeadline(scenario, chosen, input.changes),
        observers: observe(assembled),
        onProgress: (virtualTime, until, events) =>
          options.onProgress?.({ caseName: name, virtualTime, until, events }),
      });
    },
    combine(runs) {
      const measured = skipsMetrics ? [] : runs.map(({ recording }) => recording.result);
      const details = measured.map((result, at) => ({
        source: input.workload ? undefined : cases[at]!.chosen,
        capacity: evaluateCapacity(
          scenario,
          cases[at]!,
          result,
          options,
          (selected) => testCauses(cases[at]!, result, selected, options),
          probeLimit,
        ),
      }));
      const answers = details.map(({ capacity }) => capacity);
      const result = buildResult(scenario, input, hashResolved(runs), runs);
      const getLead = once(() => {
        const lead = chooseLead(scenario, cases, result.cases);
        return lead && { lead };
      });
      if (!skipsMetrics && hasEqualFingerprints(result))
        markIdenticalCases(scenario, { ...result, ...getLead() }, details, input.changes);
      markChangedKeys(scenario, cases, measured);
      const controls = listRunControls(scenario.file?.controls, configured);
      const source = [result.source, ...probePlacements(scenario, probeLimit)].join("; ");
      const checked = addCapacity(
        { ...result, source, ...(controls[0] && { controls }) },
        answers,
        options,
      );
      function describe(): RunResult {
        const run = { ...checked, ...getLead() };
        if (skipsMetrics) return run;
        return answerRun(scenario, { ...run, setup: describeRunSetup(cases, run, input) }, input);
      }
      const recording = {
        result: defersMetrics ? deferAnswer(checked, describe) : describe(),
        cases: runs.map((run) => run.recording),
      };
      return {
        recording: addInputs(recording),
        traces: runs.flatMap(({ trace }) => (trace === undefined ? [] : [trace])),
        fingerprints: runs.map((run) => run.fingerprint),
        endings: new Map(runs.map((run) => [run.recording.result.name, run.ending])),
        reached: sortFeatures(runs.flatMap((run) => run.reached)),
      };
    },
  };
}

export { formatReplayCommand } from "./runner/combine-results.ts";
export { traceScenario } from "./runner/record/trace-printer.ts";
