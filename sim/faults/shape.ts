import type { Fault } from "../kernel/fault.ts";
import { suggestNearest } from "../parts/text/nearest.ts";
import { FaultError, type FaultLocation } from "./fault-error.ts";
import type { NamePlaces } from "./fault-formatting.ts";
import { type FaultInterval, toSimTimes } from "./fault-interval.ts";
import { type Field, flagField } from "./field.ts";

/** The part of a fault's definition that the parser and the reference read. */
interface FaultSchema<Spec extends { readonly kind: string }> {
  /** Matches the file name, such as "zone-outage". */
  readonly kind: Spec["kind"];
  /** The fault's effect while it is active, and what remains after it ends. */
  readonly description: string;
  /** Other tools that inject this fault, or the real event that it models. */
  readonly source: string;
  readonly fields: {
    readonly [Name in Exclude<keyof Spec, "kind" | "disabled">]-?: Field<
      Exclude<Spec[Name], undefined>
    >;
  };
  /** Changes the defaults that would contradict the given fields. */
  readonly fitDefaults?: (spec: Spec, given: Partial<Spec>) => Spec;
  /**
   * Validates the fields together. Returns the end of an error sentence, or undefined if they are
   * consistent.
   */
  readonly validate?: (spec: Spec) => string | undefined;
}

export interface FaultKind<Spec extends { readonly kind: string }> extends FaultSchema<Spec> {
  readonly create: (spec: Spec) => Fault;
  /** Faults of one family share a color in reports. */
  readonly family: "kill" | "pause" | "cut" | "packet" | "disk" | "clock";
  /** A noun that can follow "a", such as "zone outage". */
  readonly label: string;
  readonly pluralLabel: string;
  /** Gives the fault with its times, such as "outage of zone a from 10 s to 30 s". */
  readonly describe: (spec: Spec) => string;
  /** Gives a complete clause in the past tense without times, such as "zone a was down". */
  readonly summarize: (spec: Spec, name: NamePlaces) => string;
}

export const defineFaultKind = <Spec extends { readonly kind: string }>(
  kind: FaultKind<Spec>,
): FaultKind<Spec> => kind;

/** Returns the name, times and target of a fault that acts on one machine. */
export const targetMachine = (
  spec: FaultInterval & { readonly kind: string; readonly machine: string },
): Fault => ({
  name: spec.kind,
  about: spec.machine,
  ...toSimTimes(spec),
  machines: [spec.machine],
  zones: [],
});

/** The field `disabled`, which every kind of fault accepts. */
export const disabledField = flagField(
  "Leaves out the fault, and changes nothing else in the run.",
);

type RawFields = Readonly<Record<string, unknown>>;

/**
 * Validates the input and returns a fault of this kind with defaults filled in.
 *
 * @throws RangeError that starts with `where` and names the field and what was expected
 */
export function parseFaultSpec<Spec extends { readonly kind: string }>(
  shape: FaultSchema<Spec>,
  input: object,
  where: FaultLocation = shape.kind,
): Spec {
  const fields: Readonly<Record<string, Field<unknown>>> = shape.fields;
  rejectUnknownFields(Object.keys(input), [...Object.keys(fields), "disabled"], where);
  const parsed: Record<string, unknown> = { kind: shape.kind };
  for (const [name, field] of Object.entries(fields)) {
    const value = readField(name, field, input as RawFields, where);
    if (value !== undefined) parsed[name] = value;
  }
  if (readField("disabled", disabledField, input as RawFields, where)) parsed.disabled = true;
  // Every field has been validated, so the record has the fault's type.
  const complete = parsed as unknown as Spec;
  const spec = shape.fitDefaults?.(complete, input) ?? complete;
  const inconsistency = shape.validate?.(spec);
  if (inconsistency !== undefined) throw new FaultError(where, `: ${inconsistency}`);
  return spec;
}

function rejectUnknownFields(
  fieldNames: readonly string[],
  known: readonly string[],
  where: FaultLocation,
): void {
  for (const name of fieldNames) {
    if (name === "kind" || known.includes(name)) continue;
    throw new FaultError(where, `: there is no field "${name}"; ${suggestNearest(name, known)}`, [
      name,
    ]);
  }
}

function readField(
  name: string,
  field: Field<unknown>,
  input: RawFields,
  where: FaultLocation,
): unknown {
  const value = input[name];
  if (value === undefined && field.whenAbsent.kind === "default") return field.whenAbsent.value;
  if (value === undefined && field.whenAbsent.kind === "left-out") return undefined;
  const result = field.read(value);
  if ("value" in result) return result.value;
  const actualText = typeof value === "number" ? value : (JSON.stringify(value) ?? "missing");
  throw new FaultError(where, `: "${name}" is ${actualText}; expected ${result.expected}`, [
    name,
    value,
  ]);
}
