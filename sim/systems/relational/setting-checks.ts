/** Checks combinations of settings. `given` holds the names that the user wrote as text. */

import type { SettingInForce } from "../../kernel/system.ts";
import { counted } from "../../parts/counted.ts";
import { formatDuration } from "../../parts/duration-text.ts";
import { listNativeNames } from "../../parts/setting.ts";
import type { Engine } from "./isolation.ts";
import { clockMargin } from "./leader-lock.ts";
import { type Config, settings } from "./settings.ts";

type SettingName = keyof typeof settings;

const engineNames: Readonly<Record<Engine, string>> = { postgresql: "PostgreSQL", mysql: "MySQL" };

/** The settings that only one engine reads. */
const onlyFor: Readonly<Record<string, Engine>> = {
  waitPoint: "mysql",
  semiSyncTimeout: "mysql",
  rollbackOnTimeout: "mysql",
  synchronousModeStrict: "postgresql",
  maxStandbyDelay: "postgresql",
  standbyFeedback: "postgresql",
  deadlockTimeout: "postgresql",
  transactionNumbers: "postgresql",
  freezeAfter: "postgresql",
  vacuumTakes: "postgresql",
} satisfies Partial<Record<SettingName, Engine>>;

export function markIfUnused(setting: SettingInForce, engine: Engine): SettingInForce {
  const owner = onlyFor[setting.name] ?? engine;
  if (owner === engine) return setting;
  return { ...setting, unused: `only ${engineNames[owner]} has this setting` };
}

const isGiven = (given: readonly string[], name: SettingName): boolean =>
  [name, ...listNativeNames(settings[name])].some((each) => given.includes(each));

/** @throws RangeError for settings that cannot work */
export function validateSettings(config: Config, given: readonly string[]): void {
  for (const name of Object.keys(settings) as SettingName[]) {
    // Such a setting would change PostgreSQL's behavior, although real PostgreSQL lacks the name.
    if (config.engine === "mysql" || name in onlyFor) continue;
    const mysqlName = listNativeNames(settings[name]).find((each) => /^(innodb|rpl)_/.test(each));
    if (mysqlName !== undefined && given.includes(mysqlName))
      throw new RangeError(`only MySQL has the setting ${mysqlName}: use ${name} for PostgreSQL`);
  }
  const rule = describeBrokenTtlRule(config, given);
  if (rule !== undefined && config.renewEvery >= config.lockLasts * (1 - clockMargin))
    throw new RangeError(`the leader lock would expire before each renewal: ${rule}`);
}

/** @throws RangeError if no synchronous commit could ever be confirmed */
export function validateStandbyCount(
  config: Config,
  given: readonly string[],
  count: number,
): void {
  const { synchronousStandbys, lockService } = config;
  // Code that passes options may study this layout on purpose.
  const isChecked = isGiven(given, "synchronousStandbys") || lockService === "dedicated";
  if (!isChecked || synchronousStandbys <= count) return;
  throw new RangeError(
    `commits wait for ${counted(synchronousStandbys, "synchronous standby", "synchronous standbys")}, but the topology has ${count}: add nodes, or set synchronousStandbys (synchronous_node_count) to at most ${count}`,
  );
}

export function listWarnings(config: Config, given: readonly string[]): readonly string[] {
  const rule = describeBrokenTtlRule(config, given);
  const mayExpectFallback =
    config.engine === "postgresql" &&
    config.synchronousMode &&
    config.synchronousStandbys > 0 &&
    isGiven(given, "synchronousMode") &&
    !isGiven(given, "synchronousModeStrict");
  return [
    ...(rule === undefined ? [] : [`${rule}. The simulation uses these values unchanged.`]),
    ...(mayExpectFallback
      ? [
          "synchronous_mode runs in strict mode, so commits wait until a missing standby returns. By default, Patroni would stop waiting for it. Set synchronous_mode_strict to true to hide this warning.",
        ]
      : []),
  ];
}

function describeBrokenTtlRule(config: Config, given: readonly string[]): string | undefined {
  const { lockLasts, renewEvery, retryTimeout } = config;
  const names = ["lockLasts", "renewEvery", "retryTimeout"] as const;
  if (renewEvery + 2 * retryTimeout <= lockLasts) return undefined;
  if (!names.some((name) => isGiven(given, name))) return undefined;
  const [ttl, loop, retry] = names.map((name) => formatDuration(config[name]));
  return `Patroni requires loop_wait + 2 * retry_timeout <= ttl, but loop_wait (renewEvery) is ${loop}, retry_timeout is ${retry} and ttl (lockLasts) is ${ttl}`;
}
