import { suggestNearest } from "../parts/nearest.ts";
import type { Field } from "./field.ts";
import { type FaultKindName, faultKindNames } from "./kinds.ts";
import { type FaultSpec, getFaultKind } from "./schedule.ts";
import { parseFaultSpec } from "./shape.ts";
import {
  expandTimelineEntry,
  isTimelineEntry,
  isTimeUnit,
  parseTime,
  type RawFault,
} from "./timeline-entry.ts";

/**
 * Parses a fault schedule from plain data, such as parsed JSON. The output of `JSON.stringify`
 * round-trips. Faults may also be written as timeline entries, and times with a unit.
 *
 * @throws RangeError that names the invalid fault and field, what was expected, and the closest
 * match for an unknown kind or field
 */
export function readSchedule(data: unknown): FaultSpec[] {
  if (!Array.isArray(data)) {
    throw new RangeError(`The fault schedule is ${formatValue(data)}; expected a list of faults.`);
  }
  return data.flatMap((fault: unknown, index) => readFaults(fault, `Fault ${index + 1}`));
}

/**
 * Parses one entry of a schedule. A timeline entry with several targets gives one fault for each.
 *
 * @throws RangeError that starts with `where`
 */
export function readFaults(data: unknown, where: string): FaultSpec[] {
  if (typeof data !== "object" || data === null || Array.isArray(data)) {
    throw new RangeError(`${where} is ${formatValue(data)}; expected an object with a "kind".`);
  }
  const entry = data as RawFault;
  return (isTimelineEntry(entry) ? expandTimelineEntry(entry, where) : [entry]).map((fault) => {
    const kind = parseFaultKind(fault.kind, where);
    const shape = getFaultKind({ kind });
    const location = `${where} (${kind})`;
    return parseFaultSpec(shape, convertUnits(fault, shape.fields, location), location);
  });
}

/** Converts times such as "10s" to microseconds, and percentages to fractions. */
function convertUnits(
  fault: RawFault,
  fields: Readonly<Record<string, Field<unknown>>>,
  where: string,
): RawFault {
  const converted = { ...fault };
  for (const [name, { unit }] of Object.entries(fields)) {
    const value = fault[name];
    if (typeof value !== "string") continue;
    if (isTimeUnit(unit)) converted[name] = parseTime(value, name, where);
    if (unit === "share" && /^\d+(\.\d+)?\s*%$/.test(value)) {
      converted[name] = Number.parseFloat(value) / 100;
    }
  }
  return converted;
}

/**
 * Validates the name of a fault kind.
 *
 * @throws RangeError with the closest match if it is unknown
 */
export function parseFaultKind(name: unknown, where: string): FaultKindName {
  const kind = faultKindNames.find((known) => known === name);
  if (kind !== undefined) return kind;
  if (typeof name !== "string") {
    throw new RangeError(
      `${where}: "kind" is ${formatValue(name)}; expected one of ${faultKindNames.join(", ")}.`,
    );
  }
  throw new RangeError(
    `${where}: there is no kind "${name}"; ${suggestNearest(name, faultKindNames)}.`,
  );
}

const formatValue = (data: unknown): string => JSON.stringify(data) ?? "missing";
