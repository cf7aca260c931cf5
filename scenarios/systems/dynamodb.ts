/** DynamoDB with its checks: one partition (`dynamodb`), or tables on a fleet of storage nodes (`fleet`). */

import { type SystemUnderTest, underTest } from "../../properties/contracts/system-checks.ts";
import { dynamodbChecks } from "../../properties/systems/dynamodb/checks.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { dynamodbDriver } from "../../sim/systems/dynamodb/driver.ts";
import { fleet as createFleet, type FleetOptions } from "../../sim/systems/dynamodb/fleet.ts";
import { dynamodb as createGroup, type DynamoOptions } from "../../sim/systems/dynamodb/system.ts";
import { dynamodbKeys, fleetKeys } from "./dynamodb/option-keys.ts";

export type { DynamoOptions, FleetOptions };

const groupDriver = { ...dynamodbDriver, ignoresSortKeys: true } as const;

/**
 * One DynamoDB partition with its replicas and request routers, such as `dynamodb({ leaderLease: seconds(1) })`.
 * The options are the settings in docs/generated/settings.md.
 */
export function dynamodb(options: DynamoOptions = {}): SystemUnderTest {
  validateOptions("dynamodb", options, dynamodbKeys);
  return underTest(createGroup(options), dynamodbChecks, groupDriver);
}

export function fleet(options: FleetOptions): SystemUnderTest {
  validateOptions("fleet", options, fleetKeys);
  return underTest(createFleet(options), dynamodbChecks, dynamodbDriver);
}
