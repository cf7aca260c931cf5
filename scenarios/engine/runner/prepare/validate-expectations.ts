import type { Property } from "../../../../properties/contracts/property.ts";
import { suggestNearest } from "../../../../sim/parts/text/nearest.ts";
import type { Expectation } from "../../scenario.ts";

/** @throws RangeError if an expectation has no check, or has a check of an unknown kind */
export function validateExpectations(expect: readonly Expectation[]): void {
  for (const [index, expectation] of expect.entries()) {
    const property: Partial<Property> | undefined = expectation?.property;
    if (property === undefined) {
      throw new RangeError(
        `Expectation ${index + 1} has no property. Create expectations with holds(…) or breaks(…).`,
      );
    }
    const { kind, name } = property;
    if (kind !== undefined && kind in propertyKinds) continue;
    throw new RangeError(
      `The property "${name}" has the kind "${kind}"; ${suggestNearest(String(kind), Object.keys(propertyKinds))}.`,
    );
  }
}

const propertyKinds: Readonly<Record<Property["kind"], true>> = {
  invariant: true,
  history: true,
  final: true,
  figure: true,
  sometimes: true,
};
