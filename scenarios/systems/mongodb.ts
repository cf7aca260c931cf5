/** MongoDB 8.0 with its checks and client driver. */

import { type SystemUnderTest, underTest } from "../../properties/contracts/system-checks.ts";
import { mongodbChecks } from "../../properties/systems/mongodb/checks.ts";
import type { System } from "../../sim/kernel/system.ts";
import { acceptKeys, type OptionKeys, validateOptions } from "../../sim/parts/settings/options.ts";
import { mongodbDriver } from "../../sim/systems/mongodb/driver/driver.ts";
import { settings } from "../../sim/systems/mongodb/settings.ts";
import { mongodb as createSystem, type Options } from "../../sim/systems/mongodb/system.ts";

const optionKeys: OptionKeys<Options> = {
  ...acceptKeys(settings),
  bugs: true,
  firstPrimary: true,
  indexes: { name: true, key: true, table: true },
};

/**
 * A MongoDB replica set or sharded cluster, such as `mongodb({ writeConcern: "majority" })`.
 * The options are the settings in docs/generated/settings.md.
 */
export function mongodb(options: Options = {}): SystemUnderTest {
  validateOptions("mongodb", options, optionKeys);
  return withChecksAndDriver(createSystem(options));
}

/** Rebuilds the driver whenever the settings change, because the guarantees depend on them. */
const withChecksAndDriver = (system: System): SystemUnderTest => ({
  ...underTest(system, mongodbChecks, mongodbDriver(system.settings)),
  with: (changes) => withChecksAndDriver(system.with(changes)),
});
