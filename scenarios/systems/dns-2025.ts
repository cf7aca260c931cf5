/** The DNS automation behind DynamoDB's outage of October 2025, with its checks. */

import { type SystemUnderTest, underTest } from "../../properties/contracts/system-checks.ts";
import { dns2025Checks } from "../../properties/systems/dns-2025/checks.ts";
import { type Driver, plainDriver } from "../../sim/client/driver.ts";
import { plainRetries } from "../../sim/client/retry-policy.ts";
import { dns2025 as createSystem } from "../../sim/systems/dns-2025/system.ts";

export { dnsMachine, enactorMachine } from "../../sim/systems/dns-2025/system.ts";

/** The clients in this outage are DynamoDB clients, so they count capacity units. */
const driver: Driver = {
  ...plainDriver,
  countsUnits: true,
  retries: { retried: { ...plainRetries.retried, "no-connection": "transient" } },
};

export const dns2025 = (changes: Parameters<typeof createSystem>[0] = {}): SystemUnderTest =>
  underTest(createSystem(changes), dns2025Checks, driver);
