/** Dynamo as published in 2007, with its checks and client driver. */

import { type SystemUnderTest, underTest } from "../../properties/contracts/system-checks.ts";
import { dynamoChecks } from "../../properties/systems/dynamo/checks.ts";
import { acceptKeys, type OptionKeys, validateOptions } from "../../sim/parts/settings/options.ts";
import { dynamoDriver } from "../../sim/systems/dynamo/driver.ts";
import type { Config } from "../../sim/systems/dynamo/settings.ts";
import { settings } from "../../sim/systems/dynamo/settings.ts";
import { dynamo as createSystem } from "../../sim/systems/dynamo/system.ts";

const optionKeys: OptionKeys<Config> = {
  ...acceptKeys(settings),
  bugs: true,
};

/**
 * A ring of Dynamo (2007) nodes.
 * The options are the settings in docs/generated/settings.md.
 */
export function dynamo(changes: Partial<Config> = {}): SystemUnderTest {
  validateOptions("dynamo", changes, optionKeys);
  return underTest(createSystem(changes), dynamoChecks, dynamoDriver);
}
