import { suggestNearest } from "../parts/nearest.ts";
import type { Field } from "./field.ts";
import { parseFaultKind } from "./read-schedule.ts";
import type { FaultSpec } from "./schedule.ts";
import { faultShapes } from "./shapes.ts";

/** The machines and zones that faults can target. */
export interface Targets {
  readonly machines: readonly string[];
  readonly zones: readonly string[];
}

/**
 * Validates the kinds, machines and zones of a schedule.
 *
 * @throws RangeError that gives the fault's number, the field and the closest existing name
 */
export function validateFaultTargets(schedule: readonly FaultSpec[], known: Targets): void {
  for (const [index, spec] of schedule.entries()) {
    const kind = parseFaultKind(spec?.kind, `Fault ${index + 1}`);
    for (const [name, field] of Object.entries<Field<unknown>>(faultShapes[kind].fields)) {
      if (field.names === undefined) continue;
      const where = `Fault ${index + 1} (${kind}): "${name}"`;
      // A spec has exactly the fields of its shape.
      const value = (spec as unknown as Readonly<Record<string, unknown>>)[name];
      for (const target of flattenStrings(value))
        requireKnownTarget(target, field.names, known, where);
    }
  }
}

function requireKnownTarget(
  target: string,
  targetType: "machine" | "zone" | "place",
  { machines, zones }: Targets,
  where: string,
): void {
  const known = { machine: machines, zone: zones, place: [...zones, ...machines] }[targetType];
  if (known.includes(target)) return;
  const kind = targetType === "place" ? "machine or zone" : targetType;
  const hint = known.length === 0 ? "none exists" : suggestNearest(target, known);
  throw new RangeError(`${where} refers to the unknown ${kind} "${target}"; ${hint}.`);
}

/** Flattens nested lists to their strings. */
function flattenStrings(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return Array.isArray(value) ? value.flatMap(flattenStrings) : [];
}
