import type { RunChange } from "../../../properties/results/run-result.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { formatDuration } from "../../../sim/parts/text/duration-text.ts";
import type { RunParameters } from "../../formats/run-types.ts";
import { parseLength } from "../../options/scenario-options.ts";
import { describeUserTable } from "../../options/workload/user-table.ts";
import { formatWorkloadArgs } from "../../run-store/replay-command.ts";

export const describeExtension = ({ extension }: Scenario): readonly RunChange[] =>
  extension ? [{ name: "extended", text: extension.note }] : [];

/**
 * Describes how flags other than settings changed the scenario, for readers of the report who did
 * not see the command line.
 */
export function describeRunChanges(
  parameters: Omit<RunParameters, "scenario" | "seed" | "mode" | "changes">,
  hadFaults = true,
  loadEnds = Number.POSITIVE_INFINITY,
): readonly RunChange[] {
  const { weather: faultIntensity, schedule, pct: priorityDepth, table, load } = parameters;
  const { workload, for: length, mainOnly } = parameters;
  const changes: RunChange[] = [];
  const add = (name: string, text: string): number => changes.push({ name, text });
  if (schedule !== undefined) {
    add("custom faults", `${schedule.from}, instead of the scenario's faults`);
  }
  if (faultIntensity !== undefined) {
    add(
      "random faults",
      `generated from the seed in addition to the scenario's faults, at intensity ${faultIntensity}`,
    );
  }
  if (priorityDepth !== undefined)
    add(
      "random scheduling",
      `machines are scheduled by priority, using ${priorityDepth} random priority orders`,
    );
  if (table !== undefined)
    add(
      "table",
      describeUserTable({ table, ...(load && { load }) })
        .map((it) => it.replace(/\.$/, ""))
        .join("; "),
    );
  if (load !== undefined) add("custom workload", formatWorkloadArgs(load).join(" "));
  if (workload !== undefined) {
    const speed = workload.scale === 1 ? "" : `, ${workload.scale} times as fast`;
    add("custom workload", `${workload.from}${speed}`);
  }
  if (length !== undefined) {
    const note = hadFaults ? "" : ", and no fault occurs before then";
    if (loadEnds >= parseLength(length))
      add("shortened", `the workload ends after ${length}${note}`);
    else
      add(
        "not shortened",
        `the workload already ends after ${formatDuration(loadEnds as Duration)}; --duration extends it`,
      );
  }
  if (mainOnly) add("skipped", "any cases that are only control runs");
  return changes;
}
