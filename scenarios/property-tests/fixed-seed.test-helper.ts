/** The test suite sets fast-check's global seed, but these tests describe the draws of seed 1. */

import { everyScenarioHolds as search } from "./every-scenario-holds.ts";

export const withFixedSeed =
  (test: typeof search): typeof search =>
  (scenarios, options, host) =>
    test(scenarios, { seed: 1, ...options }, host);

export const everyScenarioHolds = withFixedSeed(search);
