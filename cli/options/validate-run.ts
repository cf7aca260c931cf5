import { checkRunSize, rejectLargeFile } from "../../scenarios/engine/run-size.ts";
import { rejectUnusedPreference } from "../../scenarios/engine/runner/prepare/read-levels.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import type { RunParameters } from "../formats/run-types.ts";
import { withRangeErrorsAsUsage } from "../process/usage-error.ts";
import { validateUserSchedule } from "./fault-flags.ts";
import { checkChanges, previewCases } from "./settings.ts";

interface ValidationOptions {
  readonly workload?: Workload | undefined;
  /** The command runs only a part or the variants of the scenario, and limits their size instead. */
  readonly skipsSize?: boolean;
}

/**
 * Validates a scenario's settings, faults and size before a command starts workers or writes files.
 *
 * @param scenario already has the command-line options
 * @throws UsageError if the run is invalid, or too large to finish
 */
export function validateRun(
  scenario: Scenario,
  {
    changes,
    schedule,
    maxEvents,
  }: Pick<RunParameters, "changes" | "maxEvents"> & {
    readonly schedule?: RunParameters["schedule"];
  },
  { workload, skipsSize }: ValidationOptions = {},
): void {
  withRangeErrorsAsUsage(() => rejectLargeFile(scenario));
  if (schedule === undefined) checkChanges(scenario, changes, workload);
  else validateUserSchedule(schedule, scenario, changes, workload);
  if (skipsSize) return;
  withRangeErrorsAsUsage(() => {
    for (const { size, unusedPreference } of previewCases(scenario, changes, workload)) {
      rejectUnusedPreference(scenario, unusedPreference);
      checkRunSize(size, maxEvents ?? scenario.eventBudget);
    }
  });
}
