/**
 * Runs a command's tasks on the main thread and on the worker pool. Each thread takes the next task
 * from a shared counter, so no worker waits while the main thread is busy with a task of its own.
 */

import { setImmediate } from "node:timers/promises";
import { MessageChannel, type MessagePort } from "node:worker_threads";
import type { Parallelism } from "../options/jobs.ts";
import { untilInterrupted } from "../process/interruption.ts";
import type { Io } from "../terminal/io.ts";
import type { ThreadPool } from "./pool.ts";
import { claimTask, type TaskList, type TaskQueue, type TaskReport } from "./task-list.ts";
import { countWorkers } from "./worker-count.ts";

export type TaskIo = Pick<
  Io,
  "scenarios" | "directory" | "now" | "readCpuTime" | "receivesSignals"
>;

/**
 * Yields the results in task order, and throws the error of the first task that fails. Neither
 * depends on the number of jobs.
 *
 * @param pool performs all tasks, and stays open so that its threads are warm for the next list
 */
export async function* runTasks<Result>(
  io: TaskIo,
  parallelism: Parallelism,
  tasks: TaskList<Result>,
  pool?: ThreadPool,
): AsyncGenerator<Result> {
  const scheduler = new TaskScheduler(io, parallelism, tasks, pool);
  try {
    for (let index = 0; scheduler.hasTask(index); index += 1) {
      const outcome = await scheduler.takeOutcome(index);
      if (outcome === undefined) return;
      yield await outcome();
      if (tasks.interruption !== undefined) await setImmediate();
    }
  } finally {
    await scheduler.close();
  }
}

/** How often the main thread asks whether a single worker needs help. */
const reviewIntervalMs = 250;

/** Returns a finished task's result or throws its error. */
type Outcome<Result> = () => Result | Promise<Result>;

class TaskScheduler<Result> {
  private readonly io: TaskIo;
  private readonly parallelism: Parallelism;
  private readonly tasks: TaskList<Result>;
  private readonly startTime: number;
  private queue: TaskQueue;
  private readonly outcomes = new Map<number, Outcome<Result>>();
  private readonly ownsPool: boolean;
  private pool: ThreadPool | undefined;
  /** One for each worker. */
  private readonly ports: MessagePort[] = [];
  private readonly keepsMainThreadFree: boolean;
  /** The number of tasks that have started or may still start. */
  private limit: number;
  private finished = 0;
  private isMainThreadBusy = false;
  private workerFailure: { readonly error: unknown } | undefined;
  private wake = (): void => {};

  constructor(io: TaskIo, parallelism: Parallelism, tasks: TaskList<Result>, pool?: ThreadPool) {
    this.pool = pool;
    this.ownsPool = pool === undefined;
    this.keepsMainThreadFree =
      pool !== undefined ||
      Boolean(tasks.interruption && io.receivesSignals && !tasks.isCooperative);
    this.limit = tasks.count;
    this.io = io;
    this.parallelism = parallelism;
    this.tasks = tasks;
    this.startTime = this.readTime();
    this.queue = { count: tasks.count, next: new BigInt64Array(new SharedArrayBuffer(8)) };
  }

  hasTask(index: number): boolean {
    const next = Number(Atomics.load(this.queue.next, 0));
    if (next < this.limit && this.tasks.shouldStart?.(next) === false) this.closeQueue();
    return index < this.limit && !this.tasks.interruption?.aborted;
  }

  /** Works or waits until the task has finished on any thread. Returns undefined if interrupted. */
  async takeOutcome(position: number): Promise<Outcome<Result> | undefined> {
    await this.startWorkersIfUseful(position);
    const { isUnordered, interruption } = this.tasks;
    while (isUnordered ? this.outcomes.size === 0 : !this.outcomes.has(position)) {
      if (interruption?.aborted) return undefined;
      if (this.workerFailure !== undefined) throw this.workerFailure.error;
      await this.workOrWait();
      // Lets the workers' reports arrive.
      if (this.ports.length > 0) await setImmediate();
    }
    const index = isUnordered ? this.outcomes.keys().next().value! : position;
    const outcome = this.outcomes.get(index);
    this.outcomes.delete(index);
    return outcome;
  }

  private workOrWait(): Promise<void> {
    const canWork = !this.keepsMainThreadFree && !this.isMainThreadBusy;
    const index = canWork ? claimTask(this.queue) : undefined;
    if (index === undefined) return this.waitForWorkers();
    if (!this.tasks.isCooperative) return this.perform(index);
    this.isMainThreadBusy = true;
    void this.perform(index).then(() => {
      this.isMainThreadBusy = false;
      this.wake();
    });
    return this.waitForOutcome();
  }

  /** A worker reports no progress, so its task counts as half done. */
  private async waitForWorkers(): Promise<void> {
    if (!this.keepsMainThreadFree || this.ports.length > 1) return this.waitForOutcome();
    const timer = setTimeout(() => this.wake(), reviewIntervalMs);
    await this.waitForOutcome();
    clearTimeout(timer);
    await this.startWorkersIfUseful(this.finished + 0.5);
  }

  private closeQueue(): void {
    const { next, count } = this.queue;
    this.limit = Math.min(this.limit, Number(Atomics.exchange(next, 0, BigInt(count))));
  }

  async close(): Promise<void> {
    this.closeQueue();
    // After an error, let the started tasks finish, because they may be writing files.
    while (
      !this.tasks.canAbandon &&
      !this.tasks.interruption?.aborted &&
      this.finished < this.limit &&
      this.workerFailure === undefined
    ) {
      await this.waitForOutcome();
    }
    for (const port of this.ports) port.close();
    if (this.ownsPool) await this.pool?.destroy();
  }

  /** Resolves when the task has finished or has released the thread. */
  private perform(index: number): Promise<void> {
    const reportProgress = (fraction: number) => this.startWorkersIfUseful(index + fraction);
    return new Promise((release) => {
      void settle(() => this.tasks.run(index, { reportProgress, release })).then((outcome) => {
        this.record(index, outcome);
        release();
      });
    });
  }

  private async startWorkersIfUseful(done: number): Promise<void> {
    const threads = this.countNewWorkers(done);
    if (threads <= 0) return;
    const channels = Array.from({ length: threads }, () => new MessageChannel());
    const isFirst = this.ports.length === 0;
    this.ports.push(...channels.map(({ port1 }) => port1));
    const { estimates, startsInOrder, kind, input, run } = this.tasks;
    const { openPool } = await import("./pool.ts");
    this.pool ??= await openPool(
      this.keepsMainThreadFree ? this.parallelism.jobs : threads,
      threads,
    );
    if (isFirst && estimates && !startsInOrder) {
      const order = orderLongestFirst(estimates, Number(this.queue.next[0]));
      this.queue = { ...this.queue, order };
    }
    const { scenarios, directory } = this.io;
    for (const { port1, port2: port } of channels) {
      port1.on("message", ({ index, result }: TaskReport<Result>) =>
        this.record(index, () => result ?? run(index)),
      );
      const assignment = { kind, input, scenarios: scenarios.href, directory, port };
      this.pool.assign({ ...assignment, ...this.queue }).catch((error) => {
        this.workerFailure ??= { error };
        this.wake();
      });
    }
  }

  /** If the main thread stays free, one worker takes its place. The others start together. */
  private countNewWorkers(done: number): number {
    const substitutes = Number(this.keepsMainThreadFree);
    if (this.ports.length > substitutes) return 0;
    const { count, estimates } = this.tasks;
    const spentMs = this.readTime() - this.startTime;
    const others = countWorkers(this.parallelism, { count, estimates, done, spentMs });
    return substitutes + Math.max(0, others) - this.ports.length;
  }

  private record(index: number, outcome: Outcome<Result>): void {
    this.outcomes.set(index, outcome);
    this.finished += 1;
    this.wake();
  }

  private waitForOutcome(): Promise<void> {
    const woken = new Promise<void>((resolve) => (this.wake = resolve));
    return untilInterrupted(woken, this.tasks.interruption);
  }

  private readTime(): number {
    if (!this.parallelism.isAutomatic) return 0;
    return this.io.readCpuTime?.() ?? this.io.now().getTime();
  }
}

/** The threads finish closest together if the short tasks come last. */
function orderLongestFirst(estimates: readonly number[], started: number): readonly number[] {
  const indexes = [...estimates.keys()];
  const waiting = indexes.slice(started).sort((one, other) => estimates[other]! - estimates[one]!);
  return [...indexes.slice(0, started), ...waiting];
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
