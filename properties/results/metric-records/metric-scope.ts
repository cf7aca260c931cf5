export type TableFeature = "table" | "gsi" | "added-gsi" | "stream" | "ttl" | "regions";

/** What decides whether a case has a metric. */
export interface MetricScope {
  readonly system: string;
  readonly features: readonly TableFeature[];
}

/** The groups of databases that report the same metrics. */
export const databasesWith = {
  replicas: ["dynamodb", "dynamo", "cassandra", "mongodb", "relational"],
  failover: ["dynamodb", "mongodb", "relational"],
  elections: ["dynamodb", "mongodb"],
  rollback: ["mongodb", "relational"],
  noLeader: ["cassandra", "dynamo"],
} as const;
