/** Runs the units of a sweep on as many workers as asked for. */

import { extname } from "node:path";
import type { Io } from "../../io.ts";
import { judgeUnit, type Order, type Task } from "./judge-unit.ts";
import type { SharedOptions, Unit } from "./plan.ts";
import type { SeedLine } from "./seed-line.ts";

export interface Pool {
  judge(task: Task): Promise<SeedLine>;
  close(): Promise<void>;
}

/** Callbacks from the workers to the sweep. */
export interface SweepCallbacks {
  /** Told every line, in the order in which they come. */
  take(line: SeedLine): void;
  /** Whether a unit should still be begun: a failure or the end of the time may have come between. */
  wants(unit: Unit): boolean;
}

/** Workers that judge runs: threads of this process, or workers on other machines. */
export interface Judges {
  /** Hands orders out in their order, so many at a time; those that have been handed out are finished. */
  judgeAll(orders: readonly Order[], callbacks: SweepCallbacks): Promise<void>;
  close(): Promise<void>;
}

/** Twice what V8 gives: a run makes much garbage, and collecting it less often saves up to a tenth of the time. */
const youngMegabytes = 96;

/** Threads of their own, so that this one stays free. */
export async function openPool(threads: number): Promise<Pool> {
  const { Piscina } = await import("piscina");
  const file = extname(import.meta.url) === ".ts" ? "worker-from-sources.js" : "worker.js";
  const pool = new Piscina<Task, SeedLine>({
    filename: new URL(file, import.meta.url).href,
    minThreads: threads,
    maxThreads: threads,
    resourceLimits: { maxYoungGenerationSizeMb: youngMegabytes },
  });
  return { judge: (task) => pool.run(task), close: () => pool.close({ force: true }) };
}

/** Threads of this process that judge: one job needs none beside this one. */
export async function judgesHere(
  io: Pick<Io, "scenarios"> & Partial<Pick<Io, "directory">>,
  manner: SharedOptions,
  jobs: number,
): Promise<Judges> {
  const pool = jobs === 1 ? inLine : await openPool(jobs);
  const {
    scenarios: { href: scenarios },
    directory,
  } = io;
  return {
    async judgeAll(orders, callbacks) {
      // An order more for each worker, so that none waits for this thread.
      const lanes = jobs === 1 ? 1 : Math.min(2 * jobs, orders.length);
      let next = 0;
      const walk = async (): Promise<void> => {
        while (next < orders.length) {
          const order = orders[next]!;
          next += 1;
          if (!callbacks.wants(order)) continue;
          callbacks.take(await pool.judge({ ...order, manner, scenarios, directory }));
        }
      };
      await Promise.all(Array.from({ length: lanes }, walk));
    },
    close: () => pool.close(),
  };
}

const inLine: Pool = { judge: judgeUnit, close: async () => {} };
