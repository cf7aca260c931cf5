import type { SeedLine } from "../../formats/seed-line.ts";
import type { SweepUnit } from "../../formats/sweep-plan.ts";
import type { Parallelism } from "../../options/jobs.ts";
import { openPool } from "../../parallel/pool.ts";
import { runTasks, type TaskIo } from "../../parallel/run-tasks.ts";
import type { ScenarioFile } from "../shrink/scenario-file.ts";
import { createUnitRunner, type RunOrder, type SweepInputs } from "./run-unit.ts";
import type { ShrinkOrder } from "./shrink-unit.ts";
import { shrinkOn } from "./shrink-unit.ts";

export interface SweepCallbacks {
  onResult(line: SeedLine): void;
  /** Returns false if a failure or the time limit has made the run unnecessary. */
  shouldStart(unit: SweepUnit): boolean;
}

/** The workers that perform runs: threads of this process, or processes on other machines. */
export interface SweepWorkers {
  /**
   * Dispatches the runs in order, several at a time, and waits for all dispatched runs to finish.
   * An interruption abandons the unfinished runs.
   */
  runAll(
    orders: readonly RunOrder[],
    callbacks: SweepCallbacks,
    interruption?: AbortSignal,
  ): Promise<void>;
  /** Shrinks a failure on this machine. Returns undefined if it cannot be shrunk. */
  shrink(order: ShrinkOrder): Promise<ScenarioFile | undefined>;
  close(): Promise<void>;
}

/** Performs the runs as tasks of this process. All batches and the shrinking share one pool. */
export async function openLocalWorkers(
  io: TaskIo,
  inputs: SweepInputs,
  parallelism: Parallelism,
  hasShortRuns = false,
): Promise<SweepWorkers> {
  const { jobs, isAutomatic } = parallelism;
  const open = () => openPool(jobs, isAutomatic ? 1 : jobs);
  // A single worker only keeps the main thread free for signals, and costs as much as several runs.
  const { receivesSignals, ...withoutSignals } = io;
  const runIo: TaskIo = jobs === 1 && hasShortRuns ? withoutSignals : io;
  let pool = (jobs === 1 || isAutomatic) && !runIo.receivesSignals ? undefined : await open();
  const shared = { ...inputs, scenarios: io.scenarios.href, directory: io.directory };
  return {
    async runAll(orders, { shouldStart, onResult }, interruption) {
      const input = { shared, orders };
      const tasks = {
        kind: "sweep",
        count: orders.length,
        input,
        run: createUnitRunner(io, input),
        canAbandon: true,
        interruption,
        isUnordered: !inputs.isCampaign,
        shouldStart: (index: number) => shouldStart(orders[index]!),
      } as const;
      for await (const line of runTasks(runIo, parallelism, tasks, pool)) onResult(line);
    },
    async shrink(order) {
      if (receivesSignals) pool ??= await open();
      return shrinkOn(pool, { ...order, ...shared });
    },
    close: async () => pool?.destroy(),
  };
}
