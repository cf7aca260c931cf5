/** Gives all property-based tests one seed, so that a test run is repeatable. */

import fc from "fast-check";

fc.configureGlobal({ seed: Number(process.env.PROPERTY_SEED ?? 20261122) });
