import { nearest, oneOf } from "../parts/nearest.ts";
import type { Field } from "./field.ts";
import { kindOf } from "./read-schedule.ts";
import type { FaultSpec } from "./schedule.ts";
import { shapes } from "./shapes.ts";

/** What there is to hurt. */
export interface Targets {
  readonly machines: readonly string[];
  readonly zones: readonly string[];
}

/**
 * Throws a RangeError if a fault is of a kind, or names a machine or a zone, that does not exist: a sentence
 * with the number of the fault, the field and the nearest name that does.
 */
export function refuseUnknownTargets(schedule: readonly FaultSpec[], known: Targets): void {
  for (const [index, spec] of schedule.entries()) {
    const kind = kindOf(spec?.kind, `Fault ${index + 1}`);
    for (const [name, field] of Object.entries<Field<unknown>>(shapes[kind].fields)) {
      if (field.names === undefined) continue;
      const where = `Fault ${index + 1} (${kind}): "${name}"`;
      // A spec has the fields of its shape and no others.
      const value = (spec as unknown as Readonly<Record<string, unknown>>)[name];
      for (const given of textsIn(value)) refuseName(given, field.names, known, where);
    }
  }
}

function refuseName(
  given: string,
  what: "machine" | "zone" | "place",
  { machines, zones }: Targets,
  where: string,
): void {
  const known = { machine: machines, zone: zones, place: [...zones, ...machines] }[what];
  if (known.includes(given)) return;
  const kind = what === "place" ? "machine or zone" : what;
  const near = nearest(given, known);
  const choice = near === undefined ? oneOf(known) : `the nearest is "${near}"`;
  const hint = known.length === 0 ? "there is none" : choice;
  throw new RangeError(`${where} names "${given}"; expected a ${kind} that exists: ${hint}.`);
}

/** All texts in lists within lists. */
function textsIn(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return Array.isArray(value) ? value.flatMap(textsIn) : [];
}
