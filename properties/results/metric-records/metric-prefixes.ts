/** Which metrics a run also reports under the name of a tenant, phase or Region. */

import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import type { MetricPrefixes } from "./metric-scope.ts";

/** Splits `eu.readLatencyP50` into the prefix and the metric. Of "a|b", the first name counts. */
export function splitMetricName(
  names: string,
): readonly [prefix: string | undefined, name: string] {
  const name = names.split("|")[0]!;
  const dot = name.lastIndexOf(".");
  return dot < 0 ? [undefined, name] : [name.slice(0, dot), name.slice(dot + 1)];
}

/** Returns the name of another metric of the same tenant, or of the whole run. */
export const withPrefixOf = (name: string, other: string): string =>
  name.slice(0, name.lastIndexOf(".") + 1) + other;

const tenantPatterns = [
  /^(requests(Served|Throttled|Rejected|WithUnknownOutcome|NotSent)?|(writes|reads)Served)$/,
  /^(retries|longestWait|attempts|served|(rejected|failed)With\w+)$/,
  /^(read|write)?[aA]vailability/,
  /^(throttled((Request)?Share|PerSecond|LatencyP99|(Table|Index)\w+)?|firstThrottledAfter)$/,
  /^((write|read)s(Offered|Admitted|Throttled)|admitted|writeUnits)PerSecond$/,
  /^((read|write)Units|(write|strongRead|eventualRead)Attempts\w*)$/,
  /^(write|read|strongRead|eventualRead|query|scan|transactWrite)(Attempt)?Latency/,
  /^((query|scan)Pages|(pages|items|rcu)Per(Query|Scan))$/,
];

/** True for the metrics of requests. The clients of each Region are a tenant too. */
export const isTenantMetric = (name: string): boolean =>
  tenantPatterns.some((pattern) => pattern.test(name));

/** True for the metrics of the changes that reach one Region of a global table. */
export const isReplicaMetric = (name: string): boolean =>
  /^(replicationLag(P\d\d|Max)|writesNotReplicated)$/.test(name);

const takesPrefix = (name: string): boolean => isTenantMetric(name) || isReplicaMetric(name);

/** Returns an error message if no run measures this known metric with a prefix. */
export function explainUnusedPrefix(key: string): string | undefined {
  const [prefix, name] = splitMetricName(key);
  if (prefix === undefined || takesPrefix(name)) return undefined;
  return `${name} is measured only for the whole run, not for "${prefix}": did you mean ${name}?`;
}

/** Returns an error message if the prefix is not declared, and no such metric was measured with it. */
export function explainUnknownPrefix(
  key: string,
  measured: readonly string[],
  declared?: MetricPrefixes,
): string | undefined {
  const [prefix, name] = splitMetricName(key);
  if (prefix === undefined) return undefined;
  const isOfReplica = isReplicaMetric(name);
  const prefixes = new Set(isOfReplica ? declared?.regions : declared?.tenants);
  for (const [owner, each] of measured.map(splitMetricName))
    if (owner !== undefined && isReplicaMetric(each) === isOfReplica) prefixes.add(owner);
  if (prefixes.has(prefix)) return undefined;
  const hint = prefixes.size > 0 ? didYouMean(prefix, [...prefixes]) : `: did you mean ${name}?`;
  return `no run measured this for a tenant, phase or Region "${prefix}"${hint}`;
}

/** Suggests the nearest of the names, or of those that take a prefix if the key has one. */
export function suggestMetric(key: string, names: readonly string[]): string {
  const [prefix, name] = splitMetricName(key);
  return didYouMean(name, prefix === undefined ? names : names.filter(takesPrefix));
}
