import { resolve } from "node:path";
import { lengthText } from "../../properties/number-text.ts";
import { isObject } from "../../scenarios/inputs/parsing.ts";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { Io } from "../io.ts";
import { parseJson } from "../reading/file-schemas.ts";
import { readText } from "../reading/text-file.ts";
import type { RunFile, UserFaultSchedule } from "../run-store/run-file.ts";
import { describeSystemError, UsageError } from "../usage-error.ts";

export interface FaultFlags {
  /** `random`, `random:<intensity>`, or the path of a fault schedule. */
  readonly faults?: string;
  /** The intensity of random faults. `--weather` is an alias of `--faults random`. */
  readonly weather?: string;
}

/**
 * Reads the fault flags. Random faults are added to the scenario's own faults, and a schedule
 * replaces them.
 *
 * @throws UsageError for an invalid schedule file or intensity
 */
export function readFaultFlags(
  io: Io,
  { faults, weather }: FaultFlags,
): Pick<RunFile, "weather" | "schedule"> {
  const [, random, intensity = "1"] = /^(random)(?::(.*))?$/s.exec(faults ?? "") ?? [];
  if (random !== undefined && weather !== undefined) {
    throw new UsageError("--weather is an alias of --faults random: use only one of them");
  }
  if (random !== undefined) {
    return { weather: parseIntensity("--faults", intensity, "random:") };
  }
  return {
    ...(faults === undefined ? {} : { schedule: { from: faults, faults: readFaults(io, faults) } }),
    ...(weather === undefined ? {} : { weather: parseIntensity("--weather", weather) }),
  };
}

function readFaults(io: Io, from: string): readonly FaultSpec[] {
  let text: string;
  try {
    text = readText(resolve(io.directory, from));
  } catch (error) {
    throw new UsageError(
      `cannot read the fault schedule ${from || '""'}: ${describeSystemError(error)}; expected random, random:3 or a file`,
    );
  }
  const data = parseJson(text, from);
  // A shrunk scenario file (a minimal reproduction of a failure) is also accepted. It wraps each
  // fault in an object with a description.
  const list = isObject(data) && Array.isArray(data.faults) ? data.faults : data;
  try {
    return readSchedule(Array.isArray(list) ? list.map(unwrapFault) : list);
  } catch (error) {
    throw error instanceof RangeError ? new UsageError(`${from}: ${error.message}`) : error;
  }
}

/**
 * Rejects a fault that starts after the workload has ended, because it would silently have no
 * effect.
 */
export function rejectLateFaults({ from, faults }: UserFaultSchedule, loadEnds: SimTime): void {
  const late = faults.findIndex((fault) => fault.from >= loadEnds);
  if (late === -1) return;
  const begins = lengthText(faults[late]!.from);
  throw new UsageError(
    `${from}: Fault ${late + 1} starts at ${begins}; expected a time before the workload ends at ${lengthText(loadEnds)}.`,
  );
}

const unwrapFault = (line: unknown): unknown =>
  isObject(line) && "fault" in line ? line.fault : line;

function parseIntensity(flag: string, text: string, prefix = ""): number {
  const intensity = /^\d+(\.\d+)?$/.test(text) ? Number(text) : 0;
  if (intensity >= 0.01 && intensity <= 100) return intensity;
  throw new UsageError(
    `invalid ${flag} "${prefix}${text}": expected ${prefix}0.01 to ${prefix}100, where 1 is the normal intensity`,
  );
}
