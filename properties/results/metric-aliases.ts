/**
 * The names that metrics had up to release 0.3.0. Results and their JSON keep them as keys, and
 * every input accepts them. All other code uses the standard names.
 */

import type { Measures } from "./measure.ts";

export const parseAliases = (pairs: string) =>
  pairs
    .trim()
    .split(/\s+/)
    .map((pair) => pair.split("=") as [released: string, standard: string]);

/** A `*` stands for the rest of the name. The first match counts. */
export const metricAliases = parseAliases(`
acknowledgedThrownAway=acknowledgedRolledBack
availabilityMajorityAfter=availabilityMajorityAfterPartition
availabilityMinorityAfter=availabilityMinorityAfterPartition batchesInPart=partialBatches
busiestPartition=busiestPartitionWriteShare callsThatExist=requestTypes
capacityUsed=capacityUtilization causeToRepair=timeToRepair checkToAct=staleDnsUpdateDelay
collectionsFull=itemCollectionLimitErrors commitsThrownAway=commitsRolledBack
countedTwice=documentsCountedTwice electionsDropped=electionsAbandoned
emptyRecord=emptyDnsRecordDuration eventualReadOk=eventualReadAttemptsServed
eventualReadRefused=eventualReadAttemptsRejected eventualReadUnitsEach=rcuPerEventualRead
eventualReadUnknown=eventualReadAttemptsIndeterminate groupsHealed=groupsRepaired
groupsHealing=groupsNeedingRepair handOffs=hintedHandoffs heldBack=adaptiveRetryDelays
hintsKept=hintsStored hopsEach=hopsPerRequest indexBacklogEnd=indexBacklogAtEnd
indexUnitsPerPut=gsiWcuPerPut keysMostlyMissing=keysMissingOnMajority
lastTableChange=lastCapacityChangeTime leaderships=leaderTerms lookUpsEach=metadataLookupsPerRequest
lookUpsFailed=dnsLookupsFailed lookUpsPerQuery=rowLookupsPerQuery
lookUpsPerSecond=metadataLookupsPerSecond lostAdditions=lostSetAdditions
monotonicWritesBroken=monotonicWritesViolations mostSiblings=maxSiblingsPerKey
nodesAskedEach=nodesPerQuery outageBegins=longestOutageStart pathMessagesEach=messagesPerRequest
predictedUnits=predictedCapacityUnits provisionedToOnDemand=provisionedToOnDemandCostRatio
queryItemsEach=itemsPerQuery queryPagesEach=pagesPerQuery queryUnitsEach=rcuPerQuery
readUnitsBought=provisionedRcu readsAdmitted=readsAdmittedPerSecond
readsOffered=readsOfferedPerSecond readsThrottled=readsThrottledPerSecond
refusalP99=throttledLatencyP99 refusedByIndex=throttledByGsi
refusedOutOfTransactionNumbers=rejectedWithXidWraparound replicationMerged=replicatedChangesMerged
replicationMessagesEach=replicationMessagesPerWrite requestsRefused=requestsRejected
requestsUnanswered=requestsWithUnknownOutcome scanItemsEach=itemsPerScan scanPagesEach=pagesPerScan
scanUnitsEach=rcuPerScan scansCanceled=queriesCanceled servingOverlap=splitBrainDuration
shardsAskedEach=shardsPerQuery singleToTransactWritesCancelled=singleToTransactWriteConflictRatio
slackRestoredAfter=faultToleranceRestoredAfter staleShare=staleEventualReadShare
streamApplied=streamRecordsApplied streamDiscarded=streamRecordsDiscarded
streamMisordered=streamRecordsOutOfOrder streamReadsRefused=streamReadsThrottled
streamReplayed=streamRecordsAppliedTwice strongReadOk=strongReadAttemptsServed
strongReadRefused=strongReadAttemptsRejected strongReadUnitsEach=rcuPerStrongRead
strongReadUnknown=strongReadAttemptsIndeterminate tableChanges=capacityChanges
throttledOverall=throttledRequestShare transactGetToGet=transactGetToGetLatencyRatio
transactGetsDone=transactGetsCompleted transactGetsToWritesCancelled=transactGetToWriteConflictRatio
transactWriteToWrite=transactWriteToPutLatencyRatio transactWritesDone=transactWritesCommitted
unansweredNoAnswer=failedWithoutResponse unansweredTimeOut=failedWithTimeout unitsPerPut=wcuPerPut
unitsUncertain=responsesWithUncertainCapacity waitedForSocket=connectionPoolWaits
writeOk=writeAttemptsServed writePartitions=partitionsWritten writeRefused=writeAttemptsRejected
writeUnitsBought=provisionedWcu writeUnknown=writeAttemptsIndeterminate
writesAdmitted=writesAdmittedPerSecond writesMissing=writesNotReplicated
writesOffered=writesOfferedPerSecond writesOrdered=writesCheckedForOrder
writesThrottled=writesThrottledPerSecond
*BackInTime=*NonMonotonicReadRate *UnlikeOwnWrites=*OwnWriteMissRate
*CausalBroken=*CausalityViolations *MonotonicReadsBroken=*MonotonicReadsViolations
*ReadYourWritesBroken=*ReadYourWritesViolations *WritesFollowReadsBroken=*WritesFollowReadsViolations
*MajorityLate=*MajoritySteadyState *MinorityLate=*MinoritySteadyState
*WaitServedOrNotP50=*LatencyWithFailuresP50 *WaitServedOrNotP99=*LatencyWithFailuresP99
*WaitServedOrNotMax=*LatencyWithFailuresMax refused*=rejectedWith* unanswered*=failedWith*`);

type Pairs = readonly (readonly [from: string, to: string])[];

export function createTranslator(pairs: Pairs): (name: string) => string {
  const known = new Map(pairs);
  const patterns = pairs
    .filter(([from]) => from.includes("*"))
    .map(([from, to]) => [from.replace(/^\*/, "(.+)").replace("*", "([A-Z]\\w+)"), to] as const)
    .map(([from, to]) => [new RegExp(`^${from}$`), to.replace("*", "$$1")] as const);
  return (name) => {
    if (!known.has(name)) {
      const [pattern, to] = patterns.find(([each]) => each.test(name)) ?? [];
      known.set(name, pattern ? name.replace(pattern, to!) : name);
    }
    return known.get(name)!;
  };
}

/** The returned function also translates "tenant.metric" and "metric|alternative". */
function createMetricTranslator(pairs: Pairs) {
  const translate = createTranslator(pairs);
  return (names: string): string => `${names}`.replace(/(?<=^|[.|])\w+(?=$|\|)/g, translate);
}

export const toStandardMetric = createMetricTranslator(metricAliases);

/** MongoDB has always reported `acknowledgedRolledBack`, so that name is not translated back. */
export const toReleasedMetric = createMetricTranslator(
  metricAliases.filter(([, to]) => to !== "acknowledgedRolledBack").map(([from, to]) => [to, from]),
);

const firstAliases = new Map(metricAliases.map(([from, to]) => [to, from] as const).reverse());

export const listMetricAliases = (names: readonly string[]) =>
  names.flatMap((name) => {
    const alias = firstAliases.get(name) ?? toReleasedMetric(name);
    return alias === name ? [] : [[alias, name] as const];
  });

type ByName<Value> = Readonly<Record<string, Value>>;

/**
 * Renames the keys, except where the new key already exists. Each value stays readable under its
 * other name, which is not enumerable and so not stored: `lookUpsEach` and `metadataLookupsPerRequest`
 * give the same value, but JSON has only one of them.
 */
function renameKeys<Value>(values: ByName<Value>, rename: (name: string) => string): ByName<Value> {
  const renamed: Record<string, Value> = {};
  const entries = new Map(Object.entries(values));
  for (const [name, value] of entries)
    renamed[entries.has(rename(name)) ? name : rename(name)] = value;
  for (const [name, value] of entries) {
    const standard = toStandardMetric(name);
    const isReleasedName = toReleasedMetric(standard) === name;
    for (const alias of [name, isReleasedName ? standard : toReleasedMetric(name)])
      if (!Object.hasOwn(renamed, alias)) Object.defineProperty(renamed, alias, { value });
  }
  return renamed;
}

export const withReleasedNames = <Value>(values: ByName<Value>) =>
  renameKeys(values, toReleasedMetric);

/** Keeps the keys, which a user's own recorder may have chosen. */
export const withBothNames = <Value>(values: ByName<Value>) => renameKeys(values, (name) => name);

const views = new WeakMap<object, ByName<unknown>>();

export function withStandardNames<Value>(values: ByName<Value>): ByName<Value> {
  if (!views.has(values)) views.set(values, renameKeys(values, toStandardMetric));
  return views.get(values) as ByName<Value>;
}

/** The only way to read the metrics of a result, which may come from a file or another thread. */
export const getMetrics = (result: { readonly measures: Measures }): Measures =>
  withStandardNames(result.measures);

/** Makes a built-in recorder report the keys that results have. */
export function withReleasedKeys<Recorder extends { measures(run: never): Measures }>(
  recorder: Recorder,
): Recorder {
  const measure = recorder.measures.bind(recorder);
  return Object.assign(recorder, { measures: (run: never) => withReleasedNames(measure(run)) });
}
