import { suggestNearest } from "../parts/text/nearest.ts";
import { FaultError, type FaultLocation } from "./fault-error.ts";
import type { Field } from "./field.ts";
import { faultKinds, parseFaultKind } from "./kinds.ts";
import type { FaultSpec } from "./schedule.ts";

export interface Targets {
  readonly machines: readonly string[];
  readonly zones: readonly string[];
  /** Names that stand for a list of places, and so are valid only in a list. Defaults to none. */
  readonly groups?: readonly string[];
}

/**
 * Validates the kinds, machines and zones of a schedule.
 *
 * @throws RangeError that gives the fault's number, the field and the closest existing name
 */
export function validateFaultTargets(schedule: readonly FaultSpec[], known: Targets): void {
  for (const [index, spec] of schedule.entries()) {
    const kind = parseFaultKind(spec?.kind, { index });
    for (const [name, field] of Object.entries<Field<unknown>>(faultKinds[kind].fields)) {
      if (field.names === undefined) continue;
      // A spec has exactly the fields of its shape.
      const value = (spec as unknown as Readonly<Record<string, unknown>>)[name];
      const allowed = Array.isArray(value)
        ? known
        : { machines: known.machines, zones: known.zones };
      for (const target of flattenStrings(value))
        requireKnownTarget(target, field.names, allowed, { index, kind }, name);
    }
  }
}

function requireKnownTarget(
  target: string,
  targetType: "machine" | "zone" | "place",
  { machines, zones, groups = [] }: Targets,
  where: FaultLocation,
  field: string,
): void {
  const known = { machine: machines, zone: zones, place: [...zones, ...machines, ...groups] }[
    targetType
  ];
  if (known.includes(target)) return;
  const kind = targetType === "place" ? "machine or zone" : targetType;
  if (targetType === "machine" && zones.includes(target)) {
    throw new FaultError(
      where,
      ` refers to the zone "${target}"; expected a machine, or the fault "zone-outage"`,
      [field, target],
    );
  }
  const hint = known.length === 0 ? "none exists" : suggestNearest(target, known);
  throw new FaultError(where, ` refers to the unknown ${kind} "${target}"; ${hint}`, [
    field,
    target,
  ]);
}

/**
 * Returns the fault with each machine or zone name replaced. In a list, a name may be replaced with
 * several names or none.
 */
export function renameFaultTargets(
  spec: FaultSpec,
  rename: (name: string, type: "machine" | "zone" | "place") => string | readonly string[],
): FaultSpec {
  const renamed: Record<string, unknown> = { ...spec };
  for (const [name, { names }] of Object.entries<Field<unknown>>(faultKinds[spec.kind].fields)) {
    if (names === undefined || renamed[name] === undefined) continue;
    const replace = (value: unknown): unknown =>
      Array.isArray(value)
        ? value.flatMap((each) => (Array.isArray(each) ? [replace(each)] : replace(each)))
        : rename(String(value), names);
    renamed[name] = replace(renamed[name]);
  }
  return renamed as unknown as FaultSpec;
}

export const listFaultTargets = (spec: FaultSpec): readonly string[] =>
  Object.entries<Field<unknown>>(faultKinds[spec.kind].fields).flatMap(([name, { names }]) =>
    names === undefined
      ? []
      : flattenStrings((spec as unknown as Readonly<Record<string, unknown>>)[name]),
  );

function flattenStrings(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return Array.isArray(value) ? value.flatMap(flattenStrings) : [];
}
