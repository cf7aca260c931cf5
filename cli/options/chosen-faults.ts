import { resolve } from "node:path";
import { lengthText } from "../../properties/number-text.ts";
import { isObject } from "../../scenarios/inputs/parsing.ts";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { Io } from "../io.ts";
import { parseJson } from "../reading/stored-parts.ts";
import { readText } from "../reading/text-file.ts";
import type { GivenSchedule, RunFile } from "../run-store/run-file.ts";
import { systemReason, UsageError } from "../usage-error.ts";

export interface FaultFlags {
  /** `random`, `random:<intensity>`, or the path of a schedule. */
  readonly faults?: string;
  readonly weather?: string;
}

/**
 * The faults of a run: drawn from its seed on top of the scenario's own, or a schedule in their place.
 *
 * @throws UsageError for a file that is no schedule, or an intensity that is none
 */
export function chosenFaults(
  io: Io,
  { faults, weather }: FaultFlags,
): Pick<RunFile, "weather" | "schedule"> {
  const [, random, intensity = "1"] = /^(random)(?::(.*))?$/s.exec(faults ?? "") ?? [];
  if (random !== undefined && weather !== undefined) {
    throw new UsageError("--faults random and --weather are the same: expected one of them");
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
      `cannot read the faults ${from || '""'}: ${systemReason(error)}; expected random, random:3 or a file`,
    );
  }
  const data = parseJson(text, from);
  // A shrunk scenario lists its faults, too, each with words about it.
  const list = isObject(data) && Array.isArray(data.faults) ? data.faults : data;
  try {
    return readSchedule(Array.isArray(list) ? list.map(bare) : list);
  } catch (error) {
    throw error instanceof RangeError ? new UsageError(`${from}: ${error.message}`) : error;
  }
}

/** A fault that begins when the load has ended would change nothing, and nobody would know. */
export function refuseLateFaults({ from, faults }: GivenSchedule, loadEnds: SimTime): void {
  const late = faults.findIndex((fault) => fault.from >= loadEnds);
  if (late === -1) return;
  const begins = lengthText(faults[late]!.from);
  throw new UsageError(
    `${from}: Fault ${late + 1} begins at ${begins}; expected a time before the load ends, at ${lengthText(loadEnds)}.`,
  );
}

const bare = (line: unknown): unknown => (isObject(line) && "fault" in line ? line.fault : line);

function parseIntensity(flag: string, text: string, before = ""): number {
  const intensity = /^\d+(\.\d+)?$/.test(text) ? Number(text) : 0;
  if (intensity >= 0.01 && intensity <= 100) return intensity;
  throw new UsageError(
    `${flag} is "${before}${text}": expected ${before}0.01 to ${before}100, where 1 is usual`,
  );
}
