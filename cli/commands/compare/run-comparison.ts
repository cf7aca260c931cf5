/** Runs comparisons as parallel tasks: one per column for one seed, or one per seed for a range. */

import { decideWholeComparison } from "../../../properties/outcome/comparison-verdict.ts";
import type { ComparedSystem } from "../../../properties/results/comparison-result.ts";
import { type ColumnPlan, compare, planComparison } from "../../../scenarios/comparison/compare.ts";
import { planTradeOffs } from "../../../scenarios/comparison/trade-offs.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { parseChanges } from "../../options/settings.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import type { TaskRunner } from "../../parallel/task-list.ts";
import { OwnCrash } from "../../process/own-crash.ts";
import { UsageError } from "../../process/usage-error.ts";
import { removeIfEmpty } from "../../run-store/output-folder.ts";
import type { SeedRange } from "../../run-store/replay-command.ts";
import type { Io } from "../../terminal/io.ts";
import type { SweepUnit } from "../sweep/plan.ts";
import { scheduleRuns } from "../sweep/scheduler.ts";
import { createEmptyLine, type SeedLine } from "../sweep/seed-line.ts";
import { openSweepFolder } from "../sweep/sweep-folder.ts";
import type { SweepWorkers } from "../sweep/sweep-workers.ts";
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
  const { count, run, finish } = planColumns(request, planner);
  const tasks = { kind: "columns", input: request.input, count, run } as const;
  const columns: ComparedSystem[] = [];
  for await (const column of runTasks(io, request.parallelism, tasks)) columns.push(column);
  return finish(columns);
}

export async function loadColumnRunner(
  io: Io,
  input: CompareInput,
): Promise<TaskRunner<ComparedSystem>> {
  const planner: Planner<unknown> = input.flags.pacelc ? planTradeOffs : planComparison;
  return planColumns(await loadComparison(io, input), planner).run;
}

/** Runs a sweep with one comparison for each seed. `discard` removes its journal. */
export async function sweepComparison(io: Io, request: CompareRequest, seeds: SeedRange) {
  const { flags, scenario, input, parallelism } = request;
  const { maxEvents } = request.options;
  const manner = {
    changes: parseChanges(flags.set),
    ...input.load,
    ...input.faults,
    ...(maxEvents && { maxEvents }),
  };
  const plan = { scenarios: [scenario.name], seeds, manner, compared: flags.systems ?? "all" };
  const sweep = { plan, requested: [scenario], flags };
  const folder = flags.report && !flags.page ? await openSweepFolder(io, sweep) : undefined;
  const resumed = folder?.journal.earlierRuns.length;
  if (resumed) io.err.write(`quorate: resumed after ${countOf(resumed, "seed")}\n`);
  let hasResults = Boolean(resumed);
  const runAll: SweepWorkers["runAll"] = async (orders, { onResult }) => {
    const run = createSeedRunner(request, orders);
    const tasks = { kind: "seeds", input: { input, orders }, count: orders.length, run } as const;
    for await (const line of runTasks(io, parallelism, tasks)) {
      hasResults = true;
      onResult(line);
    }
  };
  const discard = () => {
    folder?.journal.discard();
    if (folder && flags.out === undefined) removeIfEmpty(folder.path);
  };
  try {
    const { lines } = await scheduleRuns(io, sweep, folder?.journal, { runAll }).finally(
      folder?.release,
    );
    return { lines, discard };
  } catch (error) {
    // Input that the first seed rejects leaves nothing to resume.
    if (error instanceof UsageError && !hasResults) discard();
    throw error;
  }
}

export const loadSeedRunner = async (io: Io, task: { input: CompareInput; orders: SweepUnit[] }) =>
  createSeedRunner(await loadComparison(io, task.input), task.orders);

const createSeedRunner =
  (request: CompareRequest, units: readonly SweepUnit[]): TaskRunner<SeedLine> =>
  (index) => {
    const unit = units[index]!;
    const { systems, ...header } = compareWithSeed(request, unit.seed);
    // Only the report of a single seed needs the time series and the whole result.
    const reduced = systems.map(({ result: _, ...each }) => ({ ...each, course: [] }));
    const comparison = { ...header, systems: reduced };
    return { ...createEmptyLine(unit), verdict: decideWholeComparison(systems), comparison };
  };

/** Runs all columns of one seed on this thread. */
export const compareWithSeed = (request: CompareRequest, seed: number) =>
  withCliErrors(request, seed, () =>
    compare(request.scenario, request.contenders, { ...request.options, seed }),
  );

function planColumns<Result>(
  request: CompareRequest,
  planner: Planner<Result>,
): ColumnPlan<Result> {
  const { scenario, contenders, seed } = request;
  const plan = withCliErrors(request, seed, () =>
    planner(scenario, contenders, { ...request.options, seed }),
  );
  return { ...plan, run: (index) => withCliErrors(request, seed, () => plan.run(index)) };
}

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
