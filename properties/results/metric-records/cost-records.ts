/** The records of the metrics of capacity units, traffic and price. */

import {
  compared,
  count,
  dollars,
  dynamodb,
  higher,
  type MetricRecords,
  needs,
  only,
  quantity,
  share,
  time,
  zeroIfAbsent,
} from "./metric-record.ts";

export const cost = {
  messagesPerOperation: quantity("messages per operation", compared, {
    description:
      "Messages between all machines during the workload, including background traffic, per successful operation.",
  }),
  bytesPerOperation: quantity("bytes per operation", compared, {
    description:
      "Bytes of those messages per operation, including the items copied to a new replica. Protocol headers and `bulkBytes` do not count.",
  }),
  bulkBytes: quantity("bytes of bulk data copied", needs("table"), zeroIfAbsent, {
    description:
      "Data that was copied to new replicas during the workload and is simulated only by its size (`--stored` and `logReplicaCopyBytes`).",
  }),
  onDemandCost: dollars("on-demand cost", dynamodb, {
    topic: "on-demand-cost",
    description: "Price of the billed units in on-demand mode.",
  }),
  onDemandCostPerMillion: dollars("on-demand cost per million requests", dynamodb, compared, {
    shown: "always",
    topic: "on-demand-cost",
    description:
      "On-demand cost per million successful requests, including the cost of failed ones.",
  }),
  provisionedCost: dollars("provisioned cost", dynamodb, {
    description:
      "Price of the capacity that the table and its GSIs had provisioned during the workload. If none was provisioned, as for an on-demand table, it is what capacity for the busiest second would cost.",
  }),
  provisionedToOnDemandCostRatio: quantity("provisioned vs. on-demand cost", dynamodb, {
    description:
      "`provisionedCost` divided by the on-demand price of the same requests. For an on-demand table, it assumes capacity for the busiest second.",
  }),
  capacityUtilization: share("provisioned capacity used", higher, dynamodb, {
    description:
      "Share of the provisioned capacity that was consumed, weighted by price. For an on-demand table, it assumes capacity for the busiest second.",
  }),
  units: quantity("capacity units consumed", dynamodb, {
    description:
      "Capacity units consumed, excluding indexes and the responses of `responsesWithUncertainCapacity`.",
  }),
  readUnits: quantity("RCU consumed", dynamodb),
  writeUnits: quantity("WCU consumed", dynamodb),
  predictedCapacityUnits: quantity("capacity units predicted", dynamodb, {
    description: "Capacity units that item sizes predict for the responses of `units`.",
  }),
  responsesWithUncertainCapacity: count("requests of uncertain cost", dynamodb, {
    description: "Responses whose capacity units cannot be derived from item sizes alone.",
  }),
  wcuPerPut: quantity("WCU per put", needs("gsi")),
  gsiWcuPerPut: quantity("GSI WCU per put", needs("gsi")),
  rcuPerStrongRead: quantity("RCU per strong read", dynamodb),
  rcuPerEventualRead: quantity("RCU per eventual read", dynamodb),
  rcuPerQuery: quantity("RCU per query", dynamodb),
  rcuPerScan: quantity("RCU per scan", dynamodb),
  queryPages: count("query pages"),
  pagesPerQuery: quantity("pages per query"),
  itemsPerQuery: quantity("items per query"),
  nodesPerQuery: quantity("nodes per query", only("cassandra")),
  shardsPerQuery: quantity("shards per query", only("mongodb")),
  rowLookupsPerQuery: quantity("row lookups per query", only("relational")),
  metadataLookupsPerRequest: quantity("metadata lookups per request", needs("table")),
  metadataLookupsPerSecond: quantity("metadata lookups per second", needs("table")),
  hopsPerRequest: quantity("hops per request", needs("table")),
  secondHopShare: share("requests with a second hop", needs("table")),
  messagesPerRequest: quantity("messages per request", needs("table")),
  replicationMessagesPerWrite: quantity("replication messages per write", needs("table")),
  cacheHitShare: share("route cache hits", higher, needs("table")),
  busiestPartitionWriteShare: share("writes to the busiest partition", needs("table")),
  partitionsWritten: count("partitions written", needs("table")),
  messagesDropped: count("messages dropped"),
  scanPages: count("scan pages"),
  pagesPerScan: quantity("pages per scan"),
  itemsPerScan: quantity("items per scan"),
  predictedReadUnits: quantity("predicted read units", dynamodb),
  predictedWriteUnits: quantity("predicted write units", dynamodb),
  billedReadUnits: quantity("billed read units", dynamodb, {
    description: "Read units that the workload is billed for.",
  }),
  billedWriteUnits: quantity("billed write units", dynamodb, {
    description: "Write units that the workload is billed for.",
  }),
  lastCapacityChangeTime: time("last table change", needs("table"), {
    description: "Time of the last capacity change.",
  }),
  capacityChanges: count("table changes", needs("table"), zeroIfAbsent, {
    description: "Capacity changes that took effect on tables and indexes.",
  }),
  provisionedWcu: count("provisioned WCU", needs("table"), {
    description: "Final provisioned WCU of the tables whose capacity changed.",
  }),
  provisionedRcu: count("provisioned RCU", needs("table"), {
    description: "Final provisioned RCU of the tables whose capacity changed.",
  }),
} satisfies MetricRecords;
