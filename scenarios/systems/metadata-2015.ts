/** The metadata service behind DynamoDB's outage of September 2015, with its checks. */

import { type SystemUnderTest, underTest } from "../../properties/contracts/system-checks.ts";
import { metadata2015Checks } from "../../properties/systems/metadata-2015/checks.ts";
import { type Driver, plainDriver } from "../../sim/client/driver.ts";
import { plainRetries } from "../../sim/client/retry-policy.ts";
import { metadata2015 as createSystem } from "../../sim/systems/metadata-2015/system.ts";

export { metadataMachine } from "../../sim/systems/metadata-2015/system.ts";

const driver: Driver = {
  ...plainDriver,
  retries: { retried: { ...plainRetries.retried, "out-of-service": "transient" } },
};

export const metadata2015 = (changes: Parameters<typeof createSystem>[0] = {}): SystemUnderTest =>
  underTest(createSystem(changes), metadata2015Checks, driver);
