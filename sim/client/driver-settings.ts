/** The client settings of a system whose driver has its own defaults instead of the AWS SDKs'. */

import { seconds } from "../kernel/time.ts";
import type { DriverDefaults } from "./retry-policy.ts";
import { clientSettings, unknownOutcomeSettings } from "./settings.ts";

const noQuota = { default: 0, source: "this driver has no retry quota" };
const noThrottling = "unused, because this system does not throttle";
const common = { ...clientSettings, ...unknownOutcomeSettings };

/** Returns the definitions of the client settings, with the driver's defaults and sources. */
export function defineDriverSettings(own: DriverDefaults): typeof common {
  const overrides: Readonly<Record<string, object | undefined>> = {
    sockets: { default: 0, source: "assumption: a request never waits for a connection" },
    retries: { default: true, source: own.attempts.source },
    retryJitter: { default: "none", source: own.retryBase.source },
    retryCap: { default: seconds(5), source: "assumption: only reached with many more attempts" },
    retryQuota: noQuota,
    transientCost: noQuota,
    throttlingCost: noQuota,
    throttlingBase: { default: own.retryBase.default, source: noThrottling },
    throttlingJitter: { default: "none", source: noThrottling },
    ...own,
  };
  const entries = Object.entries(common).map(([name, each]) => [
    name,
    { ...each, ...overrides[name] },
  ]);
  return Object.fromEntries(entries) as typeof common;
}
