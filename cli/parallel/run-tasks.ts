/**
 * Runs a command's tasks on the main thread and on the worker pool. Each thread takes the next task
 * from a shared counter, so no worker waits while the main thread is busy with a task of its own.
 */

import { setImmediate } from "node:timers/promises";
import { MessageChannel } from "node:worker_threads";
import type { Io } from "../io.ts";
import type { Parallelism } from "../options/jobs.ts";
import { claimTask, type TaskList, type TaskReport } from "./task-list.ts";

/** A new thread needs about this long to load and warm up, so it cannot shorten less work. */
const minRemainingMs = 3_000;

/**
 * Yields the results in task order, and throws the error of the first task that fails. Neither
 * depends on the number of jobs.
 */
export async function* runTasks<Result>(
  io: Io,
  { jobs, isAutomatic }: Parallelism,
  tasks: TaskList<Result>,
): AsyncGenerator<Result> {
  const { count, run } = tasks;
  const started = io.now().getTime();
  for (let index = 0; index < count; index += 1) {
    const remaining = count - index;
    const threads = Math.min(jobs, remaining) - 1;
    const remainingMs = index === 0 ? 0 : ((io.now().getTime() - started) / index) * remaining;
    if (threads > 0 && (!isAutomatic || remainingMs > minRemainingMs)) {
      yield* runInParallel(io, tasks, index, threads);
      return;
    }
    yield await run(index);
  }
}

async function* runInParallel<Result>(
  io: Io,
  { run, ...list }: TaskList<Result>,
  first: number,
  threads: number,
): AsyncGenerator<Result> {
  const { openPool } = await import("../commands/sweep/pool.ts");
  const pool = await openPool(threads);
  const next = new BigInt64Array(new SharedArrayBuffer(8)).fill(BigInt(first));
  /** For each finished task, a function that returns its result or throws its error. */
  const outcomes = new Map<number, () => Result | Promise<Result>>();
  let finished = first;
  let workerFailure: { readonly error: unknown } | undefined;
  let wake = (): void => {};
  const waitForWorker = () =>
    new Promise<void>((resolve) => {
      wake = resolve;
    });
  const record = (index: number, outcome: () => Result | Promise<Result>): void => {
    outcomes.set(index, outcome);
    finished += 1;
    wake();
  };
  const channels = Array.from({ length: threads }, () => new MessageChannel());
  for (const { port1, port2: port } of channels) {
    port1.on("message", ({ index, result }: TaskReport<Result>) =>
      record(index, () => result ?? run(index)),
    );
    const { scenarios, directory } = io;
    pool.assign({ ...list, scenarios: scenarios.href, directory, next, port }).catch((error) => {
      workerFailure ??= { error };
      wake();
    });
  }
  try {
    for (let index = first; index < list.count; index += 1) {
      while (!outcomes.has(index)) {
        if (workerFailure !== undefined) throw workerFailure.error;
        const own = claimTask(next, list.count);
        if (own === undefined) await waitForWorker();
        else record(own, await settle(() => run(own)));
        // Lets the workers' reports arrive.
        await setImmediate();
      }
      yield await outcomes.get(index)!();
      outcomes.delete(index);
    }
  } finally {
    // After an error, let the started tasks finish, because they may be writing files.
    const begun = Math.min(list.count, Number(Atomics.exchange(next, 0, BigInt(list.count))));
    while (finished < begun && workerFailure === undefined) await waitForWorker();
    for (const { port1 } of channels) port1.close();
    await pool.destroy();
  }
}

/** Performs the work now, and returns a function that returns its result or throws its error. */
async function settle<Result>(work: () => Result | Promise<Result>): Promise<() => Result> {
  try {
    const result = await work();
    return () => result;
  } catch (error) {
    return () => {
      throw error;
    };
  }
}
