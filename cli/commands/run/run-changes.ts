import type { RunChange } from "../../../properties/result.ts";
import { askedTable } from "../../options/workload/asked-table.ts";
import { loadWords } from "../../options/workload/load-flags.ts";
import type { Asked } from "../../run-store/replay-command.ts";

/** What flags change in a scenario beside its settings, for who opens the page and never saw them. */
export function runChanges({
  weather,
  schedule,
  pct,
  table,
  load,
  workload,
  for: length,
  mainOnly,
}: Pick<
  Asked,
  "weather" | "schedule" | "pct" | "table" | "load" | "workload" | "for" | "mainOnly"
>): readonly RunChange[] {
  const changes: RunChange[] = [];
  const add = (name: string, text: string): number => changes.push({ name, text });
  if (schedule !== undefined) {
    add("other faults", `${schedule.from}, in place of the scenario's own`);
  }
  if (weather !== undefined) {
    add("random faults", `drawn from the seed on top of the scenario's own, intensity ${weather}`);
  }
  if (pct !== undefined) add("random order", `machines are served by priorities, ${pct} orders`);
  if (table !== undefined) add("table", askedTable({ table, ...(load && { load }) }).join("; "));
  if (load !== undefined) add("another load", loadWords(load).join(" "));
  if (workload !== undefined) {
    const speed = workload.scale === 1 ? "" : `, ${workload.scale} times as fast`;
    add("another load", `${workload.from}${speed}`);
  }
  if (length !== undefined) add("cut short", `the load ends after ${length}`);
  if (mainOnly) add("left out", "cases that are meant to break");
  return changes;
}
