/** The entry point of the pool's worker threads. */

import { runUnit, type WorkerTask } from "./commands/sweep/run-unit.ts";
import { type ShrinkTask, shrinkUnit } from "./commands/sweep/shrink-unit.ts";
import type { TaskAssignment } from "./parallel/task-list.ts";
import { reportWorkerProgress } from "./terminal/progress.ts";

const showProgress = reportWorkerProgress();

export default async function perform(
  task: WorkerTask | ShrinkTask | TaskAssignment,
): Promise<unknown> {
  if ("failure" in task) return shrinkUnit(task);
  if (!("port" in task)) return runUnit(task);
  const { performAssignment } = await import("./task-worker.ts");
  return performAssignment(task, showProgress);
}
