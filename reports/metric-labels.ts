/** Labels of metrics for readers, and whether a metric counts something harmful. */

import { nameText } from "../properties/number-text.ts";
import { hasHiddenLosses, visibleLossLabel } from "../properties/outcome/loss.ts";
import type { Measure } from "../properties/property.ts";
import type { CaseView } from "./case-view.ts";

/** Metrics for which any value above zero is bad for the application. */
const harmfulLabels: Readonly<Record<string, string>> = {
  lost: "acknowledged writes lost",
  longestOutage: "longest write outage",
  acknowledgedRolledBack: "acknowledged writes rolled back",
  acknowledgedThrownAway: "acknowledged commits rolled back",
  lostIncrements: "acknowledged increments lost",
  lostUpdates: "updates lost",
  lostAdditions: "acknowledged additions lost",
  overwrittenUpdates: "updates overwritten",
  writesMissing: "writes missing",
  writesOutOfOrder: "writes applied out of order",
  divergentKeys: "keys that diverged",
  keysMostlyMissing: "keys missing on most replicas",
  servingOverlap: "time with two serving leaders",
  staleReads: "stale reads",
  staleShare: "eventual reads that were stale",
  strongUnlikeOwnWrites: "strong reads that missed the client's own write",
  eventualUnlikeOwnWrites: "eventual reads that missed the client's own write",
  indexUnlikeOwnWrites: "index reads that missed the client's own write",
  strongBackInTime: "strong reads older than an earlier read",
  eventualBackInTime: "eventual reads older than an earlier read",
  indexBackInTime: "index reads older than an earlier read",
  countedTwice: "documents counted twice",
  requestsRefused: "requests rejected",
  requestsUnanswered: "requests without a response",
  writeRefused: "writes rejected",
  writeUnknown: "writes with an unknown outcome",
  throttled: "attempts throttled",
  throttledShare: "requests throttled",
  throttledPerSecond: "attempts throttled per second",
  writesThrottled: "writes throttled per second",
  readsThrottled: "reads throttled per second",
  refusedByIndex: "writes throttled by GSI back pressure",
  refusedWriteConflict: "write conflicts",
  refusedOutOfTransactionNumbers: "writes rejected to prevent ID wraparound",
  unprocessedItems: "unprocessed items",
  collectionsFull: "writes rejected by a full item collection",
  deadlocks: "deadlocks",
  lockTimeouts: "lock wait timeouts",
  serializationFailures: "serialization failures",
  scansCanceled: "queries canceled",
  hintsDropped: "hints dropped",
  lookUpsFailed: "lookups failed",
  streamReplayed: "changes applied twice",
  streamMisordered: "changes delivered out of order",
  streamDiscarded: "changes set aside",
  streamBacklog: "changes not processed at the end",
  streamBacklogAge: "age of the oldest unprocessed change",
  streamReadsRefused: "stream reads throttled",
};

const neutralLabels: Readonly<Record<string, string>> = {
  acknowledged: "writes acknowledged",
  ninesPerMonth: "availability, if the longest write stall happened once a month",
  served: "requests served",
  writesServed: "write requests served",
  strongReadOk: "strong reads served",
  writesOffered: "writes requested per second",
  readsOffered: "reads requested per second",
  writesAdmitted: "writes admitted per second",
  readsAdmitted: "reads admitted per second",
  admittedPerSecond: "requests admitted per second",
  refusalP99: "p99 latency of throttled requests",
  firstThrottledAfter: "time until throttling began",
  units: "capacity units consumed",
  predictedUnits: "capacity units predicted from item sizes",
  onDemandCost: "cost in on-demand mode",
  provisionedCost: "cost in provisioned mode",
  onDemandCostPerMillion: "on-demand cost per million requests",
  provisionedToOnDemand: "provisioned cost relative to on-demand",
  capacityUsed: "provisioned capacity used",
  unitsPerPut: "WCU per put",
  indexUnitsPerPut: "GSI WCU per put",
  strongReadUnitsEach: "RCU per strong read",
  eventualReadUnitsEach: "RCU per eventual read",
  queryUnitsEach: "RCU per query",
  scanUnitsEach: "RCU per scan",
  queryPagesEach: "pages per query",
  queryItemsEach: "items per query",
  nodesAskedEach: "nodes contacted per query",
  shardsAskedEach: "shards contacted per query",
  lookUpsPerQuery: "row lookups per query",
  lookUpsEach: "metadata lookups per request",
  lookUpsPerSecond: "metadata lookups per second",
  hopsEach: "hops per request",
  pathMessagesEach: "messages per request",
  cacheHitShare: "route cache hits",
  busiestPartition: "writes that went to the busiest partition",
  writePartitions: "partitions written to",
  indexBacklogMax: "max GSI backlog",
  indexBacklogEnd: "GSI backlog at the end",
  streamApplied: "changes applied",
  expiredItems: "expired items deleted",
  slackRestoredAfter: "time until a second failure is tolerated",
  fullyReplicatedAfter: "time until fully replicated",
  groupsHealed: "replication groups repaired",
  leaderships: "leader terms",
  electionsDropped: "elections abandoned",
  hintsKept: "hints stored",
  siblingReads: "reads that returned siblings",
  mostSiblings: "max siblings of one key",
  conditionsFailed: "failed conditions",
};

const labels = new Map(Object.entries({ ...neutralLabels, ...harmfulLabels }));

const statistics = new Map([
  ["P50", "median"],
  ["P95", "p95"],
  ["P99", "p99"],
  ["Max", "max"],
]);

/** Splits `eu.readLatencyP50` into the workload phase or client group, and the metric. */
function splitMetricName(name: string): readonly [group: string | undefined, metric: string] {
  const dot = name.lastIndexOf(".");
  return dot < 0 ? [undefined, name] : [name.slice(0, dot), name.slice(dot + 1)];
}

/** Returns a metric's label. A label from one of the cases' systems takes precedence. */
export function getMetricLabel(name: string, cases: readonly CaseView[]): string {
  const [group, metric] = splitMetricName(name);
  const systemLabel = cases
    .flatMap(({ recording }) => Object.entries(recording.headings?.names ?? {}))
    .find(([each]) => each === metric)?.[1];
  const [, base, suffix = ""] = /^(.+)(P\d+|Max)$/.exec(metric) ?? [];
  const statistic = statistics.get(suffix);
  if (name === "lost" && cases.some(({ recording }) => hasHiddenLosses(recording.result)))
    return visibleLossLabel;
  const label =
    systemLabel ??
    labels.get(metric) ??
    (base && statistic ? `${statistic} ${nameText(base)}` : nameText(metric));
  return group === undefined ? label : `${nameText(group)}: ${label}`;
}

/** The longest pause between writes of a healthy system, in ms. */
const maxNormalPause = 250;

/** True if the value is bad for the application. Of alternatives such as "a|b", the first decides. */
export function isHarmfulValue(name: string, { value }: Measure): boolean {
  const [, metric] = splitMetricName(name.split("|")[0]!);
  if (value <= (metric === "longestOutage" ? maxNormalPause : 0)) return false;
  return (
    Object.hasOwn(harmfulLabels, metric) ||
    /^(refused|unanswered|throttled)[A-Z]|(Broken|[cC]ancelledShare)$/.test(metric)
  );
}

/** True if the remainder of a share counts requests that failed. */
export const isSuccessShare = (name: string, { unit }: Measure): boolean =>
  unit === "share" && /[sS]erved$/.test(name);
