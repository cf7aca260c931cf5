/** The options of `everyScenarioHolds`. */

import { formatValue } from "../../properties/contracts/check-errors.ts";
import type { Property } from "../../properties/contracts/property.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { validateShrinkBudget } from "../engine/testing/every-seed-holds.ts";
import { type PropertyPageOptions, pageKeys } from "../engine/testing/property-log.ts";

export interface GeneratedOptions extends PropertyPageOptions {
  /** The minimum number of different runs. Default 50. */
  readonly runs?: number;
  /**
   * The fast-check seed. Defaults to the seed of `fc.configureGlobal`, then to the environment
   * variable `PROPERTY_SEED`, and then to 1, which makes the test deterministic.
   */
  readonly seed?: number;
  /** The fast-check path from a failure's replay line, which jumps to the failing scenario. */
  readonly path?: string;
  /** Checks of your own that every run must also pass. */
  readonly checks?: readonly Property[];
  /**
   * Event budget for shrinking, or 0 to disable it. By default, removing faults may use 5 million,
   * and other changes about as many as the search.
   */
  readonly shrinkBudget?: number;
  /**
   * The test fails if a case of a draw exceeds this many events. The default is at least 1 million,
   * and grows with the draw's requests, servers and duration. `Infinity` removes the limit.
   */
  readonly maxEvents?: number;
  /**
   * The most threads that run drawn descriptions, or `Infinity` for one per core. It changes no
   * result. Default 1, because test runners already run files in parallel.
   */
  readonly jobs?: number;
}

export function validateInput(scenarios: unknown, options: GeneratedOptions): void {
  const keys = {
    runs: true,
    seed: true,
    path: true,
    checks: true,
    shrinkBudget: true,
    maxEvents: true,
    jobs: true,
    ...pageKeys,
  };
  validateOptions("everyScenarioHolds", options, keys);
  validateShrinkBudget(options.shrinkBudget);
  const { runs = 1, seed = 1, path = "", checks = [], maxEvents = 1, jobs = 1 } = options;
  if (typeof Object(scenarios).generate !== "function")
    throw new RangeError(
      "everyScenarioHolds() got no arbitrary: expected one such as fc.record({ … }) or fc.constant(description)",
    );
  if (!Number.isInteger(runs) || runs < 1)
    throw new RangeError(`invalid runs ${JSON.stringify(runs)}: expected a whole number above 0`);
  if (!Number.isFinite(seed))
    throw new RangeError(`invalid seed ${formatValue(seed)}: expected a number`);
  if (typeof path !== "string" || !/^(\d+(:\d+)*)?$/.test(path))
    throw new RangeError(
      `invalid path ${formatValue(path)}: expected the path of a replay line, such as "7:12"`,
    );
  for (const [name, value] of Object.entries({ maxEvents, jobs }))
    if (!(Number.isInteger(value) || value === Number.POSITIVE_INFINITY) || value < 1)
      throw new RangeError(
        `invalid ${name} ${JSON.stringify(value)}: expected a whole number above 0, or Infinity`,
      );
  if (!Array.isArray(checks) || checks.some((check) => typeof check?.kind !== "string"))
    throw new RangeError(
      "invalid checks: expected a list such as [defineHistoryCheck({ … })], without holds(); names belong in expect.holds",
    );
}
