import type { MessagePort } from "node:worker_threads";

/** Performs the task with this index. Its result must be plain data. */
export type TaskRunner<Result> = (index: number, thread?: TaskThread) => Result | Promise<Result>;

export interface TaskThread {
  /** Reports the fraction of the task that is done, so that workers can start during a long task. */
  reportProgress?(fraction: number): Promise<void>;
  /** Lets the thread start another task, because this one must wait for a task with a lower index. */
  release(): void;
}

/** A command's independent, deterministic tasks. */
export interface TaskList<Result> {
  readonly count: number;
  readonly run: TaskRunner<Result>;
  /** Selects the function that builds the same runner on a worker thread (`task-worker.ts`). */
  readonly kind:
    | "cases"
    | "scenarios"
    | "columns"
    | "seeds"
    | "site"
    | "claims"
    | "sweep"
    | "bugs"
    | "validation";
  /** The argument of that function. It must be plain data. */
  readonly input: unknown;
  /** The estimated CPU time of each task, in ms. Without it, all tasks are assumed to be equal. */
  readonly estimates?: readonly number[];
  /** Starts the tasks in order rather than longest first, so that the first results come early. */
  readonly startsInOrder?: true;
  /** True if the tasks leave no files, so that an error need not wait for the started ones. */
  readonly canAbandon?: true;
  /**
   * Ends the list and abandons the tasks in progress. If signals can arrive, even one job then uses
   * a worker thread, because a long task would keep the main thread from handling them.
   */
  readonly interruption?: AbortSignal | undefined;
  /**
   * True if the tasks often let the event loop run, and end themselves when interrupted. The main
   * thread can then handle signals and yield the workers' results during a task of its own.
   */
  readonly isCooperative?: boolean;
  /** Yields each result when its task finishes, so that a slow task holds back no others. */
  readonly isUnordered?: boolean;
  /** Returns false if this task and all later ones have become unnecessary. */
  shouldStart?(index: number): boolean;
}

export interface TaskQueue {
  readonly count: number;
  /** The number of tasks that have started, in memory that all threads share. */
  readonly next: BigInt64Array;
  /** The task indexes in starting order. By default they ascend. */
  readonly order?: readonly number[] | undefined;
}

/** Asks a worker thread to perform tasks of a list until none is left. */
export interface TaskAssignment extends Pick<TaskList<unknown>, "kind" | "input">, TaskQueue {
  /** The URL of the folder that contains the scenarios. */
  readonly scenarios: string;
  readonly directory: string;
  /** Receives a `TaskReport` for each task that the worker started. */
  readonly port: MessagePort;
}

/** The result is absent if the task threw an exception. */
export interface TaskReport<Result> {
  readonly index: number;
  readonly result?: Result;
}

/** Reserves the next task for this thread. Returns undefined if all tasks have started. */
export function claimTask({ next, count, order }: TaskQueue): number | undefined {
  const position = Number(Atomics.add(next, 0, 1n));
  return position < count ? (order?.[position] ?? position) : undefined;
}
