/**
 * Describes a shrunk run, for the command line and for library errors. A pinned draw is a random
 * value, such as a message delay, that is fixed to its value in the original run.
 */

import { joinWithAnd } from "../../../sim/faults/fault-formatting.ts";
import { isInShare } from "../../../sim/faults/link.ts";
import { countOf, lengthText } from "../../../sim/parts/text/number-text.ts";
import type { Draw } from "./draw.ts";
import type { Script, ScriptFault } from "./script.ts";
import type { RunSize } from "./shrink.ts";

/** A longer list of pinned draws explains nothing, so it is only counted. */
const maxDrawsListed = 12;

/** A headline, followed by one indented line for each line of the timeline and each pinned draw. */
export function describeScript(
  script: Script,
  before: RunSize,
  timeline: readonly string[],
): string[] {
  const { operations, faults, steps, length } = script;
  const pinned = script.draws?.pinned ?? [];
  const size = describeSize({
    operations: operations.length,
    faults: faults.length,
    ...(steps && { steps: steps.length }),
  });
  const lines = [
    ...timeline,
    ...(pinned.length > maxDrawsListed
      ? [`${countOf(pinned.length, "random draw")} pinned to the original run's values`]
      : pinned.map((draw) => describeDraw(draw, faults))),
  ];
  return [
    `Shrunk to ${size} in a workload of ${lengthText(length)} (from ${describeSize(before)} in ${lengthText(before.length)}):`,
    ...lines.map((line) => `  ${line}`),
  ];
}

const describeSize = ({ operations, faults, steps }: Omit<RunSize, "clients" | "length">): string =>
  joinWithAnd([
    countOf(operations, "request"),
    countOf(faults, "fault"),
    ...(steps === undefined ? [] : [countOf(steps, "operator step")]),
  ]);

/** For example, "r649: packet-loss affects message store from node-a to node-b". */
export function describeDraw(draw: Draw, faults: readonly ScriptFault[]): string {
  const { request, window = 0, index } = draw;
  const cause = request === undefined ? `near ${window / 1_000} ms` : `r${request}`;
  return `${cause}: ${describeValue(draw, faults)}${index > 0 ? ` (occurrence ${index + 1})` : ""}`;
}

function describeValue({ kind, subject, value }: Draw, faults: readonly ScriptFault[]): string {
  switch (kind) {
    case "message":
    case "disk":
      return `${kind} ${subject} takes ${value / 1_000} ms`;
    case "timer":
      // The numbers in a timer's name are stored as "N".
      return `${kind} ${subject.replaceAll(/-N\b/g, "")} takes ${value / 1_000} ms`;
    case "choice":
      return describeChoice(subject, value);
    case "crash":
      return `${subject} keeps ${countOf(value, "unflushed write")} in the crash`;
    case "fault":
      return describeFaultDraw(subject, value, faults);
  }
}

const occasions = new Map([
  ["start", "at startup"],
  ["fetched", "after a disk read"],
  ["persisted", "after a disk write"],
  // A program's timers have no names of their own.
  ["timeout-N", "on a timer"],
]);

/** A large number is raw material, as for `Math.random`, and would tell the reader nothing. */
function describeChoice(subject: string, value: number): string {
  const [, role, trigger = ""] = /^(.*?)(?: on (.*))?$/s.exec(subject)!;
  const occasion = occasions.get(trigger) ?? `on "${trigger.replaceAll(/-N\b/g, "")}"`;
  return `${role} draws ${value < 1_000 ? `the random number ${value}` : "the original run's random number"} ${occasion}`;
}

function describeFaultDraw(subject: string, value: number, faults: readonly ScriptFault[]): string {
  const [, id, step, message] = /^fault (\d+) draw (\d+) for (.*)$/.exec(subject) ?? [];
  const fault = faults.find((each) => each.id === Number(id));
  if (fault === undefined) return `${subject} is ${value}`;
  if (step === "1" && "share" in fault) {
    return `${fault.kind} ${isInShare(fault.share, value) ? "affects" : "does not affect"} message ${message}`;
  }
  return `${fault.kind} adds ${value / 1_000} ms of jitter to message ${message}`;
}
