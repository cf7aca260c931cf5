/** The topics under which scenarios are listed. */

/** Scenario topics, in the order that `quorate list` shows them. */
export const topics = {
  core: "The five core topics",
  failover: "Failover and leader election",
  zones: "Availability Zone outages and network partitions",
  consistency: "Stale reads and consistency",
  throttling: "Throttling, hot partitions and on-demand capacity",
  cost: "Capacity units, latency and cost",
  indexes: "Secondary indexes (GSI, LSI)",
  keys: "Keys and queries",
  regions: "Global tables",
  transactions: "Transactions and conditional writes",
  streams: "DynamoDB Streams and time to live",
  operations: "Deployments, repairs and incidents",
  any: "Your own request log and random faults",
} as const;

export type Topic = keyof typeof topics;
