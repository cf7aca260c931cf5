/** Runs comparisons as parallel tasks: one per column for one seed, or one per seed for a range. */

import type { ComparedSystem, Comparison } from "../../../properties/results/comparison-result.ts";
import { type ColumnPlan, compare, planComparison } from "../../../scenarios/comparison/compare.ts";
import { planTradeOffs } from "../../../scenarios/comparison/trade-offs.ts";
import type { Progress as RunProgress } from "../../../scenarios/engine/run.ts";
import type { Io } from "../../io.ts";
import { OwnCrash } from "../../own-crash.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import type { TaskRunner } from "../../parallel/task-list.ts";
import { createProgress, type Progress } from "../../terminal/progress.ts";
import { UsageError } from "../../usage-error.ts";
import {
  type CompareInput,
  type CompareRequest,
  formatCompareReplay,
  loadComparison,
} from "./request.ts";

type Planner<Result> = (...args: Parameters<typeof compare>) => ColumnPlan<Result>;

/** Runs the columns of the request's seed. `planner` must be the one that `--pacelc` selects. */
export async function runColumns<Result>(
  io: Io,
  request: CompareRequest,
  planner: Planner<Result>,
): Promise<Result> {
  const progress = createProgress(io, true);
  try {
    const { count, run, finish } = planColumns(request, planner, progress.show);
    const tasks = { kind: "columns", input: request.input, count, run } as const;
    const columns: ComparedSystem[] = [];
    for await (const column of runTasks(io, request.parallelism, tasks)) columns.push(column);
    return finish(columns);
  } finally {
    progress.done();
  }
}

export async function loadColumnRunner(
  io: Io,
  input: CompareInput,
): Promise<TaskRunner<ComparedSystem>> {
  const planner: Planner<unknown> = input.flags.pacelc ? planTradeOffs : planComparison;
  return planColumns(await loadComparison(io, input), planner, () => {}).run;
}

export async function loadSeedRunner(io: Io, input: CompareInput): Promise<TaskRunner<Comparison>> {
  const request = await loadComparison(io, input);
  return (index) => compareWithSeed(request, request.seed + index, () => {});
}

/** Runs all columns of one seed on this thread. */
export const compareWithSeed = (
  request: CompareRequest,
  seed: number,
  show: Progress["show"],
): Comparison =>
  withCliErrors(request, seed, () =>
    compare(request.scenario, request.contenders, createOptions(request, seed, show)),
  );

function planColumns<Result>(
  request: CompareRequest,
  planner: Planner<Result>,
  show: Progress["show"],
): ColumnPlan<Result> {
  const { scenario, contenders, seed } = request;
  const plan = withCliErrors(request, seed, () =>
    planner(scenario, contenders, createOptions(request, seed, show)),
  );
  return { ...plan, run: (index) => withCliErrors(request, seed, () => plan.run(index)) };
}

const createOptions = ({ options }: CompareRequest, seed: number, show: Progress["show"]) => ({
  ...options,
  seed,
  onProgress: (name: string, { virtualTime, until }: RunProgress) =>
    show(() => `${name}: ${formatSeconds(virtualTime)} of ${formatSeconds(until)} s simulated`),
});

/**
 * @throws UsageError if the scenario cannot be deployed on a system
 * @throws OwnCrash, with the replay command, for any other error
 */
function withCliErrors<Result>(request: CompareRequest, seed: number, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (error instanceof RangeError) {
      throw new UsageError(`${request.scenario.name}: ${error.message}`);
    }
    if (error instanceof UsageError) throw error;
    throw new OwnCrash(error, formatCompareReplay(request, "--seed", String(seed)));
  }
}

const formatSeconds = (micros: number): string => (micros / 1e6).toFixed(1);
