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
  /**
   * Absent if the user wrote the expectation. One in the user's "demonstration" file may have been
   * copied from a built-in scenario.
   */
  readonly origin?: "built-in" | "demonstration";
  /** Set by a scenario file: its place under `expect`, such as "maxOutage" or "holds.linearizable". */
  readonly key?: string;
}

/** For a file of the catalog. An expectation that the user has set with a path stays the user's. */
export const markBuiltIn = (expectation: Expectation): Expectation =>
  expectation.origin === "demonstration" ? { ...expectation, origin: "built-in" } : expectation;

export const toUserExpectation = ({ origin: _, ...expectation }: Expectation): Expectation =>
  expectation;

/** Expects the check to pass on every seed. */
export const holds = (property: Property): Expectation => ({
  property,
  expected: "holds",
  because: undefined,
  origin: "built-in",
  ...(property?.kind === "figure" && property.isRequired && { isRequired: true }),
});

/** Expects the check to fail on at least one seed. `because` explains why. */
export const breaks = (property: Property, because: string): Expectation => ({
  property,
  expected: "broken",
  because,
  origin: "built-in",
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
