/** A pool of worker threads that perform the runs of a sweep or the tasks of another command. */

import { extname } from "node:path";
import { toLoadableUrl } from "../process/module-url.ts";
import type { TaskAssignment } from "./task-list.ts";

export interface ThreadPool {
  /** Performs one task, such as a run of a sweep, on any free thread. */
  run<Result>(task: object): Promise<Result>;
  /** Stops all threads at once, including those that are still loading or running. */
  destroy(): Promise<void>;
  /** Occupies one thread until the assignment has no tasks left. */
  assign(assignment: TaskAssignment): Promise<unknown>;
  close(): Promise<void>;
}

/** Half of V8's default. A larger young generation costs each thread memory and saves little time. */
const youngGenerationMb = 24;

/**
 * Starts worker threads, which keep the main thread free.
 *
 * @param minThreads start at once, and the others when they get a task
 */
export async function openPool(threads: number, minThreads = threads): Promise<ThreadPool> {
  const { Piscina } = await import("piscina");
  const file = `../worker${extname(import.meta.url)}`;
  const pool = new Piscina<object, unknown>({
    filename: toLoadableUrl(new URL(file, import.meta.url)),
    minThreads,
    maxThreads: threads,
    idleTimeout: Number.POSITIVE_INFINITY,
    resourceLimits: { maxYoungGenerationSizeMb: youngGenerationMb },
  });
  return {
    run: <Result>(task: object) => pool.run(task) as Promise<Result>,
    // Piscina derives this type from the wrong overload of `postMessage`.
    assign: (assignment) => pool.run(assignment, { transferList: [assignment.port] as never }),
    close: () => pool.close({ force: true }),
    destroy: () => pool.destroy(),
  };
}
