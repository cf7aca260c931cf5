export type TableFeature = "table" | "gsi" | "added-gsi" | "stream" | "ttl" | "regions";

/** What decides whether a case has a metric. */
export interface MetricScope {
  readonly system: string;
  readonly features: readonly TableFeature[];
}
