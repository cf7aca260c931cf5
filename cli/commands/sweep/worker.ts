/** The entry point of the pool's worker threads. */

import type { TaskAssignment } from "../../parallel/task-list.ts";
import { runUnit, type WorkerTask } from "./run-unit.ts";

export default async function perform(task: WorkerTask | TaskAssignment): Promise<unknown> {
  if (!("port" in task)) return runUnit(task);
  const { performAssignment } = await import("../../parallel/task-worker.ts");
  return performAssignment(task);
}
