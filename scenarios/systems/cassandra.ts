/** Cassandra 5.0 with its checks and client driver. */

import {
  getSystemDriver,
  type SystemUnderTest,
  underTest,
} from "../../properties/contracts/system-checks.ts";
import { cassandraChecks } from "../../properties/systems/cassandra/checks.ts";
import type { System } from "../../sim/kernel/system.ts";
import { acceptKeys, type OptionKeys, validateOptions } from "../../sim/parts/settings/options.ts";
import { cassandraDriver } from "../../sim/systems/cassandra/driver/driver.ts";
import type { ReadLevel, SerialLevel } from "../../sim/systems/cassandra/levels.ts";
import { type Config, settings } from "../../sim/systems/cassandra/settings.ts";
import {
  type CassandraOptions,
  cassandra as createSystem,
} from "../../sim/systems/cassandra/system.ts";

const optionKeys: OptionKeys<CassandraOptions> = {
  ...acceptKeys(settings),
  bugs: true,
  indexes: { name: true, key: true, table: true },
};

/**
 * A Cassandra ring.
 * The options are the settings in docs/generated/settings.md.
 */
export function cassandra(changes: CassandraOptions = {}): SystemUnderTest {
  validateOptions("cassandra", changes, optionKeys);
  return withChecksAndDriver(createSystem(changes), Object.keys(changes));
}

/** Rebuilds the driver whenever the settings change, because the guarantees depend on them. */
const withChecksAndDriver = (
  system: System,
  givenSettings: readonly string[],
): SystemUnderTest => ({
  ...underTest(system, cassandraChecks, cassandraDriver(system.settings)),
  givenSettings,
  with: (changes) =>
    withChecksAndDriver(system.with(changes), [...givenSettings, ...Object.keys(changes)]),
});

/**
 * Uses one consistency level for all reads and writes. A comparison calls this "cassandra:QUORUM",
 * for example.
 */
export const cassandraAt = (level: ReadLevel, changes: Partial<Config> = {}): SystemUnderTest =>
  cassandra({
    writeConsistency: level,
    strongReadLevel: level,
    eventualReadLevel: level,
    ...changes,
  });

/**
 * Returns the same system with reads at this level declared linearizable. Cassandra does not
 * guarantee that, so the linearizability check would otherwise skip them.
 */
export function judgedAsLinearizable(
  system: SystemUnderTest,
  level: ReadLevel | SerialLevel = "QUORUM",
): SystemUnderTest {
  const driver = getSystemDriver(system);
  const reads = { ...driver.reads, strong: "linearizable", [level]: "linearizable" } as const;
  return underTest(system, system.checks, { ...driver, reads });
}
