/** A pool of worker threads that perform the runs of a sweep or the tasks of another command. */

import { extname } from "node:path";
import type { Io } from "../../io.ts";
import { toLoadableUrl } from "../../module-url.ts";
import type { TaskAssignment } from "../../parallel/task-list.ts";
import type { SharedOptions, SweepUnit } from "./plan.ts";
import { type RunOrder, runUnit, type WorkerTask } from "./run-unit.ts";
import type { SeedLine } from "./seed-line.ts";

export interface Pool {
  /** Performs one run and returns its result. */
  judge(task: WorkerTask): Promise<SeedLine>;
  close(): Promise<void>;
}

export interface ThreadPool extends Pool {
  /** Occupies one thread until the assignment has no tasks left. */
  assign(assignment: TaskAssignment): Promise<unknown>;
  /** Stops all threads at once, including those that are still loading. */
  destroy(): Promise<void>;
}

/** Callbacks from the workers to the sweep. */
export interface SweepCallbacks {
  /** Receives each result line as it arrives. */
  take(line: SeedLine): void;
  /**
   * Returns whether a run should still start. A failure or the time limit may have made it
   * unnecessary.
   */
  wants(unit: SweepUnit): boolean;
}

/** The workers that perform runs: threads of this process, or processes on other machines. */
export interface SweepWorkers {
  /**
   * Dispatches the runs in order, several at a time, and waits for all dispatched runs to finish.
   */
  judgeAll(orders: readonly RunOrder[], callbacks: SweepCallbacks): Promise<void>;
  close(): Promise<void>;
}

/**
 * Twice V8's default young generation size. Runs create much garbage, and collecting it less often
 * saves up to 10% of the time.
 */
const youngMegabytes = 96;

/** Starts worker threads, which keep the main thread free. */
export async function openPool(threads: number): Promise<ThreadPool> {
  const { Piscina } = await import("piscina");
  const file = extname(import.meta.url) === ".ts" ? "worker-from-sources.js" : "worker.js";
  const pool = new Piscina<WorkerTask | TaskAssignment, SeedLine>({
    filename: toLoadableUrl(new URL(file, import.meta.url)),
    minThreads: threads,
    maxThreads: threads,
    resourceLimits: { maxYoungGenerationSizeMb: youngMegabytes },
  });
  return {
    judge: (task) => pool.run(task),
    assign: (assignment) => pool.run(assignment, { transferList: [assignment.port] }),
    close: () => pool.close({ force: true }),
    destroy: () => pool.destroy(),
  };
}

/** Creates workers in this process. With one job, runs execute on the main thread. */
export async function openLocalWorkers(
  io: Pick<Io, "scenarios"> & Partial<Pick<Io, "directory">>,
  options: SharedOptions,
  jobs: number,
): Promise<SweepWorkers> {
  const pool = jobs === 1 ? mainThreadPool : await openPool(jobs);
  const {
    scenarios: { href: scenarios },
    directory,
  } = io;
  return {
    async judgeAll(orders, callbacks) {
      // Keep two runs in flight per worker, so that no worker waits for the main thread. Each lane
      // dispatches one run at a time.
      const lanes = jobs === 1 ? 1 : Math.min(2 * jobs, orders.length);
      let next = 0;
      const runLane = async (): Promise<void> => {
        while (next < orders.length) {
          const order = orders[next]!;
          next += 1;
          if (!callbacks.wants(order)) continue;
          callbacks.take(await pool.judge({ ...order, manner: options, scenarios, directory }));
        }
      };
      await Promise.all(Array.from({ length: lanes }, runLane));
    },
    close: () => pool.close(),
  };
}

const mainThreadPool: Pool = { judge: runUnit, close: async () => {} };
