/** What a script does to a served Region, and when. */

import { readSchedule } from "../../sim/faults/read-schedule.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { parseDuration } from "../../sim/parts/duration-text.ts";
import { suggestNearest } from "../../sim/parts/nearest.ts";

export interface Step {
  /** Virtual time since the server began. */
  readonly at: Duration;
  /** Their times count from then. */
  readonly faults?: readonly FaultSpec[];
  /** So much time passes at once. */
  readonly skip?: Duration;
  /** All faults end. */
  readonly heal?: true;
}

const fields = ["at", "faults", "skip", "heal"];

/** Steps in the order of their times. Throws a RangeError that names the step which is wrong. */
export function readScript(data: unknown): readonly Step[] {
  if (!Array.isArray(data)) {
    throw new RangeError('expected a list of steps such as { "at": "10s", "skip": "1h" }');
  }
  return data.map(stepOf).sort((one, other) => one.at - other.at);
}

function stepOf(data: unknown, index: number): Step {
  const where = `step ${index + 1}`;
  if (typeof data !== "object" || data === null) {
    throw new RangeError(`${where}: expected an object such as { "at": "10s", "heal": true }`);
  }
  const { at, faults, skip, heal } = data as Readonly<Record<string, unknown>>;
  const unknown = Object.keys(data).find((name) => !fields.includes(name));
  if (unknown !== undefined) {
    throw new RangeError(`${where}: there is no "${unknown}"; ${suggestNearest(unknown, fields)}`);
  }
  if (faults === undefined && skip === undefined && heal === undefined) {
    throw new RangeError(`${where} does nothing: expected "faults", "skip" or "heal"`);
  }
  return {
    at: lengthIn(at, `${where}: "at"`),
    ...(faults === undefined ? {} : { faults: faultsIn(faults, where) }),
    ...(skip === undefined ? {} : { skip: lengthIn(skip, `${where}: "skip"`) }),
    ...(heal === true ? { heal } : {}),
  };
}

function lengthIn(value: unknown, where: string): Duration {
  const length = typeof value === "string" ? parseDuration(value) : undefined;
  if (length !== undefined) return length;
  throw new RangeError(
    `${where} is ${JSON.stringify(value) ?? "missing"}: expected a length of time such as 10s`,
  );
}

function faultsIn(data: unknown, where: string): readonly FaultSpec[] {
  try {
    return readSchedule(data);
  } catch (error) {
    throw error instanceof RangeError ? new RangeError(`${where}: ${error.message}`) : error;
  }
}
