/** Operations that return fixed information about the account and its endpoints. */

import type { Handler } from "../context.ts";

/** The default account and table quotas in units per second (Developer Guide, ServiceQuotas). */
export const describeLimits: Handler<"DescribeLimits"> = () => ({
  AccountMaxReadCapacityUnits: 80_000,
  AccountMaxWriteCapacityUnits: 80_000,
  TableMaxReadCapacityUnits: 40_000,
  TableMaxWriteCapacityUnits: 40_000,
});

/** A client that follows the response must stay with the simulator, so it never names AWS. */
export const describeEndpoints: Handler<"DescribeEndpoints"> = (_, { account }) => ({
  Endpoints: [{ Address: account.endpoint ?? "localhost", CachePeriodInMinutes: 1440 }],
});
