import type { MinimalRun } from "../../../properties/results/minimal-run.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { findMinimalRun } from "../../../scenarios/engine/shrinking/minimal-run.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import type { Io } from "../../terminal/io.ts";
import type { RunRequest } from "./run-request.ts";

/**
 * The total event budget for shrinking, which takes a few seconds. `quorate shrink` allows 100
 * times as many.
 */
const budget = 200_000;

/**
 * Shrinks a failed run for its report. Returns undefined if it only broke limits, or cannot be shrunk
 * here.
 */
export function shrinkForReport(
  io: Io,
  { scenario, parameters, input, flags }: RunRequest,
  result: RunResult,
): MinimalRun | undefined {
  // A workload from `--workload`, such as a replayed request log, cannot be shrunk.
  if (result.verdict !== "broken" || flags.shrink === false || input !== undefined)
    return undefined;
  try {
    return findMinimalRun(scenario, result, {
      changes: parameters.changes,
      budget,
      onTrial: (runs) =>
        io.showProgress?.(`shrinking the failure: ${countOf(runs, "smaller run")} tried`),
    });
  } catch {
    // Errors are ignored, because a protocol may crash when shrinking removes machines. The
    // original run already has its verdict and still gets a report.
    return undefined;
  } finally {
    io.showProgress?.();
  }
}
