/** Runs a comparison with the tasks of an ordinary run, or its seeds with those of a sweep. */

import type { Comparison } from "../../../properties/results/comparison.ts";
import { sampleColumns } from "../../../properties/study/sample.ts";
import { planComparison } from "../../../scenarios/comparison/compare.ts";
import { planTradeOffs } from "../../../scenarios/comparison/trade-offs.ts";
import { type CasePlan, performPlan } from "../../../scenarios/engine/run.ts";
import { skipFaultGuards } from "../../../scenarios/engine/runner/evaluate/fault-effects.ts";
import type { CaseRun } from "../../../scenarios/engine/runner/run-case.ts";
import { createEmptyLine, createSeedLine, type SeedLine } from "../../formats/seed-line.ts";
import type { SweepUnit } from "../../formats/sweep-plan.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import type { TaskRunner } from "../../parallel/task-list.ts";
import { OwnCrash } from "../../process/own-crash.ts";
import { UsageError } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";
import { type CaseInput, createCaseRunner, listCaseTasks } from "../run/case-tasks.ts";
import {
  type CompareInput,
  type CompareRequest,
  formatCompareReplay,
  loadComparison,
} from "./request.ts";

type Planner<Result> = (...args: Parameters<typeof planComparison>) => CasePlan<CaseRun, Result>;

const plan = <Result>(request: CompareRequest, planner: Planner<Result>, seed = request.seed) =>
  planner(request.scenario, request.contenders, { ...request.options, seed });

/** Runs the columns of the request's seed. `planner` must be the one that `--pacelc` selects. */
export async function runColumns<Result>(
  io: Io,
  request: CompareRequest,
  planner: Planner<Result>,
) {
  const { scenario, seed, options, input, parallelism } = request;
  try {
    const planned = plan(request, planner);
    const { maxEvents } = options;
    const run = { seed, mode: "fast", record: false, ...(maxEvents && { maxEvents }) } as const;
    const tasks = listCaseTasks({ ...run, scenario: scenario.name, changes: {} }, planned, run);
    const columns = { ...tasks, kind: "columns", input: { ...tasks.input, input } } as const;
    const runs: CaseRun[] = [];
    for await (const each of runTasks(io, parallelism, columns)) runs.push(each as CaseRun);
    return planned.combine(runs);
  } catch (error) {
    throw toCliError(error, request, seed);
  }
}

export async function loadColumnRunner(io: Io, task: CaseInput & { input: CompareInput }) {
  const planner: Planner<unknown> = task.input.flags.pacelc ? planTradeOffs : planComparison;
  return createCaseRunner(plan(await loadComparison(io, task.input), planner), task);
}

/** Runs all columns of one seed on this thread. */
export function compareWithSeed(request: CompareRequest, seed: number): Comparison {
  try {
    return performPlan(plan(request, planComparison, seed));
  } catch (error) {
    throw toCliError(error, request, seed);
  }
}

export const createSeedRunner =
  (request: CompareRequest, units: readonly SweepUnit[]): TaskRunner<SeedLine> =>
  (index) => {
    const unit = units[index]!;
    const { systems, ...header } = compareWithSeed(request, unit.seed);
    const cases = systems.flatMap(({ result }) => result ?? []);
    const run = skipFaultGuards({ ...header, cases, configHash: "", fingerprint: "", events: 0 });
    return {
      ...(cases.length > 0 ? createSeedLine(run) : createEmptyLine(unit)),
      samples: sampleColumns(systems),
      // Only the report of a single seed needs the time series and the whole result.
      comparison: {
        ...header,
        systems: systems.map(({ result: _, ...it }) => ({ ...it, course: [] })),
      },
    };
  };

export const loadSeedRunner = async (io: Io, task: { input: CompareInput; orders: SweepUnit[] }) =>
  createSeedRunner(await loadComparison(io, task.input), task.orders);

/** A RangeError means that the scenario cannot be deployed on a system. */
function toCliError(error: unknown, request: CompareRequest, seed: number): Error {
  if (error instanceof RangeError)
    return new UsageError(`${request.scenario.name}: ${error.message}`);
  if (error instanceof UsageError) return error;
  return new OwnCrash(error, formatCompareReplay(request, "--seed", String(seed)));
}
