/** Translates the settings of a case for real servers and their clients. */

import type { Case } from "../../scenarios/engine/scenario.ts";
import { findSettingValue } from "../../sim/parts/settings/setting.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";

export type SystemName = "cassandra" | "mongodb" | "postgres";

export function reject(what: string): never {
  throw new RangeError(`real servers cannot apply ${what}`);
}

type Conversion = (value: string) => number | boolean | string;

const toMs: Conversion = (value) => parseDuration(value)! / 1_000;
const toSeconds: Conversion = (value) => {
  const seconds = parseDuration(value)! / 1e6;
  return Number.isInteger(seconds) ? seconds : reject(`${value}, because they need whole seconds`);
};
const toFlag: Conversion = (value) =>
  value === "on" || value === "off" ? value === "on" : reject(`the mode ${value}: use on or off`);
const toMsText: Conversion = (value) => `${toMs(value)}ms`;
const toKiBText: Conversion = (value) =>
  value.endsWith("KiB") ? value : reject(`${value}, because they need whole KiB`);

/** The servers' settings that can be applied, by their native names. */
const conversions: Readonly<Record<SystemName, Readonly<Record<string, Conversion>>>> = {
  cassandra: {
    hinted_handoff_enabled: toFlag,
    hinted_handoff_throttle: toKiBText,
    max_hint_window: toMsText,
    phi_convict_threshold: Number,
    read_request_timeout: toMsText,
    write_request_timeout: toMsText,
  },
  mongodb: {
    electionTimeoutMillis: toMs,
    heartbeatIntervalMillis: toMs,
    heartbeatTimeoutSecs: toSeconds,
    catchUpTimeoutMillis: toMs,
    chainingAllowed: toFlag,
  },
  postgres: {
    synchronous_mode: toFlag,
    synchronous_mode_strict: toFlag,
    maximum_lag_on_failover: Number,
    ttl: toSeconds,
    loop_wait: toSeconds,
    retry_timeout: toSeconds,
  },
};

const readLevels = ["strongReadLevel", "eventualReadLevel"];

/** The settings that the clients apply, by the model's names. */
const clientSettings: Readonly<Record<SystemName, readonly string[]>> = {
  cassandra: [...readLevels, "writeConsistency", "tokenAware", "replicationFactor", "readRepair"],
  mongodb: [...readLevels, "readPreference"],
  postgres: ["standbyReads"],
};

/** Patroni lacks the model's default mode, which equals `off` if commits wait for no standby. */
function findPatroniMode({ system: { settings } }: Case): string {
  const mode = findSettingValue(settings, "replicationMode")!;
  const isAsynchronous = findSettingValue(settings, "synchronousStandbys") === "0";
  return mode === "fixed-quorum" && isAsynchronous ? "off" : mode;
}

/** Includes the values that the model derives from the user's, such as Patroni's adjusted timers. */
export function convertSettings(system: SystemName, chosen: Case) {
  const known = conversions[system];
  const server: Record<string, ReturnType<Conversion>> = {};
  const client: Record<string, string> = {};
  for (const { name, value, native, isDefault } of chosen.system.settings) {
    const [nativeName = name] = [native ?? []].flat();
    const convert = known[nativeName];
    // All hosts share one clock.
    const holdsAlready = name === "firstLeader" || (name === "clockError" && toMs(value) === 0);
    if (clientSettings[system].includes(name)) client[name] = value;
    else if (convert !== undefined) {
      if (nativeName === "synchronous_mode") server[nativeName] = convert(findPatroniMode(chosen));
      else if (!isDefault) server[nativeName] = convert(value);
    } else if (chosen.column?.userSettings?.includes(name) && !holdsAlready)
      reject(`the setting "${nativeName}"${didYouMean(nativeName, Object.keys(known))}`);
  }
  return { server, client };
}
