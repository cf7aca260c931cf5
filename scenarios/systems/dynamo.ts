/** Dynamo as published in 2007, with its checks and client driver. */

import { dynamoChecks } from "../../properties/dynamo/checks.ts";
import { type SystemUnderTest, underTest } from "../../properties/system-checks.ts";
import { dynamoDriver } from "../../sim/systems/dynamo/driver.ts";
import type { Config } from "../../sim/systems/dynamo/settings.ts";
import { dynamo as bare } from "../../sim/systems/dynamo/system.ts";

/**
 * A ring of Dynamo (2007) nodes.
 * The options are the settings in docs/settings.md.
 */
export const dynamo = (changes: Partial<Config> = {}): SystemUnderTest =>
  underTest(bare(changes), dynamoChecks, dynamoDriver);
