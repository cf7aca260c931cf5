import type { Driver } from "../../client/driver.ts";
import { plainRetries } from "../../client/retry-policy.ts";

/**
 * Describes Dynamo to its clients. R is a store-wide setting, so all reads behave the same, and
 * none is linearizable.
 */
export const dynamoDriver: Driver = {
  reads: { strong: "weaker", eventual: "weaker" },
  retries: { retried: { ...plainRetries.retried, "too-few-replicas": "transient" } },
};
