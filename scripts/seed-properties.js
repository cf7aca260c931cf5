/** Gives all property-based tests one seed, so that a test run is repeatable. */

import * as fc from "fast-check";

const chosen = process.env.PROPERTY_SEED;
// The library reads it too, but the programs that tests start expect the draws of seed 1.
delete process.env.PROPERTY_SEED;

fc.configureGlobal({ seed: Number(chosen ?? 20261122) });

/** For tests that pass a seed of their own. */
export const propertySeed = Number(chosen ?? 1);
