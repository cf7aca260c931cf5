/**
 * Defines a system's client settings. Their defaults come from the database's driver or, if the
 * system has SDK presets, from the SDK that `client.sdk` selects.
 */

import { seconds } from "../kernel/time.ts";
import { choice, defaults, type Settings, SettingValueError } from "../parts/settings/setting.ts";
import { type DriverDefaults, plainRetries, type RetryPolicy } from "./retry-policy.ts";
import {
  batchSettings,
  type ClientSettings,
  clientSettings,
  modeSettings,
  transactionSettings,
  unknownOutcomeSettings,
} from "./settings.ts";

export function getClientSettingDefinitions(policy: RetryPolicy = plainRetries): Settings {
  const { sdks, batches, cancelled: canceledTransactions } = policy;
  const settings = {
    ...(policy.defaults === undefined ? clientSettings : defineDriverSettings(policy.defaults)),
    ...(batches && batchSettings),
    ...(canceledTransactions && transactionSettings),
  };
  if (sdks === undefined) return settings;
  const { timeout, ...retrySettings } = settings;
  const { usual: defaultSdk, figures: settingsBySdk, meaning, source } = sdks;
  const sdk = choice({ default: defaultSdk, words: Object.keys(settingsBySdk), meaning, source });
  const preset: Readonly<Record<string, unknown>> = { ...settingsBySdk[defaultSdk] };
  return Object.fromEntries(
    Object.entries({ timeout, sdk, ...retrySettings, ...modeSettings }).map(([name, each]) => [
      name,
      { ...each, default: preset[name] ?? each.default },
    ]),
  ) as Settings;
}

export interface SdkOptions {
  /** No layer of the settings specifies a timeout, so choosing an SDK brings its own. */
  readonly usesSdkTimeout?: boolean;
  /** The run's settings name an SDK. */
  readonly isChosen?: boolean;
}

/** An SDK without this timeout must not inherit that of the SDK that it replaces. */
const unlimitedWait = { connectionAcquisitionTimeout: seconds(0) };

/**
 * Applies changes to the settings. Choosing an SDK resets all except `retries` (and `timeout`,
 * without `usesSdkTimeout`) to its values, and the other changes then override those.
 *
 * @throws RangeError if the SDK is unknown
 */
export function applyClientChanges(
  settings: ClientSettings,
  changes: Partial<ClientSettings> = {},
  policy = plainRetries,
  { usesSdkTimeout = false }: SdkOptions = {},
): ClientSettings {
  const { sdk } = changes;
  if (sdk === undefined) return { ...settings, ...changes };
  const sdkSetting = getClientSettingDefinitions(policy).sdk;
  if (sdkSetting === undefined) {
    throw new RangeError(
      `cannot set client.sdk to "${sdk}": this system has no SDK presets; use individual settings such as client.attempts`,
    );
  }
  const parsed = sdkSetting.parse(String(sdk));
  if ("expected" in parsed) {
    throw new SettingValueError(
      `invalid value "${sdk}" for setting client.sdk: expected ${parsed.expected}`,
    );
  }
  const preset = policy.sdks?.figures[sdk] ?? {};
  const { retries } = settings;
  const timeout = (usesSdkTimeout ? preset.timeout : undefined) ?? settings.timeout;
  const retrySettings = { ...defaults(clientSettings), ...unlimitedWait, ...preset };
  return { ...settings, ...retrySettings, timeout, retries, ...changes };
}

const noQuota = { default: 0, source: "this driver has no retry quota" };
const noThrottling = "unused, because this system does not throttle";
const common = { ...clientSettings, ...unknownOutcomeSettings };

/** Returns the definitions of the client settings, with the driver's defaults and sources. */
function defineDriverSettings(own: DriverDefaults): typeof common {
  const overrides: Readonly<Record<string, object | undefined>> = {
    maxConnections: { default: 0, source: "assumption: a request never waits for a connection" },
    retries: { default: true, source: own.attempts.source },
    retryJitter: { default: "none", source: own.retryBaseDelay.source },
    maxBackoff: { default: seconds(5), source: "assumption: only reached with many more attempts" },
    retryQuota: noQuota,
    transientRetryCost: noQuota,
    throttlingRetryCost: noQuota,
    throttlingBaseDelay: { default: own.retryBaseDelay.default, source: noThrottling },
    throttlingJitter: { default: "none", source: noThrottling },
    ...own,
  };
  const entries = Object.entries(common).map(([name, each]) => [
    name,
    { ...each, ...overrides[name] },
  ]);
  return Object.fromEntries(entries) as typeof common;
}
