import { invalid } from "../api-error.ts";

const features: Readonly<Record<string, string>> = {
  GlobalTableSettingsReplicationMode: "global tables",
  GlobalTableSourceArn: "global tables",
  GlobalTableWitnessUpdates: "global tables",
  MultiRegionConsistency: "global tables",
  ReplicaUpdates: "global tables",
  VectorIndexes: "vector indexes",
  VectorIndexUpdates: "vector indexes",
};

/** Rejects a `CreateTable` or `UpdateTable` request that would otherwise succeed without effect. */
export function rejectUnsupportedParameters(request: object): void {
  for (const [name, value] of Object.entries(request)) {
    if (features[name] === undefined || (Array.isArray(value) && value.length === 0)) continue;
    throw invalid(`${name} is not supported: Quorate's DynamoDB API has no ${features[name]}`);
  }
}
