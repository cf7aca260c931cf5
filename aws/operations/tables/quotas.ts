/** Operations that return fixed information about the account, its endpoints and its backups. */

import type { Handler } from "../context.ts";
import { requireTable } from "./status.ts";

/** The default account and table quotas in units per second (Developer Guide, ServiceQuotas). */
export const describeLimits: Handler<"DescribeLimits"> = () => ({
  AccountMaxReadCapacityUnits: 80_000,
  AccountMaxWriteCapacityUnits: 80_000,
  TableMaxReadCapacityUnits: 40_000,
  TableMaxWriteCapacityUnits: 40_000,
});

/** Endpoint discovery returns the Region's standard endpoint. */
export const describeEndpoints: Handler<"DescribeEndpoints"> = (_, { account }) => ({
  Endpoints: [{ Address: `dynamodb.${account.region}.amazonaws.com`, CachePeriodInMinutes: 1440 }],
});

/** Backups are not simulated. */
export const describeContinuousBackups: Handler<"DescribeContinuousBackups"> = (
  { TableName },
  { account, region },
) => {
  requireTable(account, TableName, region.now());
  return {
    ContinuousBackupsDescription: {
      ContinuousBackupsStatus: "ENABLED",
      PointInTimeRecoveryDescription: { PointInTimeRecoveryStatus: "DISABLED" },
    },
  };
};
