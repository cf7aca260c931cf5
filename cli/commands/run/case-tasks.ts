/** Runs the cases of one seed as parallel tasks. */

import type { Measures } from "../../../properties/results/measure.ts";
import {
  type CasePlan,
  planRun,
  type RunOptions,
  type RunOutput,
} from "../../../scenarios/engine/run.ts";
import { estimateRunSize } from "../../../scenarios/engine/run-size.ts";
import type { CaseRun } from "../../../scenarios/engine/runner/run-case.ts";
import { reportActivity } from "../../../sim/kernel/activity.ts";
import { decodeTrace, encodeTrace } from "../../../sim/kernel/trace/trace-codec.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { isCodeFile } from "../../catalog/user-scenario/path.ts";
import { scratchFile } from "../../files/scratch-file.ts";
import type { RunParameters } from "../../formats/run-types.ts";
import { parseParallelism } from "../../options/jobs.ts";
import { applyScenarioOptions } from "../../options/scenario-options.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import type { TaskList, TaskRunner, TaskThread } from "../../parallel/task-list.ts";
import { runAndAwaitTimers } from "../../process/real-timers.ts";
import type { Io } from "../../terminal/io.ts";
import { canCopyWorkload, type RunRequest, warnAboutUnusedJobs } from "./run-request.ts";
import {
  createMetricsSlot,
  isPublished,
  type MetricsSlot,
  publishMetrics,
  readMetrics,
} from "./shared-metrics.ts";

/** What a worker needs to make the same plan as the main thread. */
export interface CaseInput {
  readonly parameters: RunParameters;
  readonly options: Omit<RunOptions, "scratch" | "onProgress">;
  readonly configHash: string;
  /** One slot per case, through which the case passes its metrics to later cases on any thread. */
  readonly slots: readonly MetricsSlot[];
}

/** A case from a worker has an encoded trace, because a `Trace` is not plain data. */
type FinishedCase = CaseRun | (Omit<CaseRun, "trace"> & { readonly trace: Uint8Array });

/** An optimistic simulation speed, so that the estimate starts workers only for long runs. */
const eventsPerMs = 250;

/** The typical share of a case's time that its workload takes. Checks and recording take the rest. */
const workloadShare = 0.75;

/** Lets the caller do other work during a run, and end the run. */
export interface RunControl {
  /** Makes the run throw an error at its next pause. */
  readonly interruption?: AbortSignal | undefined;
  /** The run calls this and waits at each step of a case on this thread. */
  pause?(): Promise<void>;
}

/** Gives the same output as `runScenario`, with any number of jobs. */
export async function runCases(
  io: Io,
  request: RunRequest,
  options: RunOptions,
  control?: RunControl,
): Promise<RunOutput> {
  const plan = planRun(request.scenario, options);
  const canUseWorkers = canCopyWorkload(request) && canCopyHistories(plan, options);
  if (!canUseWorkers) warnAboutUnusedJobs(io, request);
  const parallelism = parseParallelism(canUseWorkers ? request.flags.jobs : "1");
  const runs: CaseRun[] = [];
  const tasks = listCaseTasks(request.parameters, plan, options, control);
  for await (const run of runTasks(io, parallelism, tasks)) {
    const { trace } = run;
    runs.push({
      ...run,
      trace: trace instanceof Uint8Array ? decodeTrace(trace, options.scratch) : trace,
    });
  }
  control?.interruption?.throwIfAborted();
  return plan.combine(runs);
}

/**
 * A recorded history that is too long for memory stays in its thread's scratch file, which other
 * threads cannot read. Retries may double the estimated requests.
 */
const canCopyHistories = ({ cases }: CasePlan, { record, scratch }: RunOptions): boolean =>
  !record ||
  scratch === undefined ||
  cases.every(({ assembled }) => 2 * estimateRunSize(assembled).requests < scratch.held);

export function listCaseTasks(
  parameters: RunParameters,
  plan: CasePlan<CaseRun, unknown>,
  { scratch: _scratch, onProgress: _onProgress, ...options }: RunOptions,
  control?: RunControl,
): TaskList<FinishedCase> & { readonly input: CaseInput } {
  const slots = plan.cases.map(createMetricsSlot);
  const { maxEvents = Number.POSITIVE_INFINITY } = options;
  return {
    kind: "cases",
    input: { parameters, options, configHash: plan.configHash, slots },
    count: plan.cases.length,
    estimates: plan.cases.map(
      ({ assembled }) => Math.min(estimateRunSize(assembled).events, maxEvents) / eventsPerMs,
    ),
    canAbandon: true,
    interruption: control?.interruption,
    isCooperative: control?.interruption !== undefined,
    run: (index, thread) => runCaseTask(parameters, plan, slots, index, thread, control),
  };
}

export async function loadCaseRunner(io: Io, input: CaseInput): Promise<TaskRunner<FinishedCase>> {
  const { parameters, options } = input;
  const source = await findScenario(io, parameters.scenario, {
    ...parameters,
    replacement: options.workload,
  });
  const scenario = applyScenarioOptions(source, parameters);
  return createCaseRunner(planRun(scenario, { ...options, scratch: scratchFile() }), input);
}

export function createCaseRunner(
  plan: CasePlan<CaseRun, unknown>,
  { parameters, configHash, slots }: CaseInput,
): TaskRunner<FinishedCase> {
  return async (index, thread) => {
    // The user's file may have been edited, or may be random. The main thread then runs the case.
    if (plan.configHash !== configHash) throw new Error("the worker loaded a different scenario");
    const run = await runCaseTask(parameters, plan, slots, index, thread);
    return run.trace === undefined ? run : { ...run, trace: encodeTrace(run.trace) };
  };
}

async function runCaseTask(
  { scenario }: RunParameters,
  plan: CasePlan<CaseRun, unknown>,
  slots: readonly MetricsSlot[],
  index: number,
  thread: TaskThread | undefined,
  control?: RunControl,
): Promise<CaseRun> {
  const steps = plan.start(index);
  const advance = (metrics?: Map<string, Measures>) => {
    const next = () => (metrics ? steps.next(metrics) : steps.next());
    return isCodeFile(scenario) ? runAndAwaitTimers(next) : next();
  };
  let step = await advance();
  while (!step.done) {
    if ("workloadDone" in step.value) {
      await control?.pause?.();
      control?.interruption?.throwIfAborted();
      await thread?.reportProgress?.(step.value.workloadDone * workloadShare);
      step = await advance();
      continue;
    }
    publishMetrics(slots[index]!, step.value.measures);
    const earlierMetrics = new Map<string, Measures>();
    for (const [earlierIndex, slot] of slots.slice(0, index).entries()) {
      if (!isPublished(slot)) {
        reportActivity(undefined);
        thread?.release();
      }
      earlierMetrics.set(plan.cases[earlierIndex]!.chosen.name ?? "", await readMetrics(slot));
    }
    step = await advance(earlierMetrics);
  }
  return step.value;
}
