/** A relational database modeled on PostgreSQL and MySQL, with its checks and client driver. */

import { type SystemUnderTest, underTest } from "../../properties/contracts/system-checks.ts";
import { relationalChecks } from "../../properties/systems/relational/checks.ts";
import type { System } from "../../sim/kernel/system.ts";
import { acceptKeys, type OptionKeys, validateOptions } from "../../sim/parts/settings/options.ts";
import { relationalDriver } from "../../sim/systems/relational/driver.ts";
import { settings } from "../../sim/systems/relational/settings.ts";
import { relational as createSystem, type Options } from "../../sim/systems/relational/system.ts";

const optionKeys: OptionKeys<Options> = {
  ...acceptKeys(settings),
  bugs: true,
  firstPrimary: true,
  witnesses: true,
  neverPromoted: true,
  indexes: { name: true, key: true, table: true },
  jobs: { every: true, isolation: true, equals: true, adds: true },
};

/**
 * A relational primary with standbys, modeled on PostgreSQL and MySQL.
 * The options are the settings in docs/generated/settings.md.
 */
export function relational(options: Options = {}): SystemUnderTest {
  validateOptions("relational", options, optionKeys);
  return withChecksAndDriver(createSystem(options), Object.keys(options));
}

/** Rebuilds the driver whenever the settings change, because the guarantees depend on them. */
const withChecksAndDriver = (
  system: System,
  givenSettings: readonly string[],
): SystemUnderTest => ({
  ...underTest(system, relationalChecks, relationalDriver(system.settings)),
  givenSettings,
  with: (changes) =>
    withChecksAndDriver(system.with(changes), [...givenSettings, ...Object.keys(changes)]),
});
