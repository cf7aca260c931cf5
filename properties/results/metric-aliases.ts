/** The old names of metrics. Input is translated where it is read, and no other code knows them. */

export const parseAliases = (pairs: string) =>
  pairs
    .trim()
    .split(/\s+/)
    .map((pair) => pair.split("=") as [old: string, standard: string]);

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
streamBacklog=streamBacklogAtEnd streamBacklogAge=streamBacklogAgeAtEnd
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

const translate = createTranslator(metricAliases);

/** Also translates "tenant.metric" and "metric|alternative". */
export const toStandardMetric = (names: string): string =>
  `${names}`.replace(/(?<=^|[.|])\w+(?=$|\|)/g, translate);

/** Returns the name itself if the metric was never renamed. */
export const findOldName = createTranslator(metricAliases.map(([old, name]) => [name, old]));

/** These suggest a value during the run, so a limit on them would not test what its author means. */
export const misleadingNames: readonly string[] = ["streamBacklog", "streamBacklogAge"];
