import type { Property } from "../../../properties/property.ts";
import { suggestNearest } from "../../../sim/parts/nearest.ts";
import type { Expectation } from "../scenario.ts";

/** Throws a RangeError if a case expects something that nobody can judge: a sentence with the nearest kind. */
export function refuseUnknownPromises(expect: readonly Expectation[]): void {
  for (const [index, expectation] of expect.entries()) {
    const property: Partial<Property> | undefined = expectation?.property;
    if (property === undefined) {
      throw new RangeError(
        `Expectation ${index + 1} has no property; expected one made by holds(…) or breaks(…).`,
      );
    }
    const { kind, name } = property;
    if (kind !== undefined && kind in kinds) continue;
    throw new RangeError(
      `The property "${name}" has the kind "${kind}"; ${suggestNearest(String(kind), Object.keys(kinds))}.`,
    );
  }
}

const kinds: Readonly<Record<Property["kind"], true>> = {
  invariant: true,
  history: true,
  final: true,
  figure: true,
  sometimes: true,
};
