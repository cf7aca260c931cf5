import { countOf } from "../../../properties/number-text.ts";
import type { LeastRun, RunResult } from "../../../properties/result.ts";
import { leastRun } from "../../../scenarios/engine/shrinking/least-run.ts";
import type { Io } from "../../io.ts";
import { progressOn } from "../../terminal/progress.ts";
import type { RunRequest } from "./run-request.ts";

/** Events of all smaller runs together: some seconds. `quorate shrink` may have a hundred times as many. */
const budget = 200_000;

/** For the page of a run that broke a check. Undefined: none broke, or it takes `quorate shrink` to say. */
export function whyItFailed(
  io: Io,
  { scenario, asked, input, flags }: RunRequest,
  result: RunResult,
): LeastRun | undefined {
  // A recorded log is not among what a smaller run can be told.
  if (result.verdict !== "broken" || flags.shrink === false || input !== undefined)
    return undefined;
  const progress = progressOn(io, !flags.quiet);
  try {
    return leastRun(scenario, result, {
      changes: asked.changes,
      budget,
      onTrial: (runs) =>
        progress.show(() => `why it failed: ${countOf(runs, "smaller run")} tried`),
    });
  } catch {
    // A protocol may crash where it has fewer machines; this run has been judged, and keeps its page.
    return undefined;
  } finally {
    progress.done();
  }
}
