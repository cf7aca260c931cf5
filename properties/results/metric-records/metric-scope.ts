export type TableFeature = "table" | "gsi" | "added-gsi" | "stream" | "ttl" | "regions";

/** What decides whether a case has a metric. */
export interface MetricScope {
  readonly system: string;
  readonly features: readonly TableFeature[];
  readonly prefixes?: MetricPrefixes;
}

/** The prefixes that a case's metrics can have, even if a run has no value for them. */
export interface MetricPrefixes {
  /** The tenants, the phases, or the Regions among which the clients are divided. */
  readonly tenants: readonly string[];
  readonly regions: readonly string[];
}

/** The groups of databases that report the same metrics. */
export const databasesWith = {
  replicas: ["dynamodb", "dynamo", "cassandra", "mongodb", "relational"],
  failover: ["dynamodb", "mongodb", "relational"],
  elections: ["dynamodb", "mongodb"],
  rollback: ["mongodb", "relational"],
  noLeader: ["cassandra", "dynamo"],
} as const;
