/** Plays a schedule with no time between its steps, and reports the results as short lines. */

import type { Engine } from "./isolation.ts";
import { parseSchedule, type StatementStep, type Step } from "./schedules/notation.ts";
import { playSchedule, type ScheduleEvent } from "./schedules/player.ts";
import type { Config } from "./settings.ts";

export interface Played {
  /**
   * The result of each step in the order it became known, such as "w2(x=12) waits" or "r1(x) 10".
   */
  readonly told: readonly string[];
  /** The final rows. */
  readonly rows: Readonly<Record<string, unknown>>;
}

/** `level` is, for example, "mysql serializable". The extra step u1(x=5) is a workload's put. */
export function play(
  level: string,
  schedule: string,
  config: Partial<Config> = {},
  before: Readonly<Record<string, number>> = { x: 10, y: 20 },
): Played {
  const [engine, isolation] = level.split(" ") as [Engine, string];
  const texts = schedule.split(" ");
  const steps = parseSchedule(schedule.replaceAll(/\bu(?=\d+\()/g, "i")).map((step, index) => {
    const text = texts[index]!;
    if (!text.startsWith("u") || !("request" in step)) return step;
    return { ...step, text, request: { ...step.request, condition: undefined } } as Step;
  });
  const rows = new Map(Object.entries(before));
  const result = playSchedule(steps, { engine, isolation, rows, config, isInstant: true });
  const told = result.events.flatMap((event) => {
    const step = steps[event.step] as StatementStep;
    return step.request.kind === "abort" ? [] : `${step.text} ${formatEvent(step, event)}`;
  });
  return { told, rows: Object.fromEntries(result.rows) };
}

function formatEvent({ request }: StatementStep, event: ScheduleEvent): string {
  if (event.status !== "done") return event.status === "waits" ? "waits" : event.error;
  if (request.kind === "commit") return "done";
  const rows = event.rows.map(([key, value]) => (request.key === "" ? `${key}=${value}` : value));
  return rows.join(",") || "nothing";
}
