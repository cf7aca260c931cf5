import type { Property } from "../../properties/contracts/property.ts";

/**
 * The expected result of one check in one case. "holds" means that the check passes, and "broken"
 * that it fails.
 */
export interface Expectation {
  readonly property: Property;
  readonly expected: "holds" | "broken";
  /** For an expected failure, the reason that the check fails. */
  readonly because: string | undefined;
  /** Applies with any workload and faults, as every expectation of a scenario file does. */
  readonly isRequired?: true;
}

/** Expects the check to pass on every seed. */
export const holds = (property: Property): Expectation => ({
  property,
  expected: "holds",
  because: undefined,
  ...(property?.kind === "figure" && property.isRequired && { isRequired: true }),
});

/** Expects the check to fail on at least one seed. `because` explains why. */
export const breaks = (property: Property, because: string): Expectation => ({
  property,
  expected: "broken",
  because,
});

/** Expects this coverage mark to be reached at least `times` times on every seed. */
export const reached = (mark: string, times = 1): Expectation =>
  holds({
    kind: "sometimes",
    name: `reached ${mark}`,
    statement: `The run reaches the coverage mark "${mark}" at least ${times === 1 ? "once" : `${times} times`}.`,
    source: "guard against a run in which nothing happened",
    mark,
    times,
  });
