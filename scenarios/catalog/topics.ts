/** What scenarios are about, in the order in which `quorate list` shows them. */
export const topics = {
  failover: "Fail-over and leader election",
  zones: "Lost availability zones and network partitions",
  consistency: "Stale reads and consistency",
  throttling: "Throttling, hot partitions and on-demand capacity",
  cost: "Read and write units, latency and the bill",
  indexes: "Secondary indexes (GSI, LSI)",
  keys: "Keys and queries",
  regions: "Global tables",
  transactions: "Transactions and conditional writes",
  streams: "DynamoDB Streams and time to live",
  operations: "Deployments, repairs and incidents",
  any: "Your own request log, and random faults",
} as const;

export type Topic = keyof typeof topics;
