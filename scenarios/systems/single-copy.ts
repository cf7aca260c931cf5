/**
 * A single machine with one copy of every item. It is the smallest system that passes the
 * conformance suite.
 */

import { type SystemUnderTest, underTest } from "../../properties/contracts/system-checks.ts";
import { singleCopyChecks } from "../../properties/systems/single-copy/checks.ts";
import { singleCopy as createSystem } from "../../sim/systems/single-copy/system.ts";

export const singleCopy = (): SystemUnderTest => underTest(createSystem(), singleCopyChecks);
