/** Statements that the database runs by itself at intervals, as pg_cron and MySQL's event scheduler do. */

import type { RequestId, Response } from "../../client/operation.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { ServerEffects } from "./messages.ts";
import { onStatement } from "./sessions.ts";
import { isServing, type Job, type ServerState } from "./state.ts";

const prefix = "job-";

export const isJobTimer = (timer: string): boolean => timer.startsWith(prefix);

export function planJobs(jobs: readonly Job[], effects: ServerEffects): void {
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
  if (isServing(state, at)) run(state, index, at, effects);
}

function run(state: ServerState, index: number, at: LocalTime, effects: ServerEffects): void {
  const { jobs } = state.setup;
  const { every: _every, ...asked } = jobs[index]!;
  // Clients count from 0 upwards; the remainder says whose it is.
  state.jobsRun = (state.jobsRun ?? 0) + 1;
  const request = -(state.jobsRun * jobs.length + index) as RequestId;
  onStatement(state, state.self, { kind: "change-where", key: "", request, ...asked }, at, effects);
}

/** One that failed because others came first is run again at once. */
export function onJobAnswer(
  state: ServerState,
  answer: Response,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const index = -answer.request % state.setup.jobs.length;
  if (answer.kind === "done") {
    effects.mark("job-done");
    const isDelete = state.setup.jobs[index]!.adds === undefined;
    for (let row = 0; isDelete && row < Number(answer.value); row += 1) {
      effects.mark("row-deleted-by-job");
    }
  } else if (isServing(state, at) && state.jobRetriedAt !== at) {
    // A retry that fails immediately would fail forever without time passing. The next interval runs the job.
    state.jobRetriedAt = at;
    effects.mark("job-run-again");
    run(state, index, at, effects);
  }
}
