/** The records of the metrics of capacity units, traffic and price. */

import { compared, createRecords, type MetricRecords } from "./metric-record.ts";

export const cost: MetricRecords = {
  messagesPerOperation: { label: "messages per operation", ...compared },
  bytesPerOperation: { label: "bytes per operation", ...compared },
  onDemandCost: { label: "on-demand cost", topic: "on-demand-cost" },
  onDemandCostPerMillion: {
    label: "on-demand cost per million requests",
    shown: "always",
    topic: "on-demand-cost",
    isCompared: true,
  },
  ...createRecords(
    {},
    {
      provisionedCost: "provisioned cost",
      provisionedToOnDemand: "provisioned vs. on-demand cost",
      capacityUsed: "provisioned capacity used",
      units: "capacity units consumed",
      readUnits: "RCU consumed",
      writeUnits: "WCU consumed",
      predictedUnits: "capacity units predicted",
      unitsUncertain: "requests of uncertain cost",
      unitsPerPut: "WCU per put",
      indexUnitsPerPut: "GSI WCU per put",
      strongReadUnitsEach: "RCU per strong read",
      eventualReadUnitsEach: "RCU per eventual read",
      queryUnitsEach: "RCU per query",
      scanUnitsEach: "RCU per scan",
      queryPages: "query pages",
      queryPagesEach: "pages per query",
      queryItemsEach: "items per query",
      nodesAskedEach: "nodes per query",
      shardsAskedEach: "shards per query",
      lookUpsPerQuery: "row lookups per query",
      lookUpsEach: "metadata lookups per request",
      lookUpsPerSecond: "metadata lookups per second",
      hopsEach: "hops per request",
      secondHopShare: "requests with a second hop",
      pathMessagesEach: "messages per request",
      replicationMessagesEach: "replication messages per write",
      cacheHitShare: "route cache hits",
      busiestPartition: "writes to the busiest partition",
      writePartitions: "partitions written",
    },
  ),
};
