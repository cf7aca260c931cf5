import type { Scenario } from "../scenario.ts";

/** fast-check prints a counterexample with the method of this name. */
export const fileFormatter = Symbol.for("fast-check/toStringMethod");

/** Returns a scenario from `buildScenario` as a file with this seed, or the summary of a generated one. */
export const formatAsFile = (scenario: Scenario, seed: number, flags = ""): string | undefined =>
  (scenario as { [fileFormatter]?: (seed: number, flags: string) => string })
    [fileFormatter]?.(seed, flags)
    .replace(/^\n?/, "\n");
