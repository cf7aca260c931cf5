/** Parses a `--script` file, which schedules faults and clock jumps in the served Region. */

import { readSchedule } from "../../sim/faults/read-schedule.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { suggestNearest } from "../../sim/parts/text/nearest.ts";

export interface ServerScriptStep {
  /** Simulated time since the server started. */
  readonly at: Duration;
  /** Faults to inject. Their times are relative to `at`. */
  readonly faults?: readonly FaultSpec[];
  /** Advances the clock immediately by this much. */
  readonly skip?: Duration;
  /** Ends all faults. */
  readonly heal?: true;
}

const fields = ["at", "faults", "skip", "heal"];

/**
 * Parses a script and returns its steps in time order.
 *
 * @throws RangeError that names the invalid step
 */
export function readScript(data: unknown): readonly ServerScriptStep[] {
  if (!Array.isArray(data)) {
    throw new RangeError('expected a list of steps such as { "at": "10s", "skip": "1h" }');
  }
  return data.map(parseStep).sort((one, other) => one.at - other.at);
}

function parseStep(data: unknown, index: number): ServerScriptStep {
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
    at: parseDurationField(at, `${where}: "at"`),
    ...(faults === undefined ? {} : { faults: parseFaults(faults, where) }),
    ...(skip === undefined ? {} : { skip: parseDurationField(skip, `${where}: "skip"`) }),
    ...(heal === true ? { heal } : {}),
  };
}

function parseDurationField(value: unknown, where: string): Duration {
  const length = typeof value === "string" ? parseDuration(value) : undefined;
  if (length !== undefined) return length;
  throw new RangeError(
    `${where} is ${JSON.stringify(value) ?? "missing"}: expected a duration such as 10s`,
  );
}

function parseFaults(data: unknown, where: string): readonly FaultSpec[] {
  try {
    return readSchedule(data);
  } catch (error) {
    throw error instanceof RangeError ? new RangeError(`${where}: ${error.message}`) : error;
  }
}
