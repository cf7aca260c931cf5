import { createRequire } from "node:module";
import { resolve } from "node:path";
import {
  checkFaultCount,
  FaultLimitError,
} from "../../scenarios/engine/runner/prepare/fault-limit.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { isObject } from "../../scenarios/inputs/parsing.ts";
import { parseYaml, type Yaml, YamlLimitError } from "../../scenarios/inputs/yaml-reader.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import { FaultError } from "../../sim/faults/fault-error.ts";
import { readSchedule, readTimeline } from "../../sim/faults/read-schedule.ts";
import { isTimelineEntry } from "../../sim/faults/timeline-entry.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { findNearestName } from "../../sim/parts/text/nearest.ts";
import { lengthText } from "../../sim/parts/text/number-text.ts";
import { parseJson } from "../files/file-schemas.ts";
import { readText, TextLimitError } from "../files/text-file.ts";
import type { RunFile, UserFaultSchedule } from "../formats/run-types.ts";
import { describeSystemError, UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { countFaultEntries } from "./fault-count.ts";
import { type Changes, checkChanges } from "./settings.ts";

export interface FaultFlags {
  /** `none`, `random`, `random:<intensity>`, or the path of a fault schedule. */
  readonly faults?: string;
  /** The intensity of random faults. `--weather` is an alias of `--faults random`. */
  readonly weather?: string;
}

/** `--faults none`, which gives the runs of `--baseline`. */
export const noFaults: UserFaultSchedule = { from: "none", faults: [] };

/**
 * Reads the fault flags. Random faults are added to the scenario's own faults, and a schedule
 * replaces them.
 *
 * @throws UsageError for an invalid schedule file or intensity
 */
export function readFaultFlags(
  io: Io,
  { faults, weather: faultIntensity }: FaultFlags,
): Pick<RunFile, "weather" | "schedule"> {
  const [, random, intensity = "1"] = /^(random)(?::(.*))?$/s.exec(faults ?? "") ?? [];
  if (random !== undefined && faultIntensity !== undefined) {
    throw new UsageError("--weather is an alias of --faults random: use only one of them");
  }
  if (random !== undefined) {
    return { weather: parseIntensity("--faults", intensity, "random:") };
  }
  return {
    ...(faults === undefined ? {} : { schedule: readFaultFile(io, faults) }),
    ...(faultIntensity === undefined
      ? {}
      : { weather: parseIntensity("--weather", faultIntensity) }),
  };
}

/** A file is limited before it is parsed. This allows 80 characters for each of the most faults. */
const maxYamlCharacters = 10_000_000;
/** JSON is often indented, and a shrunk scenario also lists its requests. */
const maxJsonCharacters = 20_000_000;

function readFaultFile(io: Io, from: string): UserFaultSchedule {
  const isYaml = /\.ya?ml$/i.test(from);
  let text: string;
  try {
    text = readText(resolve(io.directory, from), {
      maxCharacters: isYaml ? maxYamlCharacters : maxJsonCharacters,
    });
    checkFaultCount(countFaultEntries(text));
  } catch (error) {
    if (error instanceof FaultLimitError) throw new UsageError(`${from}: ${error.message}`);
    if (error instanceof TextLimitError)
      throw new UsageError(`${from} is too large for a fault schedule: ${error.message}`);
    if (from === noFaults.from) return noFaults;
    const nearest = findNearestName(from, ["each", "pairs"]);
    if (nearest)
      throw new UsageError(
        `there is no fault schedule ${from}; run and sweep take --faults ${nearest}`,
      );
    throw new UsageError(
      `cannot read the fault schedule ${from || '""'}: ${describeSystemError(error)}; expected random, random:3, none or a file, or with run and sweep also each or pairs`,
    );
  }
  const data = isYaml ? parseYamlSchedule(text, from) : parseJson(text, from);
  // A shrunk scenario file (a minimal reproduction of a failure) is also accepted. It wraps each
  // fault in an object with a description.
  const list = isObject(data) && Array.isArray(data.faults) ? data.faults : data;
  try {
    const entries = Array.isArray(list) ? list.map(unwrapFault) : undefined;
    if (!entries?.some((entry) => isObject(entry) && isTimelineEntry(entry)))
      return { from, faults: readSchedule(entries ?? list) };
    const { faults: timeline, lateHeals } = readTimeline(entries);
    return {
      from,
      faults: timeline.map(({ spec }) => spec),
      entries: timeline.map(({ index }) => index),
      ...(lateHeals.length > 0 && { lateHeals: lateHeals.map((heal) => heal.text) }),
    };
  } catch (error) {
    throw error instanceof RangeError ? new UsageError(`${from}: ${error.message}`) : error;
  }
}

function parseYamlSchedule(text: string, path: string): unknown {
  // Loading the parser only when it is needed keeps every command's start short.
  const yaml: Yaml = createRequire(import.meta.url)("yaml");
  let data: unknown;
  try {
    const { problem, findStrayLine, locate, toData } = parseYaml(text, yaml, {
      logLevel: "error",
      maxCharacters: maxYamlCharacters,
    });
    const cause = problem && (findStrayLine() ?? problem);
    if (cause) throw new Error(`line ${locate(cause.offset).line}: ${cause.message}`);
    data = toData();
  } catch (error) {
    const verdict = error instanceof YamlLimitError ? "is too large" : "is not valid YAML";
    throw new UsageError(`${path} ${verdict}: ${(error as Error).message}`);
  }
  if (data === null) throw new UsageError(`${path} is empty`);
  const unexpectedKey = Object.keys(isObject(data) ? data : {}).find((key) => key !== "faults");
  if (unexpectedKey === undefined) return data;
  throw new UsageError(
    `${path} has the key "${unexpectedKey}": expected only a list of faults. Pass a scenario file in place of the scenario's name.`,
  );
}

/**
 * Rejects a fault that has an unknown target, or starts after the workload has ended.
 *
 * @param scenario already has the schedule's faults
 */
export function validateUserSchedule(
  schedule: UserFaultSchedule,
  scenario: Scenario,
  changes: Changes,
  workload?: Workload,
): void {
  const { entries } = schedule;
  try {
    rejectLateFaults(schedule, checkChanges(scenario, changes, workload));
  } catch (error) {
    const cause = error instanceof UsageError && error.cause;
    if (cause instanceof FaultLimitError)
      throw new UsageError(`${schedule.from}: ${cause.message}`);
    if (!(cause instanceof FaultError && cause.location && entries)) throw error;
    const { index, kind } = cause.location;
    throw new UsageError(
      `${nameFault(schedule, index)}${kind ? ` (${kind})` : ""}${cause.detail}.`,
    );
  }
}

const nameFault = ({ from, entries }: UserFaultSchedule, index: number): string =>
  `${from}: Fault ${(entries?.[index] ?? index) + 1}`;

export function rejectLateFaults(schedule: UserFaultSchedule, loadEnds: SimTime): void {
  const { faults } = schedule;
  const lateIndex = faults.findIndex((fault) => fault.from >= loadEnds);
  if (lateIndex === -1) return;
  const begins = lengthText(faults[lateIndex]!.from);
  throw new UsageError(
    `${nameFault(schedule, lateIndex)} starts at ${begins}; expected a time before the workload ends at ${lengthText(loadEnds)}.`,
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
