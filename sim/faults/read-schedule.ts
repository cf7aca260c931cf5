import { suggestNearest } from "../parts/nearest.ts";
import type { FaultSpec } from "./schedule.ts";
import { type FaultShape, parseFaultSpec } from "./shape.ts";
import { type FaultKindName, faultKindNames, faultShapes } from "./shapes.ts";

/**
 * Parses a fault schedule from plain data, such as parsed JSON. The output of `JSON.stringify`
 * round-trips.
 *
 * @throws RangeError that names the invalid fault and field, what was expected, and the closest
 * match for an unknown kind or field
 */
export function readSchedule(data: unknown): FaultSpec[] {
  if (!Array.isArray(data)) {
    throw new RangeError(`The fault schedule is ${formatValue(data)}; expected a list of faults.`);
  }
  return data.map((fault: unknown, index) => readFault(fault, `Fault ${index + 1}`));
}

function readFault(data: unknown, where: string): FaultSpec {
  if (typeof data !== "object" || data === null || Array.isArray(data)) {
    throw new RangeError(`${where} is ${formatValue(data)}; expected an object with a "kind".`);
  }
  const kind = parseFaultKind("kind" in data ? data.kind : undefined, where);
  // The shape matches this kind, but the union type of all shapes cannot express that.
  return parseFaultSpec(faultShapes[kind] as FaultShape<FaultSpec>, data, `${where} (${kind})`);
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
