import { distance } from "fastest-levenshtein";
import { type Guarantee, guaranteeKinds } from "../../../properties/guarantee.ts";
import { defaultTiming, type Timing } from "../../../properties/timing.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";

const guaranteeFields: readonly (keyof Guarantee)[] = [
  "kind",
  "property",
  "scope",
  "isRelevant",
  "exemption",
  "covers",
];

/**
 * Validates a protocol's `guarantees` and `timing`. Most protocols are plain JavaScript, where a
 * misspelled declaration would silently switch a check off.
 *
 * @throws RangeError for a wrong name or value
 */
export function validateDeclarations(spec: {
  readonly guarantees?: readonly Guarantee[];
  readonly timing?: Partial<Timing>;
}): void {
  // A protocol may have fields of its own, so only names within a small edit distance of these two
  // are rejected.
  for (const field of Object.keys(spec)) {
    const similarNames = ["guarantees", "timing"].filter(
      (name) => distance(field, name) <= name.length / 5,
    );
    if (similarNames.length > 0) requireKnown("protocol field", field, similarNames);
  }
  for (const [field, value] of Object.entries(spec.timing ?? {})) {
    requireKnown("timing field", field, Object.keys(defaultTiming));
    // Durations are in microseconds, so these two must be at least 1 ms.
    const min = field === "failover" || field === "recovery" ? 1_000 : 0;
    if (Number.isSafeInteger(value) && value >= min) continue;
    const expected = field === "clockDrift" ? "a whole number" : "a duration such as ms(300)";
    throw new RangeError(`timing.${field} is ${JSON.stringify(value)}: expected ${expected}`);
  }
  for (const guarantee of spec.guarantees ?? []) {
    if (!["history", "final"].includes(guarantee.property?.kind)) {
      throw new RangeError(
        "a guarantee needs a history or final check as its `property`, such as linearizable",
      );
    }
    for (const field of Object.keys(guarantee))
      requireKnown("guarantee field", field, guaranteeFields);
    requireKnown("kind of guarantee", String(guarantee.kind), guaranteeKinds);
  }
}

function requireKnown(what: string, name: string, valid: readonly string[]): void {
  if (!valid.includes(name))
    throw new RangeError(`unknown ${what} "${name}"${didYouMean(name, valid)}`);
}
