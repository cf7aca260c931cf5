/** The part of `run-tasks.ts` that runs on a worker thread. */

import { setImmediate } from "node:timers/promises";
import { claimTask, type TaskAssignment, type TaskRunner } from "./parallel/task-list.ts";
import type { Io } from "./terminal/io.ts";

type RunnerFactory = (io: Io, input: never) => TaskRunner<unknown> | Promise<TaskRunner<unknown>>;

const factories: Readonly<Record<TaskAssignment["kind"], () => Promise<RunnerFactory>>> = {
  cases: async () => (await import("./commands/run/case-tasks.ts")).loadCaseRunner,
  scenarios: async () => (await import("./commands/run/scenario-tasks.ts")).loadScenarioRunner,
  columns: async () => (await import("./commands/compare/tasks.ts")).loadColumnRunner,
  seeds: async () => (await import("./commands/compare/tasks.ts")).loadSeedRunner,
  site: async () => (await import("./commands/site/page-tasks.ts")).createPageRunner,
  claims: async () => (await import("./commands/run/claim-tasks.ts")).loadClaimRunner,
  sweep: async () => (await import("./commands/sweep/run-unit.ts")).createUnitRunner,
  bugs: async () => (await import("./commands/bugs/bug-tasks.ts")).loadBugRunner,
  validation: async () =>
    (await import("./commands/validate/validation-tasks.ts")).createValidationRunner,
};

export async function performAssignment(
  assignment: TaskAssignment,
  showProgress?: Io["showProgress"],
): Promise<void> {
  const { kind, input, port } = assignment;
  const createRunner = await factories[kind]();
  const run = await createRunner({ ...createWorkerIo(assignment), showProgress }, input as never);
  const unfinished = new Set<number>();
  let onFinished = (): void => {};
  async function perform(index: number, release: () => void): Promise<void> {
    unfinished.add(index);
    try {
      port.postMessage({ index, result: await run(index, { release }) });
    } catch {
      // An error loses its class between threads, so the main thread repeats the task to get it.
      port.postMessage({ index });
    }
    unfinished.delete(index);
    release();
    onFinished();
  }
  for (let index = claimTask(assignment); index !== undefined; index = claimTask(assignment)) {
    await new Promise<void>((release) => void perform(index, release));
    // Lets a waiting task continue.
    if (unfinished.size > 0) await setImmediate();
  }
  while (unfinished.size > 0) await new Promise<void>((resolve) => (onFinished = resolve));
}

/** Only the main thread prints and chooses seeds. */
function createWorkerIo({ scenarios, directory }: TaskAssignment): Io {
  const screen = { write() {}, isClosed: false, isTerminal: false, columns: undefined };
  return {
    out: screen,
    err: screen,
    environment: {},
    directory,
    scenarios: new URL(scenarios),
    now: () => new Date(),
    drawSeed() {
      throw new Error("a worker thread cannot choose a seed");
    },
    askedToEnd: () => new Promise(() => {}),
  };
}
