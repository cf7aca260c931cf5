/** Checks combinations of settings. `explicitNames` are the names that the user wrote. */

import type { EffectiveSetting } from "../../kernel/system.ts";
import { us } from "../../kernel/time.ts";
import { listNativeNames } from "../../parts/settings/setting.ts";
import { counted } from "../../parts/text/counted.ts";
import { formatDuration } from "../../parts/text/duration-text.ts";
import type { Engine } from "./isolation.ts";
import { clockMargin } from "./patroni/leader-lock.ts";
import { hasSyncKey } from "./patroni/sync-key.ts";
import { type Config, settings } from "./settings.ts";

type SettingName = keyof typeof settings;

const engineNames: Readonly<Record<Engine, string>> = { postgresql: "PostgreSQL", mysql: "MySQL" };

const engineSpecificSettings: Readonly<Record<string, Engine>> = {
  semiSyncWaitPoint: "mysql",
  semiSyncTimeout: "mysql",
  rollbackOnTimeout: "mysql",
  synchronousModeStrict: "postgresql",
  maxStandbyDelay: "postgresql",
  standbyFeedback: "postgresql",
  deadlockTimeout: "postgresql",
  transactionIdLimit: "postgresql",
  freezeMaxAge: "postgresql",
  vacuumDuration: "postgresql",
} satisfies Partial<Record<SettingName, Engine>>;

export function annotateSetting(setting: EffectiveSetting, config: Config): EffectiveSetting {
  const requiredEngine = engineSpecificSettings[setting.name] ?? config.engine;
  if (requiredEngine !== config.engine)
    return { ...setting, unused: `only ${engineNames[requiredEngine]} has this setting` };
  if (setting.name !== "synchronousModeStrict") return setting;
  const isStrictByDefault = config.replicationMode === "fixed-quorum";
  return { ...setting, isDefault: config.synchronousModeStrict === isStrictByDefault };
}

const isSpecified = (explicitNames: readonly string[], name: SettingName): boolean =>
  explicitNames.some((each) => [name, ...listNativeNames(settings[name])].includes(each));

const expiresBeforeRenewal = (config: Config): boolean =>
  config.leaderLockRenewalInterval >= config.leaderLockTtl * (1 - clockMargin);

/** If the lock's TTL or its renewal interval contradicts the other's default, scales the defaults. */
export function fitLockDefaults(config: Config, explicitNames: readonly string[]): Config {
  const pair = ["leaderLockTtl", "leaderLockRenewalInterval"] as const;
  const [given, other] = pair.filter((name) => isSpecified(explicitNames, name));
  if (given === undefined || other !== undefined || !expiresBeforeRenewal(config)) return config;
  const fitted = { ...config };
  for (const name of [...pair, "retryTimeout"] as const) {
    if (isSpecified(explicitNames, name)) continue;
    fitted[name] = us(
      Math.floor(config[given] / (settings[given].default / settings[name].default)),
    );
  }
  return fitted;
}

/** @throws RangeError for settings that cannot work */
export function validateSettings(config: Config, explicitNames: readonly string[]): void {
  for (const name of Object.keys(settings) as SettingName[]) {
    // Reject MySQL's name for a shared setting, because it would also change PostgreSQL's behavior.
    if (config.engine === "mysql" || name in engineSpecificSettings) continue;
    const mysqlName = listNativeNames(settings[name]).find((each) => /^(innodb|rpl)_/.test(each));
    if (mysqlName !== undefined && explicitNames.includes(mysqlName))
      throw new RangeError(`only MySQL has the setting ${mysqlName}: use ${name} for PostgreSQL`);
  }
  const brokenRule = describeBrokenTtlRule(config, explicitNames);
  if (brokenRule !== undefined && expiresBeforeRenewal(config))
    throw new RangeError(`the leader lock would expire before each renewal: ${brokenRule}`);
}

/** @throws RangeError if no synchronous commit could ever be confirmed */
export function validateStandbyCount(
  config: Config,
  explicitNames: readonly string[],
  standbyCount: number,
): void {
  const { synchronousStandbys, lockService } = config;
  // A scenario written in code may use too few standbys on purpose, so it is not always checked.
  const isChecked =
    isSpecified(explicitNames, "synchronousStandbys") || lockService === "dedicated";
  // Patroni lowers the count to the number of standbys, but not below 1 in strict mode.
  const minimum = hasSyncKey(config) ? Number(config.synchronousModeStrict) : synchronousStandbys;
  if (!isChecked || minimum <= standbyCount) return;
  throw new RangeError(
    `commits wait for ${counted(synchronousStandbys, "synchronous standby", "synchronous standbys")}, but the topology has ${standbyCount}: add nodes, or set synchronousStandbys (synchronous_node_count) to at most ${standbyCount}`,
  );
}

/**
 * Runs at deployment, because the mode and its options may come from separate calls of `with`.
 *
 * @throws RangeError if an option contradicts the replication mode
 */
export function validateReplicationMode(config: Config): void {
  const { engine, replicationMode, synchronousMode, synchronousModeStrict } = config;
  if (engine === "postgresql" && replicationMode === "fixed-quorum" && !synchronousModeStrict) {
    throw new RangeError(
      "the default fixed quorum is always strict: to turn synchronous_mode_strict off, also set synchronous_mode to on or quorum",
    );
  }
  if (!synchronousMode && (replicationMode === "on" || replicationMode === "quorum")) {
    throw new RangeError(
      `synchronous_mode ${replicationMode} promotes only synchronous standbys: remove synchronousMode=off`,
    );
  }
}

/** @param changes the settings as they were specified, before `configure` */
export function listWarnings(
  config: Config,
  changes: Partial<Config>,
  explicitNames: readonly string[],
): readonly string[] {
  const warnings: string[] = [];
  const brokenRule = describeBrokenTtlRule(config, explicitNames);
  if (brokenRule !== undefined)
    warnings.push(`${brokenRule}. The simulation uses these values unchanged.`);
  const { replicationMode = config.replicationMode, synchronousStandbys = 0 } = changes;
  if (replicationMode === "off" && (synchronousStandbys > 0 || changes.synchronousModeStrict)) {
    warnings.push(
      "synchronous_mode is off, so replication is asynchronous, and synchronous_node_count and synchronous_mode_strict have no effect.",
    );
  }
  if (replicationMode !== config.replicationMode) {
    warnings.push(
      `MySQL has no synchronous_mode ${replicationMode}, so it uses semisynchronous replication.`,
    );
  }
  return warnings;
}

function describeBrokenTtlRule(
  config: Config,
  explicitNames: readonly string[],
): string | undefined {
  const { leaderLockTtl, leaderLockRenewalInterval, retryTimeout } = config;
  const names = ["leaderLockTtl", "leaderLockRenewalInterval", "retryTimeout"] as const;
  if (leaderLockRenewalInterval + 2 * retryTimeout <= leaderLockTtl) return undefined;
  if (!names.some((name) => isSpecified(explicitNames, name))) return undefined;
  const [ttl, loop, retry] = names.map((name) => formatDuration(config[name]));
  return `Patroni requires loop_wait + 2 * retry_timeout <= ttl, but loop_wait (leaderLockRenewalInterval) is ${loop}, retry_timeout is ${retry} and ttl (leaderLockTtl) is ${ttl}`;
}
