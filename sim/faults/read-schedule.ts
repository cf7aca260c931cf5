import { parseShare } from "../parts/text/number-syntax.ts";
import { FaultError, type FaultLocation, withKind } from "./fault-error.ts";
import { formatExactDuration } from "./fault-formatting.ts";
import type { Field } from "./field.ts";
import { applyHeal, type Heal, readHeal } from "./heal.ts";
import { parseFaultKind } from "./kinds.ts";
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
  const { faults, lateHeals } = readTimeline(data);
  // A list of faults has no place for the warning that a scenario's timeline gets.
  const [late] = lateHeals;
  if (late !== undefined)
    throw new FaultError(
      { index: late.index, kind: "heal" },
      " has no effect, because its faults have already ended; expected an earlier time",
    );
  return faults.map(({ spec }) => spec);
}

interface TimelineFault {
  readonly spec: FaultSpec;
  /** The position of the entry that the fault comes from. */
  readonly index: number;
}

export interface Timeline {
  readonly faults: readonly TimelineFault[];
  /** The heals whose faults had already ended, with a text such as "heal of leader at 5 s". */
  readonly lateHeals: readonly { readonly text: string; readonly index: number }[];
}

/**
 * Like `readSchedule`, with the entry of each fault. A `heal` entry only changes other faults.
 *
 * @param attempt runs the work for one entry, so that it can add a position to an error
 */
export function readTimeline(
  entries: readonly unknown[],
  attempt = <Result>(_index: number, work: () => Result): Result => work(),
): Timeline {
  const heals: (Heal & { readonly index: number })[] = [];
  const faults = entries.flatMap((entry, index) =>
    attempt(index, () => {
      const where = { index };
      if (!isHeal(entry)) return readFaults(entry, where).map((spec) => ({ spec, index }));
      heals.push({ ...readHeal(entry, where), index });
      return [];
    }),
  );
  let specs = faults.map(({ spec }) => spec);
  const lateHeals: Timeline["lateHeals"][number][] = [];
  for (const heal of heals.sort((one, other) => one.at - other.at)) {
    const { at, index } = heal;
    const healed = attempt(index, () => applyHeal(specs, heal));
    specs = healed.faults;
    for (const name of healed.lateNames)
      lateHeals.push({ text: `heal of ${name} at ${formatExactDuration(at)}`, index });
  }
  return {
    faults: faults.map(({ index }, position) => ({ spec: specs[position]!, index })),
    lateHeals,
  };
}

const isHeal = (entry: unknown): entry is RawFault =>
  typeof entry === "object" && entry !== null && "heal" in entry;

/**
 * Parses one entry of a schedule. A timeline entry with several targets gives one fault for each.
 *
 * @throws RangeError that starts with `where`
 */
export function readFaults(data: unknown, where: FaultLocation): FaultSpec[] {
  if (typeof data !== "object" || data === null || Array.isArray(data)) {
    throw new FaultError(where, ` is ${formatValue(data)}; expected an object with a "kind"`);
  }
  if (isHeal(data))
    throw new FaultError(where, ': "heal" is not supported here; expected "for" on the fault', [
      "heal",
    ]);
  const entry = data as RawFault;
  return (isTimelineEntry(entry) ? expandTimelineEntry(entry, where) : [entry]).map((fault) => {
    const kind = parseFaultKind(fault.kind, where);
    const shape = getFaultKind({ kind });
    const location = withKind(where, kind);
    return parseFaultSpec(shape, convertUnits(fault, shape.fields, location), location);
  });
}

/** Converts times such as "10s" to microseconds, and percentages to fractions. */
function convertUnits(
  fault: RawFault,
  fields: Readonly<Record<string, Field<unknown>>>,
  where: FaultLocation,
): RawFault {
  const converted = { ...fault };
  for (const [name, { unit }] of Object.entries(fields)) {
    const value = fault[name];
    if (typeof value !== "string") continue;
    if (isTimeUnit(unit)) converted[name] = parseTime(value, name, where);
    if (unit === "share" && value.endsWith("%")) converted[name] = parseShare(value) ?? value;
  }
  return converted;
}

const formatValue = (data: unknown): string => JSON.stringify(data) ?? "missing";
