/** Scheduled statements that the database runs itself, like pg_cron and MySQL's event scheduler. */

import type { LocalTime } from "../../kernel/time.ts";
import type { RequestId, Response } from "../../parts/requests/operation.ts";
import type { ServerEffects } from "./messages.ts";
import { onStatement } from "./sessions.ts";
import { isServing, type Job, type ServerState } from "./state.ts";

const prefix = "job-";

export const isJobTimer = (timer: string): boolean => timer.startsWith(prefix);

export function scheduleJobs(jobs: readonly Job[], effects: ServerEffects): void {
  for (const [index, { every }] of jobs.entries()) {
    effects.setTimer(`${prefix}${index}`, every, every);
  }
}

export function onJobTimer(
  state: ServerState,
  timer: string,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const index = Number(timer.slice(prefix.length));
  const { every } = state.setup.jobs[index]!;
  effects.setTimer(timer, every, every);
  if (isServing(state, at)) runJob(state, index, at, effects);
}

function runJob(state: ServerState, index: number, at: LocalTime, effects: ServerEffects): void {
  const { jobs } = state.setup;
  const { every: _every, ...statement } = jobs[index]!;
  // Job request IDs are negative so that they cannot collide with client IDs. The negated ID modulo
  // the number of jobs is the job's index.
  state.jobsRun = (state.jobsRun ?? 0) + 1;
  const request = -(state.jobsRun * jobs.length + index) as RequestId;
  const change = { kind: "change-where", key: "", request, ...statement } as const;
  onStatement(state, state.self, change, at, effects);
}

/**
 * Handles the result of a job's statement. A job that failed because of concurrent transactions is
 * retried immediately.
 */
export function onJobResponse(
  state: ServerState,
  response: Response,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const index = -response.request % state.setup.jobs.length;
  if (response.kind === "done") {
    effects.mark("job-done");
    // A job that adds no amount is a DELETE. The response's value is the number of rows.
    const isDelete = state.setup.jobs[index]!.adds === undefined;
    for (let row = 0; isDelete && row < Number(response.value); row += 1) {
      effects.mark("row-deleted-by-job");
    }
  } else if (isServing(state, at) && state.jobRetriedAt !== at) {
    // Retry at most once per instant, because a retry that fails immediately would otherwise loop
    // forever without time passing. The job runs again at its next interval.
    state.jobRetriedAt = at;
    effects.mark("job-run-again");
    runJob(state, index, at, effects);
  }
}
