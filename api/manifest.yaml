# Every import path and name that a release (d9210d9 or a6730c8) offered, with its present location.
# The build writes a stub for each path (scripts/write-stubs.js). Never add or remove a path or a name.
#
#   released/path:
#     present/file.ts: name, type Name, presentName as releasedName
#   released/alias: released/path
#
# If a released function changes its signature, point its entry to an adapter in api/compat/.

properties/admission-measures:
  properties/metrics/admission-measures.ts: paging, tenantFigures, throttling
properties/admission/account:
  properties/dynamodb/admission/account.ts: account, type Use
properties/admission/nodes-under:
  properties/dynamodb/admission/nodes-under.ts: nodesUnder
properties/admission/partition-limits:
  properties/dynamodb/admission/partition-limits.ts: type Judged, watchPartitions
properties/admission/passages:
  properties/dynamodb/admission/admission-events.ts: type AdmissionEvent, followNodes, type AdmissionEvent as Passage, type Passed, type Request
properties/admission/reference-bucket:
  properties/dynamodb/admission/reference-bucket.ts: advance, mayPass, mustPass, type ReferenceBucket, referenceBucket
properties/always-on:
  api/compat/always-on.ts: alwaysOn
properties/bill:
  properties/metrics/cost-measures.ts: bill
properties/bill-text:
  properties/bill-text.ts: aboutCapacity, aboutPrices, billHeads, billRows
properties/billed-units:
  properties/metrics/cost-measures.ts: billedUnits, type BilledUnits
properties/bills:
  properties/bills.ts: type Bills, type CaseBill, type RegionalPrices
  properties/dynamodb/billing/monthly-bill.ts: billsOf
properties/capacity-figures:
  properties/metrics/capacity-figures.ts: capacityFigures
properties/cassandra/checks:
  properties/cassandra/checks.ts: cassandraChecks
properties/cassandra/copies:
  properties/cassandra/copies.ts: copiesOf, copiesWanted, countDivergent, doAgree
properties/cassandra/figures:
  properties/cassandra/figures.ts: recordCassandra
properties/cassandra/finals/cassandra-replicas-converge:
  properties/cassandra/finals/cassandra-replicas-converge.ts: cassandraReplicasConverge
properties/cassandra/finals/cassandra-rows-are-as-written:
  properties/cassandra/finals/cassandra-rows-are-as-written.ts: cassandraRowsAreAsWritten
properties/cassandra/histories/increments-count-once:
  properties/cassandra/histories/increments-count-once.ts: incrementsCountOnce
properties/cassandra/histories/no-stale-rows-in-queries:
  properties/cassandra/histories/no-stale-rows-in-queries.ts: noStaleRowsInQueries
properties/cassandra/histories/serial-reads-settle:
  properties/cassandra/histories/serial-reads-settle.ts: serialReadsSettle
properties/cassandra/histories/timed-out-writes:
  properties/cassandra/histories/timed-out-writes.ts: timedOutWrites
properties/cassandra/histories/timed-out-writes-do-nothing:
  properties/cassandra/histories/timed-out-writes-do-nothing.ts: timedOutWritesDoNothing
properties/cassandra/invariants/cassandra-agreed-writes-are-seen:
  properties/cassandra/invariants/cassandra-agreed-writes-are-seen.ts: cassandraAgreedWritesAreSeen
properties/cassandra/invariants/cassandra-latest-write-wins:
  properties/cassandra/invariants/cassandra-latest-write-wins.ts: cassandraLatestWriteWins
properties/cassandra/invariants/cassandra-promises-are-kept:
  properties/cassandra/invariants/cassandra-promises-are-kept.ts: cassandraPromisesAreKept
properties/cassandra/invariants/cassandra-reads-see-acknowledged:
  properties/cassandra/invariants/cassandra-reads-see-acknowledged.ts: cassandraReadsSeeAcknowledged
properties/cassandra/invariants/cassandra-writes-reach-their-level:
  properties/cassandra/invariants/cassandra-writes-reach-their-level.ts: cassandraWritesReachTheirLevel
properties/cassandra/pictures:
  properties/cassandra/pictures.ts: copyAt, highlights, messageGroup, status
properties/cassandra/rules/ballots:
  properties/cassandra/rules/ballots.ts: isObeyed
properties/cassandra/rules/enough-copies:
  properties/cassandra/rules/enough-copies.ts: areEnough, type CopiesSeen, doOverlap
properties/cassandra/rules/later-write:
  properties/cassandra/rules/later-write.ts: latestStamp, wronglyKept
properties/cassandra/written:
  properties/cassandra/written.ts: type AcknowledgedReader, readAcknowledged, type WrittenRow
properties/comparison-result:
  properties/comparison-result.ts: type Check, type ComparedOperation, type ComparedRequests, type ComparedSystem, type Comparison, type ComparisonOverSeeds, type CourseRow, type CourseWindow, type Interval, type Judged, type SystemOverSeeds, type TradeOff, type TradeOffs
properties/consumer-progress:
  properties/result.ts: type ConsumerProgress, type ReadSoFar
properties/count-before:
  properties/count-before.ts: countBefore
properties/coverage/coverage-recorder:
  properties/coverage/coverage-recorder.ts: type CoverageRecorder, recordCoverage
properties/coverage/features:
  properties/coverage/features.ts: feature, featureCounts, inOrder, markFeature, marksOf
properties/coverage/group-statuses:
  properties/coverage/coverage-recorder.ts: type GroupStatuses, recordGroupStatuses
properties/coverage/marks-under-faults:
  properties/coverage/marks-under-faults.ts: type MarksUnderFaults, recordMarks
properties/coverage/moves:
  properties/coverage/moves.ts: type Moves, recordMoves, type Way
properties/coverage/numbered:
  properties/coverage/marks-under-faults.ts: numbered, type Numbered
properties/dns-2025/checks:
  properties/dns-2025/checks.ts: dns2025Checks
properties/dns-2025/finals/dns-clients-return:
  properties/dns-2025/finals/dns-clients-return.ts: dnsClientsReturn
properties/dns-2025/finals/dns-records-never-go-back:
  properties/dns-2025/finals/dns-records-never-go-back.ts: dnsRecordsNeverGoBack
properties/dns-2025/finals/dns-regional-endpoint-resolves:
  properties/dns-2025/finals/dns-regional-endpoint-resolves.ts: dnsRegionalEndpointResolves
properties/dns-2025/finals/dns-timeline:
  properties/dns-2025/finals/dns-timeline.ts: causeOf, type DnsTimeline, dnsTimelineOf, isFinding, nothingHappened, phasesOf, refusals, unknown, when
properties/dns-2025/former:
  properties/dns-2025/finals/dns-timeline.ts: causeOf, type DnsTimeline as Course, dnsTimelineOf as dnsCourseOf, type DnsTimeline, dnsTimelineOf, isFinding, nothingHappened, phasesOf, refusals, unknown, when
properties/dns-2025/invariants/active-plan-exists:
  properties/dns-2025/invariants/active-plan-exists.ts: activePlanExists
properties/dns-2025/measures:
  properties/dns-2025/measures.ts: dnsMeasures
properties/dns-2025/pictures:
  properties/dns-2025/pictures.ts: highlights, messageGroup, status
properties/dns-measures:
  properties/dns-2025/measures.ts: dnsMeasures
properties/drawn:
  properties/drawn.ts: type DrawnMark, type DrawnMessage, type Look, type MessageGroup, type StatusInterval, type Window
properties/dynamo/acknowledged:
  properties/dynamo/acknowledged.ts: readAcknowledged, type WrittenVersion
properties/dynamo/begun:
  properties/dynamo/begun.ts: begunIn, type BegunVersion, storedIn
properties/dynamo/checks:
  properties/dynamo/checks.ts: dynamoChecks
properties/dynamo/copies:
  properties/dynamo/copies.ts: copiesOf
properties/dynamo/figures:
  properties/dynamo/figures.ts: recordDynamo
properties/dynamo/finals/dynamo-replicas-converge:
  properties/dynamo/finals/dynamo-replicas-converge.ts: dynamoReplicasConverge
properties/dynamo/finals/dynamo-ring-is-known:
  properties/dynamo/finals/dynamo-ring-is-known.ts: dynamoRingIsKnown
properties/dynamo/histories/added-things-stay-in:
  properties/dynamo/histories/added-things-stay-in.ts: addedThingsStayIn, additionsIn
properties/dynamo/histories/cart-changes:
  properties/dynamo/histories/cart-changes.ts: type CartChange, cartChanges, isShown, shownBy
properties/dynamo/histories/removed-things-stay-out:
  properties/dynamo/histories/removed-things-stay-out.ts: removedThingsStayOut
properties/dynamo/invariants/dynamo-keeps-acknowledged:
  properties/dynamo/invariants/dynamo-keeps-acknowledged.ts: dynamoKeepsAcknowledged
properties/dynamo/invariants/dynamo-names-versions-once:
  properties/dynamo/invariants/dynamo-names-versions-once.ts: dynamoNamesVersionsOnce
properties/dynamo/invariants/dynamo-siblings-are-concurrent:
  properties/dynamo/invariants/dynamo-siblings-are-concurrent.ts: dynamoSiblingsAreConcurrent
properties/dynamo/invariants/dynamo-writes-descend-from-what-was-read:
  properties/dynamo/invariants/dynamo-writes-descend-from-what-was-read.ts: dynamoWritesDescendFromWhatWasRead
properties/dynamo/invariants/dynamo-writes-reach-w-disks:
  properties/dynamo/invariants/dynamo-writes-reach-w-disks.ts: dynamoWritesReachWDisks
properties/dynamo/pictures:
  properties/dynamo/pictures.ts: copyAt, highlights, messageGroup, status
properties/dynamo/rules/has-seen:
  properties/dynamo/rules/has-seen.ts: hasSeen
properties/dynamodb/admission/account:
  properties/dynamodb/admission/account.ts: account, type Use
properties/dynamodb/admission/admission-events:
  properties/dynamodb/admission/admission-events.ts: type AdmissionEvent, followNodes, type AdmissionEvent as Passage, type Passed, type Request
properties/dynamodb/admission/nodes-under:
  properties/dynamodb/admission/nodes-under.ts: nodesUnder
properties/dynamodb/admission/partition-limits:
  properties/dynamodb/admission/partition-limits.ts: type Judged, watchPartitions
properties/dynamodb/admission/reference-bucket:
  properties/dynamodb/admission/reference-bucket.ts: advance, mayPass, mustPass, type ReferenceBucket, referenceBucket
properties/dynamodb/batch-measures:
  properties/dynamodb/batch-measures.ts: batchFigures
properties/dynamodb/billing/capacity:
  properties/dynamodb/billing/capacity.ts: capacityOf, type Changed
properties/dynamodb/billing/consumption:
  properties/dynamodb/billing/consumption.ts: type Consumption, consumptionOf, type Tables
properties/dynamodb/billing/meter:
  properties/dynamodb/billing/meter.ts: meter
properties/dynamodb/billing/paid-copies:
  properties/dynamodb/billing/paid-copies.ts: paidCopies
properties/dynamodb/billing/stored-bytes:
  properties/dynamodb/billing/stored-bytes.ts: storedIn
properties/dynamodb/checks:
  properties/dynamodb/checks.ts: dynamodbChecks
properties/dynamodb/commits:
  properties/dynamodb/commits.ts: readCommits
properties/dynamodb/copies:
  properties/dynamodb/checks.ts: copiesOf
properties/dynamodb/every-invariant:
  properties/dynamodb/every-invariant.ts: invariants
properties/dynamodb/exploration/group-environment:
  properties/dynamodb/exploration/group-environment.ts: groupEnvironment
properties/dynamodb/exploration/group-judge:
  properties/dynamodb/exploration/group-judge.ts: checks, type GroupStep, textAt
properties/dynamodb/exploration/group-memory:
  properties/model-checker/calls.ts: type Call
  properties/dynamodb/exploration/group-memory.ts: freshMemory, type GroupMemory
properties/dynamodb/exploration/two-clients:
  properties/model-checker/two-clients.ts: callsAfter, reader, theKey, writer
  properties/dynamodb/exploration/group-environment.ts: nextAskings
properties/dynamodb/finals/archive-is-whole:
  properties/dynamodb/finals/archive-is-whole.ts: archiveIsWhole
properties/dynamodb/finals/collections-within-limit:
  properties/dynamodb/finals/collections-within-limit.ts: collectionsWithinLimit
properties/dynamodb/finals/consumers-agree-with-tables:
  properties/dynamodb/finals/consumers-agree-with-tables.ts: consumersAgreeWithTables
properties/dynamodb/finals/consumers-caught-up:
  properties/dynamodb/finals/consumers-caught-up.ts: consumersCaughtUp
properties/dynamodb/finals/expired-items-are-gone:
  properties/dynamodb/finals/expired-items-are-gone.ts: expiredItemsAreGone
properties/dynamodb/finals/groups-are-whole:
  properties/dynamodb/finals/groups-are-whole.ts: groupsAreWhole
properties/dynamodb/finals/indexes-converge:
  properties/dynamodb/finals/indexes-converge.ts: indexesConverge
properties/dynamodb/finals/no-item-is-prepared-forever:
  properties/dynamodb/finals/no-item-is-prepared-forever.ts: noItemIsPreparedForever
properties/dynamodb/finals/partitions-within-size:
  properties/dynamodb/finals/partitions-within-size.ts: partitionsWithinSize
properties/dynamodb/finals/regions-converge:
  properties/dynamodb/finals/regions-converge.ts: regionsConverge
properties/dynamodb/finals/replicas-converge:
  properties/dynamodb/finals/replicas-converge.ts: replicasConverge
properties/dynamodb/finals/routes-converge:
  properties/dynamodb/finals/routes-converge.ts: routesConverge
properties/dynamodb/groups/fleet-groups:
  properties/dynamodb/groups/fleet-groups.ts: type FleetGroup, fleetGroups
properties/dynamodb/groups/of-each-group:
  properties/dynamodb/groups/of-each-group.ts: ofEachGroup
properties/dynamodb/groups/replicas-with:
  properties/dynamodb/groups/replicas-with.ts: withExpiry, withIndexes, withStream, withTransactions, withTransactionsOrLedger
properties/dynamodb/groups/replication-groups:
  properties/dynamodb/groups/replication-groups.ts: type ReplicationGroup, replicationGroups, type ReplicaView
properties/dynamodb/groups/tells-of-promise:
  properties/dynamodb/groups/tells-of-promise.ts: tellsOfPromise
properties/dynamodb/headline:
  properties/dynamodb/headline.ts: headline
properties/dynamodb/histories/refused-by-name:
  properties/dynamodb/histories/refused-by-name.ts: refusedByName
properties/dynamodb/histories/sessions-across-regions:
  properties/dynamodb/histories/sessions-across-regions.ts: type Customers, keepTheirReads, keepTheirWrites
properties/dynamodb/index-measures:
  properties/dynamodb/index-measures.ts: indexFigures
properties/dynamodb/indexes/entry-place:
  properties/dynamodb/indexes/entry-place.ts: type ExpectedEntry, placeOf, textOf
properties/dynamodb/indexes/entry-tracker:
  properties/dynamodb/indexes/entry-tracker.ts: type EntryTracker, type IndexStep, isCreated, trackEntries
properties/dynamodb/indexes/expected-entry:
  properties/dynamodb/indexes/expected-entry.ts: expectedEntry
  properties/dynamodb/indexes/entry-place.ts: type ExpectedEntry, placeOf
properties/dynamodb/indexes/expected-of-document:
  properties/dynamodb/indexes/expected-of-document.ts: expectedOfDocument, shownSize
properties/dynamodb/invariants/acknowledged-is-durable:
  properties/dynamodb/invariants/acknowledged-is-durable.ts: acknowledgedIsDurable
properties/dynamodb/invariants/boosts-are-lowered:
  properties/dynamodb/invariants/boosts-are-lowered.ts: boostsAreLowered
properties/dynamodb/invariants/bursts-have-room:
  properties/dynamodb/invariants/bursts-have-room.ts: burstsHaveRoom
properties/dynamodb/invariants/collections-stay-whole:
  properties/dynamodb/invariants/collections-stay-whole.ts: collectionsStayWhole
properties/dynamodb/invariants/committed-never-regresses:
  properties/dynamodb/invariants/committed-never-regresses.ts: committedNeverRegresses
properties/dynamodb/invariants/index-backlog-bounded:
  properties/dynamodb/invariants/index-backlog-bounded.ts: indexBacklogBounded
properties/dynamodb/invariants/index-shows-what-was-written:
  properties/dynamodb/invariants/index-shows-what-was-written.ts: indexShowsWhatWasWritten
properties/dynamodb/invariants/keys-have-one-owner:
  properties/dynamodb/invariants/keys-have-one-owner.ts: keysHaveOneOwner
properties/dynamodb/invariants/leader-has-all-committed:
  properties/dynamodb/invariants/leader-has-all-committed.ts: leaderHasAllCommitted
properties/dynamodb/invariants/lease-exclusion:
  properties/dynamodb/invariants/lease-exclusion.ts: leaseExclusion, serves
properties/dynamodb/invariants/logs-agree:
  properties/dynamodb/invariants/logs-agree.ts: logsAgree
properties/dynamodb/invariants/newest-route-wins:
  properties/dynamodb/invariants/newest-route-wins.ts: newestRouteWins
properties/dynamodb/invariants/one-change-at-a-time:
  properties/dynamodb/invariants/one-change-at-a-time.ts: oneChangeAtATime
properties/dynamodb/invariants/one-leader-per-ballot:
  properties/dynamodb/invariants/one-leader-per-ballot.ts: oneLeaderPerBallot
properties/dynamodb/invariants/one-transaction-per-item:
  properties/dynamodb/invariants/one-transaction-per-item.ts: oneTransactionPerItem
properties/dynamodb/invariants/only-expired-items-are-removed:
  properties/dynamodb/invariants/only-expired-items-are-removed.ts: onlyExpiredItemsAreRemoved
properties/dynamodb/invariants/partitions-within-limits:
  properties/dynamodb/invariants/partitions-within-limits.ts: partitionsWithinLimits
properties/dynamodb/invariants/promises-are-kept:
  properties/dynamodb/invariants/promises-are-kept.ts: promisesAreKept
properties/dynamodb/invariants/shards-serve-two-readers:
  properties/dynamodb/invariants/shards-serve-two-readers.ts: shardsServeTwoReaders
properties/dynamodb/invariants/shares-within-table:
  properties/dynamodb/invariants/shares-within-table.ts: sharesWithinTable
properties/dynamodb/invariants/stamps-rise:
  properties/dynamodb/invariants/stamps-rise.ts: stampsRise
properties/dynamodb/invariants/stream-is-exact:
  properties/dynamodb/invariants/stream-is-exact.ts: streamIsExact
properties/dynamodb/invariants/throttled-only-at-the-limit:
  properties/dynamodb/invariants/throttled-only-at-the-limit.ts: throttledOnlyAtTheLimit
properties/dynamodb/invariants/tokens-within-capacity:
  properties/dynamodb/invariants/tokens-within-capacity.ts: tokensWithinCapacity
properties/dynamodb/invariants/transactions-are-atomic:
  properties/dynamodb/invariants/transactions-are-atomic.ts: transactionsAreAtomic
properties/dynamodb/measures:
  properties/dynamodb/measures.ts: dynamodbMeasures
  properties/metrics/measures.ts: type Observed
  api/compat/measures.ts: measuresOf
properties/dynamodb/path-measures:
  properties/dynamodb/path-measures.ts: requestPath
properties/dynamodb/pictures:
  properties/dynamodb/pictures.ts: carriedBy, copyAt, highlights, messageGroup, status
properties/dynamodb/recorders/arrival-order:
  properties/dynamodb/recorders/arrival-order.ts: gaugeArrivalOrder
properties/dynamodb/recorders/commit-latency:
  properties/dynamodb/recorders/commit-latency.ts: gaugeCommits
properties/dynamodb/recorders/committed-records:
  properties/dynamodb/recorders/committed-records.ts: type Committed, followCommitted, isOfAnItem, type LookedAt, newlyCommitted
properties/dynamodb/recorders/consumer-progress:
  properties/dynamodb/recorders/consumer-progress.ts: watchConsumers
properties/dynamodb/recorders/gauge:
  properties/dynamodb/recorders/gauge.ts: type Gauge, type ReplicaMove
properties/dynamodb/recorders/group-figures:
  properties/dynamodb/recorders/group-figures.ts: type GroupFigures, recordGroupFigures
properties/dynamodb/recorders/healing-times:
  properties/dynamodb/recorders/healing-times.ts: gaugeHealing
properties/dynamodb/recorders/held-at-first:
  properties/dynamodb/recorders/held-at-first.ts: heldAtFirst
properties/dynamodb/recorders/index-figures:
  properties/dynamodb/recorders/index-figures.ts: gaugeIndexes, type IndexGauge
properties/dynamodb/recorders/path-recorder:
  properties/dynamodb/recorders/path-recorder.ts: type PathRecorder, type PathTraffic, recordPath
properties/dynamodb/recorders/replica-lag:
  properties/dynamodb/recorders/replica-lag.ts: gaugeReplicaLag
properties/dynamodb/recorders/replication-figures:
  properties/dynamodb/recorders/replication-figures.ts: recordReplication, type ReplicationFigures
properties/dynamodb/recorders/serving-overlap:
  properties/dynamodb/recorders/serving-overlap.ts: gaugeServing
properties/dynamodb/recorders/stream-figures:
  properties/dynamodb/recorders/stream-figures.ts: recordStreams, type StreamFigures
properties/dynamodb/recorders/table-changes:
  properties/dynamodb/recorders/table-changes.ts: recordTableChanges
properties/dynamodb/recorders/token-levels:
  properties/dynamodb/recorders/token-levels.ts: watchTokens
properties/dynamodb/recorders/transaction-writes:
  properties/dynamodb/recorders/transaction-writes.ts: followTransactionWrites, type TransactionWrite
properties/dynamodb/refusals:
  properties/dynamodb/refusals.ts: refusals
properties/dynamodb/rules/capacity:
  properties/dynamodb/rules/capacity.ts: queueHolds, takesAtOnce
properties/dynamodb/rules/document-size:
  properties/dynamodb/rules/document-size.ts: documentSize
properties/dynamodb/rules/expiry-in:
  properties/dynamodb/rules/expiry-in.ts: expiryIn
properties/dynamodb/rules/key-range:
  properties/dynamodb/rules/key-range.ts: owns
properties/dynamodb/rules/last-writer:
  properties/dynamodb/rules/last-writer.ts: isLater
properties/dynamodb/rules/request-price:
  properties/dynamodb/rules/request-price.ts: askedBy, sideOf, unitsAfter, unitsBefore
properties/dynamodb/rules/write-charge:
  properties/dynamodb/rules/write-charge.ts: chargeByLog, entryBytes
properties/dynamodb/serves-until:
  properties/dynamodb/serves-until.ts: servesUntil
properties/dynamodb/staleness/region-reads:
  properties/dynamodb/staleness/region-reads.ts: type RegionReads, watchRegionReads
properties/dynamodb/transaction-measures:
  properties/dynamodb/transaction-measures.ts: transactionFigures
properties/exploration/group-environment:
  properties/dynamodb/exploration/group-environment.ts: groupEnvironment
properties/exploration/group-judge:
  properties/dynamodb/exploration/group-judge.ts: checks, type GroupStep, textAt
properties/exploration/group-memory:
  properties/model-checker/calls.ts: type Call
  properties/dynamodb/exploration/group-memory.ts: freshMemory, type GroupMemory
properties/exploration/no-legal-order:
  properties/model-checker/no-legal-order.ts: noLegalOrder
properties/exploration/two-clients:
  properties/model-checker/two-clients.ts: callsAfter, reader, theKey, writer
  properties/dynamodb/exploration/group-environment.ts: nextAskings
properties/figures/above:
  properties/figures/above.ts: above
properties/figures/figures:
  properties/figures/figures.ts: alike, said, timesThatOf, within
properties/figures/splits-help:
  properties/figures/splits-help.ts: splitsHelp
properties/film:
  properties/film.ts: type CopyRead, type CutSeen, type Film, type FilmRole, type FilmStep, type LeaseHeld
properties/finals/archive-is-whole:
  properties/dynamodb/finals/archive-is-whole.ts: archiveIsWhole
properties/finals/at-most:
  properties/finals/at-most.ts: atMost
properties/finals/collections-within-limit:
  properties/dynamodb/finals/collections-within-limit.ts: collectionsWithinLimit
properties/finals/consumers-agree-with-tables:
  properties/dynamodb/finals/consumers-agree-with-tables.ts: consumersAgreeWithTables
properties/finals/consumers-caught-up:
  properties/dynamodb/finals/consumers-caught-up.ts: consumersCaughtUp
properties/finals/dns-clients-return:
  properties/dns-2025/finals/dns-clients-return.ts: dnsClientsReturn
properties/finals/dns-course:
  properties/dns-2025/finals/dns-timeline.ts: causeOf, type DnsTimeline as Course, dnsTimelineOf as dnsCourseOf, type DnsTimeline, dnsTimelineOf, isFinding, nothingHappened, phasesOf, refusals, unknown, when
properties/finals/dns-records-never-go-back:
  properties/dns-2025/finals/dns-records-never-go-back.ts: dnsRecordsNeverGoBack
properties/finals/dns-regional-endpoint-resolves:
  properties/dns-2025/finals/dns-regional-endpoint-resolves.ts: dnsRegionalEndpointResolves
properties/finals/expired-items-are-gone:
  properties/dynamodb/finals/expired-items-are-gone.ts: expiredItemsAreGone
properties/finals/groups-are-whole:
  properties/dynamodb/finals/groups-are-whole.ts: groupsAreWhole
properties/finals/indexes-converge:
  properties/dynamodb/finals/indexes-converge.ts: indexesConverge
properties/finals/metadata-figures:
  properties/metadata-2015/finals/metadata-figures.ts: answeredInTime, awayAt, departures, type Fleet, fleetOf, isFinding, offeredLoad, percent, type Seconds, type ServerView, type ServiceView, unknown, wholeSeconds
properties/finals/metadata-fleet-recovers:
  properties/metadata-2015/finals/metadata-fleet-recovers.ts: metadataFleetRecovers
properties/finals/metadata-leases-within-grants:
  properties/metadata-2015/finals/metadata-leases-within-grants.ts: metadataLeasesWithinGrants
properties/finals/metadata-nobody-serves-without-a-lease:
  properties/metadata-2015/finals/metadata-nobody-serves-without-a-lease.ts: metadataNobodyServesWithoutALease
properties/finals/metadata-overload-ends:
  properties/metadata-2015/finals/metadata-overload-ends.ts: metadataOverloadEnds
properties/finals/metadata-phases:
  properties/metadata-2015/finals/metadata-phases.ts: phasesOf
properties/finals/metadata-work-is-constant:
  properties/metadata-2015/finals/metadata-work-is-constant.ts: metadataWorkIsConstant
properties/finals/no-item-is-prepared-forever:
  properties/dynamodb/finals/no-item-is-prepared-forever.ts: noItemIsPreparedForever
properties/finals/one-primary-one-copy:
  properties/finals/one-primary-one-copy.ts: onePrimaryOneCopy
properties/finals/partitions-within-size:
  properties/dynamodb/finals/partitions-within-size.ts: partitionsWithinSize
properties/finals/regions-converge:
  properties/dynamodb/finals/regions-converge.ts: regionsConverge
properties/finals/replicas-converge:
  properties/dynamodb/finals/replicas-converge.ts: replicasConverge
properties/finals/routes-converge:
  properties/dynamodb/finals/routes-converge.ts: routesConverge
properties/former:
  properties/generators/fault-parameters.ts: addedDelay, diskFactor, largestShare, lasting, longestHold, longestTail, oneLiarIn, pace, quiet, type RandomFaultKind, randomFaultKinds, recovery, tameClocks, type RandomFaultKind as WeatherKind, randomFaultKinds as weatherKinds, wildClocks
  properties/result.ts: type CaseRecording, type CaseResult, type FaultBand, type Headings, type IndexTimeline as IndexCourse, type IndexTimeline, type PropertyResult, type RunChange, type RunRecording, type RunResult, type SettingUsed, type StalenessCurve, type TurningPoint, type BucketLevels, type TokenTimeline, type ConsumerProgress, type ReadSoFar
  properties/film.ts: type CopyRead, type CutSeen, type Film, type FilmRole, type FilmStep, type LeaseHeld
  properties/recorders/window-recorder.ts: type Drawing, type Interval, recordWindow, type Interval as Stretch, type WindowRecorder
  properties/drawn.ts: type DrawnMark, type DrawnMessage, type Look, type MessageGroup, type StatusInterval as Posture, type StatusInterval, type Window
  properties/recorders/invariant-monitor.ts: type InvariantMonitor as Guard, monitorInvariants as guard
  properties/least-run.ts: type LeastRun, type NearestPass, type Parting
  properties/property.ts: type Measure
  properties/linearizability/pruning-index.ts: PruningIndex as Outlook, type SearchMode as Temper
  api/compat/recorders.ts: type PostureRecorder, recordPostures
  properties/coverage/coverage-recorder.ts: type GroupStatuses as GroupCourses, recordGroupStatuses as recordGroupCourses
properties/generators/draw:
  properties/generators/draw.ts: eitherWay, lengthFrom, oneIn, pick, shareUpTo, shortLengthFrom, shuffled, wholeFrom
properties/generators/draw-fault:
  properties/generators/draw-fault.ts: drawFault
properties/generators/draw-priorities:
  properties/generators/draw-priorities.ts: drawPriorities
properties/generators/fault-atlas:
  properties/generators/fault-atlas.ts: destroyedBy, keepsLastCopies, keepsLeaseBound
properties/generators/fault-parameters: properties/former
properties/generators/fault-schedule:
  properties/generators/fault-schedule.ts: drawSchedule, healedBy, honest, type ScheduleOptions
properties/generators/fault-schedules:
  properties/generators/fault-schedules.ts: faultSchedules
properties/generators/fault-targets:
  properties/generators/fault-targets.ts: drawBridge, drawDirection, drawGroups, drawLinks, hasTargetFor, type Machine, type Targets, targetsOf
properties/generators/mutate-schedule:
  properties/generators/mutate-schedule.ts: type Ground, mutateSchedule
properties/generators/operations:
  properties/generators/operations.ts: type OperationClass, type OperationOptions, operations, singleItemClasses
properties/generators/setting-changes:
  properties/generators/setting-changes.ts: type ChangeOptions, settingChanges
properties/generators/sound-part:
  properties/generators/sound-part.ts: soundPart
properties/generators/workloads:
  properties/generators/workloads.ts: type DrawnOptions, drawnWorkloads, type WrittenOptions, writtenWorkload, writtenWorkloads
properties/groups/fleet-groups:
  properties/dynamodb/groups/fleet-groups.ts: type FleetGroup, fleetGroups
properties/groups/of-each-group:
  properties/dynamodb/groups/of-each-group.ts: ofEachGroup
properties/groups/replicas-with:
  properties/dynamodb/groups/replicas-with.ts: withExpiry, withIndexes, withStream, withTransactions, withTransactionsOrLedger
properties/groups/replication-groups:
  properties/dynamodb/groups/replication-groups.ts: type ReplicationGroup, replicationGroups, type ReplicaView
properties/groups/tells-of-promise:
  properties/dynamodb/groups/tells-of-promise.ts: tellsOfPromise
properties/histories/acknowledged-writes-survive:
  properties/histories/acknowledged-writes-survive.ts: acknowledgedWritesSurvive, finalReads, lostInParts, lostWrites
properties/histories/all-served:
  properties/histories/all-served.ts: allServed
properties/histories/answered-within:
  properties/histories/answered-within.ts: answeredWithin
properties/histories/any-regions:
  properties/histories/any-regions.ts: anyRegions
properties/histories/by-item:
  properties/histories/by-item.ts: partsByItem
properties/histories/causal-past:
  properties/histories/causal-past.ts: causalPast, type CausalPast, isCausalityKnown
properties/histories/expected-units:
  properties/histories/expected-units.ts: eachExpected, expectedUnits
properties/histories/known-versions:
  properties/histories/known-versions.ts: type Known, knownBefore, note
properties/histories/linearizable:
  properties/histories/linearizable.ts: inWords, linearizable, partsOf
properties/histories/linearizable-in-the-log:
  properties/histories/linearizable-in-the-log.ts: type InTheLog, judgedInTheLog, linearizableInTheLog
properties/histories/money-moves-once:
  properties/histories/money-moves-once.ts: moneyMovesOnce
properties/histories/never-back-in-time:
  properties/histories/never-back-in-time.ts: causalReads, neverBackInTime, writesInOrder
properties/histories/no-lost-updates:
  properties/histories/no-lost-updates.ts: lostIncrements, noLostUpdates
properties/histories/no-stale-reads:
  properties/histories/no-stale-reads.ts: noStaleReads
properties/histories/outage-at-most:
  properties/histories/outage-at-most.ts: outageAtMost
properties/histories/overwritten-updates:
  properties/histories/overwritten-updates.ts: overwrittenUpdates
properties/histories/parts-as-operations:
  properties/histories/expected-units.ts: partsAsOperations, writesOf
properties/histories/positions:
  properties/histories/positions.ts: saysPosition, withoutPositions
properties/histories/possible-writes:
  properties/histories/possible-writes.ts: isPossible, itemOf, mayLeave, partitionName, type Possible, possibleWrites, writesByItem
properties/histories/queries-agree:
  properties/histories/queries-agree.ts: queriesAgree
properties/histories/query-fault:
  properties/histories/query-fault.ts: type Collection, type Fault, faultOf
properties/histories/refused-by-name:
  properties/dynamodb/histories/refused-by-name.ts: refusedByName
properties/histories/scans-are-whole:
  properties/histories/scans-are-whole.ts: scansAreWhole
properties/histories/second-opinion:
  properties/histories/second-opinion.ts: judgesAgree, secondOpinion
properties/histories/served-from:
  properties/histories/served-from.ts: servedFrom
properties/histories/session-reads:
  properties/histories/session-reads.ts: type BackInTime, countSessionReads, type Guarantee, type SessionCounts, sessionReads, type SessionReads
properties/histories/sessions-across-regions:
  properties/dynamodb/histories/sessions-across-regions.ts: type Customers, keepTheirReads, keepTheirWrites
properties/histories/shown-items:
  properties/histories/shown-items.ts: itemsShown, type ReadType, readTypeOf, readTypes
properties/histories/singly:
  properties/histories/singly.ts: requestsOf, singly
properties/histories/sort-order:
  properties/histories/sort-order.ts: compareSorts, isWanted
properties/histories/sums-are-constant:
  properties/histories/sums-are-constant.ts: openingOf, sumsAreConstant
properties/histories/transactions-serializable:
  properties/histories/transactions-serializable.ts: transactionsSerializable
properties/histories/unanswered-writes-vanish:
  properties/histories/unanswered-writes-vanish.ts: unansweredWritesVanish
properties/histories/units-agree:
  properties/histories/units-agree.ts: unitsAgree
properties/histories/writes-resume:
  sim/client/outage.ts: longestOutage, type Outage
  properties/histories/writes-resume.ts: writesResume
properties/index-measures:
  properties/dynamodb/index-measures.ts: indexFigures
properties/indexes/entry-tracker:
  properties/dynamodb/indexes/entry-tracker.ts: type EntryTracker, type IndexStep, isCreated, trackEntries
properties/indexes/expected-entry:
  properties/dynamodb/indexes/expected-entry.ts: expectedEntry
  properties/dynamodb/indexes/entry-place.ts: type ExpectedEntry, placeOf
properties/invariants/acknowledged-is-durable:
  properties/dynamodb/invariants/acknowledged-is-durable.ts: acknowledgedIsDurable
properties/invariants/active-plan-exists:
  properties/dns-2025/invariants/active-plan-exists.ts: activePlanExists
properties/invariants/boosts-are-lowered:
  properties/dynamodb/invariants/boosts-are-lowered.ts: boostsAreLowered
properties/invariants/bursts-have-room:
  properties/dynamodb/invariants/bursts-have-room.ts: burstsHaveRoom
properties/invariants/collections-stay-whole:
  properties/dynamodb/invariants/collections-stay-whole.ts: collectionsStayWhole
properties/invariants/committed-never-regresses:
  properties/dynamodb/invariants/committed-never-regresses.ts: committedNeverRegresses
properties/invariants/index-backlog-bounded:
  properties/dynamodb/invariants/index-backlog-bounded.ts: indexBacklogBounded
properties/invariants/index-shows-what-was-written:
  properties/dynamodb/invariants/index-shows-what-was-written.ts: indexShowsWhatWasWritten
properties/invariants/keys-have-one-owner:
  properties/dynamodb/invariants/keys-have-one-owner.ts: keysHaveOneOwner
properties/invariants/leader-has-all-committed:
  properties/dynamodb/invariants/leader-has-all-committed.ts: leaderHasAllCommitted
properties/invariants/lease-exclusion:
  properties/dynamodb/invariants/lease-exclusion.ts: leaseExclusion, serves
properties/invariants/logs-agree:
  properties/dynamodb/invariants/logs-agree.ts: logsAgree
properties/invariants/messages-conserved:
  properties/invariants/messages-conserved.ts: messagesConserved
properties/invariants/newest-route-wins:
  properties/dynamodb/invariants/newest-route-wins.ts: newestRouteWins
properties/invariants/one-change-at-a-time:
  properties/dynamodb/invariants/one-change-at-a-time.ts: oneChangeAtATime
properties/invariants/one-leader-per-ballot:
  properties/dynamodb/invariants/one-leader-per-ballot.ts: oneLeaderPerBallot
properties/invariants/one-transaction-per-item:
  properties/dynamodb/invariants/one-transaction-per-item.ts: oneTransactionPerItem
properties/invariants/only-expired-items-are-removed:
  properties/dynamodb/invariants/only-expired-items-are-removed.ts: onlyExpiredItemsAreRemoved
properties/invariants/partitions-within-limits:
  properties/dynamodb/invariants/partitions-within-limits.ts: partitionsWithinLimits
properties/invariants/promises-are-kept:
  properties/dynamodb/invariants/promises-are-kept.ts: promisesAreKept
properties/invariants/shards-serve-two-readers:
  properties/dynamodb/invariants/shards-serve-two-readers.ts: shardsServeTwoReaders
properties/invariants/shares-within-table:
  properties/dynamodb/invariants/shares-within-table.ts: sharesWithinTable
properties/invariants/stamps-rise:
  properties/dynamodb/invariants/stamps-rise.ts: stampsRise
properties/invariants/stream-is-exact:
  properties/dynamodb/invariants/stream-is-exact.ts: streamIsExact
properties/invariants/throttled-only-at-the-limit:
  properties/dynamodb/invariants/throttled-only-at-the-limit.ts: throttledOnlyAtTheLimit
properties/invariants/tokens-within-capacity:
  properties/dynamodb/invariants/tokens-within-capacity.ts: tokensWithinCapacity
properties/invariants/transactions-are-atomic:
  properties/dynamodb/invariants/transactions-are-atomic.ts: transactionsAreAtomic
properties/latencies:
  properties/metrics/latencies.ts: latencies, quantiles
  properties/metrics/quantile.ts: quantile
properties/latency-around-faults:
  properties/metrics/latency-around-faults.ts: latencyAroundFaults, type Span
properties/least-run:
  properties/least-run.ts: type LeastRun, type NearestPass, type Parting
properties/linearizability/bit-window:
  properties/linearizability/bit-window.ts: BitWindow
properties/linearizability/breach:
  properties/linearizability/breach.ts: beginningOf, type Breach, breachOf
properties/linearizability/brute-force:
  properties/linearizability/brute-force.ts: isLinearizable
properties/linearizability/budget:
  properties/linearizability/budget.ts: type Allowance, type Budget, isSpent, ordinaryBudget
properties/linearizability/candidates:
  properties/linearizability/candidates.ts: type Candidates, candidatesOf, noTwin, type Unfinished
properties/linearizability/check:
  properties/linearizability/check.ts: type Answer, check, type Order
properties/linearizability/core:
  properties/linearizability/core.ts: type Contradicts, coreAround
properties/linearizability/explain:
  properties/linearizability/explain.ts: explain
properties/linearizability/extract:
  properties/linearizability/extract.ts: extract, type Extract, finishedCalls, owing
properties/linearizability/frontier:
  properties/linearizability/frontier.ts: type Frontier, frontierOf
properties/linearizability/inspection:
  properties/linearizability/inspection.ts: Inspection
properties/linearizability/minimised:
  properties/linearizability/minimised.ts: minimised
properties/linearizability/model:
  properties/linearizability/model.ts: anyFootprint, type Footprint, illegal, type Model
properties/linearizability/models/bank:
  properties/linearizability/models/bank.ts: bank, type BankCall
properties/linearizability/models/cas-register:
  properties/linearizability/models/cas-register.ts: casRegister, type CasRegisterCall
properties/linearizability/models/counter:
  properties/linearizability/models/counter.ts: counter, type CounterCall
properties/linearizability/models/etcd:
  properties/linearizability/models/etcd.ts: etcd, type EtcdCall, type EtcdItem, type EtcdOperation, type EtcdRange, type EtcdRequest, type EtcdResult, type EtcdState, isReadOnly
properties/linearizability/models/grow-set:
  properties/linearizability/models/grow-set.ts: growSet, type Members, membersOf, type SetCall
properties/linearizability/models/key-value:
  properties/linearizability/models/key-value.ts: keyValue
properties/linearizability/models/multi-register:
  properties/linearizability/models/multi-register.ts: multiRegister, type MultiRegisterCall, type RegisterStep
properties/linearizability/models/mutex:
  properties/linearizability/models/mutex.ts: mutex, type MutexCall
properties/linearizability/models/queue:
  properties/linearizability/models/queue.ts: mostValues, queue, type QueueCall
properties/linearizability/models/register:
  properties/linearizability/models/register.ts: register, type RegisterCall, type RegisterValue
properties/linearizability/models/several:
  properties/linearizability/models/several.ts: type CallOnOne, several
properties/linearizability/models/text:
  properties/linearizability/models/text.ts: text, type TextCall
properties/linearizability/outlook: properties/former
properties/linearizability/part:
  properties/linearizability/part.ts: type Part, partOf, type Timed
properties/linearizability/pruning-index:
  properties/linearizability/pruning-index.ts: PruningIndex, type SearchMode
properties/linearizability/quick-order:
  properties/linearizability/quick-order.ts: quickOrder
properties/linearizability/record-set:
  properties/linearizability/record-set.ts: RecordSet
properties/linearizability/refute:
  properties/linearizability/refute.ts: impossibleBefore, isImpossible, widened
properties/linearizability/replay:
  properties/linearizability/replay.ts: replay
properties/linearizability/search:
  properties/linearizability/search.ts: type Progress, Search
properties/linearizability/state-table:
  properties/linearizability/state-table.ts: noState, StateTable
properties/linearizability/timeline:
  properties/linearizability/timeline.ts: isReturn, operationAt, Timeline
properties/linearizability/trace:
  properties/linearizability/trace.ts: type Trace
properties/linearizability/window:
  properties/linearizability/window.ts: type Window, Windows
properties/linearizability/zobrist:
  properties/linearizability/zobrist.ts: zobrist
properties/linearizability/zones:
  properties/linearizability/zones.ts: placesOf, returnsAsSeen, type Zones, zonesOf
properties/log-order/item-line:
  properties/log-order/item-line.ts: type Breach, emptyLine, endOf, type ItemLine, place, positionOf
properties/log-order/lines-of:
  properties/log-order/lines-of.ts: linesOf
properties/log-order/place-loose:
  properties/log-order/place-loose.ts: placeLoose
properties/log-order/replay-line:
  properties/log-order/replay-line.ts: replayLine
properties/measures:
  properties/dynamodb/measures.ts: dynamodbMeasures
  properties/metrics/measures.ts: type Observed
  api/compat/measures.ts: measuresOf
properties/measures-of-calls:
  properties/metrics/measures-of-calls.ts: callFigures
properties/message-groups:
  properties/message-groups.ts: messageGroups
properties/metadata-2015/checks:
  properties/metadata-2015/checks.ts: metadata2015Checks
properties/metadata-2015/finals/metadata-figures:
  properties/metadata-2015/finals/metadata-figures.ts: answeredInTime, awayAt, departures, type Fleet, fleetOf, isFinding, offeredLoad, percent, type Seconds, type ServerView, type ServiceView, unknown, wholeSeconds
properties/metadata-2015/finals/metadata-fleet-recovers:
  properties/metadata-2015/finals/metadata-fleet-recovers.ts: metadataFleetRecovers
properties/metadata-2015/finals/metadata-leases-within-grants:
  properties/metadata-2015/finals/metadata-leases-within-grants.ts: metadataLeasesWithinGrants
properties/metadata-2015/finals/metadata-nobody-serves-without-a-lease:
  properties/metadata-2015/finals/metadata-nobody-serves-without-a-lease.ts: metadataNobodyServesWithoutALease
properties/metadata-2015/finals/metadata-overload-ends:
  properties/metadata-2015/finals/metadata-overload-ends.ts: metadataOverloadEnds
properties/metadata-2015/finals/metadata-phases:
  properties/metadata-2015/finals/metadata-phases.ts: phasesOf
properties/metadata-2015/finals/metadata-work-is-constant:
  properties/metadata-2015/finals/metadata-work-is-constant.ts: metadataWorkIsConstant
properties/metadata-2015/pictures:
  properties/metadata-2015/pictures.ts: highlights, messageGroup, status
properties/model-checker/calls:
  properties/model-checker/calls.ts: type Call, callsText, freshCalls
properties/model-checker/client-environment:
  properties/model-checker/client-environment.ts: clientEnvironment
properties/model-checker/no-legal-order:
  properties/model-checker/no-legal-order.ts: noLegalOrder
properties/model-checker/one-of-each:
  properties/model-checker/one-of-each.ts: oneOfEach
properties/model-checker/two-clients:
  properties/model-checker/two-clients.ts: callsAfter, nextAskings, reader, theKey, writer
properties/mongodb/acknowledged:
  properties/mongodb/acknowledged.ts: type Acknowledged, readAcknowledged
properties/mongodb/checks:
  properties/mongodb/checks.ts: mongodbChecks
properties/mongodb/copies:
  properties/mongodb/copies.ts: copiesIn, copiesOf, setsOf
properties/mongodb/entry-times:
  properties/mongodb/entry-times.ts: type EntryName, entryName, opTimeText, setName, timeOf
properties/mongodb/figures:
  properties/mongodb/figures.ts: recordMongodb
properties/mongodb/finals/mongodb-members-converge:
  properties/mongodb/finals/mongodb-members-converge.ts: mongodbMembersConverge
properties/mongodb/invariants/mongodb-majority-stays:
  properties/mongodb/invariants/mongodb-majority-stays.ts: mongodbMajorityStays
properties/mongodb/invariants/mongodb-one-primary-a-term:
  properties/mongodb/invariants/mongodb-one-primary-a-term.ts: mongodbOnePrimaryATerm
properties/mongodb/invariants/mongodb-primary-reaches-a-majority:
  properties/mongodb/invariants/mongodb-primary-reaches-a-majority.ts: mongodbPrimaryReachesAMajority
properties/mongodb/invariants/mongodb-priority-0-never-leads:
  properties/mongodb/invariants/mongodb-priority-0-never-leads.ts: mongodbPriority0NeverLeads
properties/mongodb/invariants/mongodb-writes-reach-their-concern:
  properties/mongodb/invariants/mongodb-writes-reach-their-concern.ts: mongodbWritesReachTheirConcern
properties/mongodb/pictures:
  properties/mongodb/pictures.ts: copyAt, highlights, messageGroup, status
properties/mongodb/rules/enough-members:
  properties/mongodb/rules/enough-members.ts: areEnough, type MembersSeen, usualConcern
properties/monthly-bill:
  properties/dynamodb/billing/monthly-bill.ts: monthlyBill
  properties/bills.ts: type BothWays, type Committed, type MonthlyBill, type MonthlyLine
properties/nines:
  properties/metrics/nines.ts: nines
properties/now-on-disk:
  properties/now-on-disk.ts: nowOnDisk
properties/number-text:
  properties/number-text.ts: bytesText, countOf, countText, dollarText, instantText, lengthText, linkText, measureText, nameText, plainText, shareText, valueText
properties/pace:
  properties/metrics/pace.ts: pace
properties/path-measures:
  properties/dynamodb/path-measures.ts: requestPath
properties/property:
  properties/property.ts: type Figure, type FinalProperty, type Finding, type HistoryProperty, type Invariant, type Measure, type Measures, type Property, type Sometimes, type Verdict, type Watcher
  sim/kernel/observer.ts: type Move, type RoleView, type Step, type World
properties/provisioned-bill:
  properties/metrics/cost-measures.ts: provisionedBill
properties/reaching/coverage-recorder:
  properties/coverage/coverage-recorder.ts: type CoverageRecorder, recordCoverage
properties/reaching/features:
  properties/coverage/features.ts: feature, featureCounts, inOrder, markFeature, marksOf
properties/reaching/group-courses: properties/former
properties/reaching/marks-under-faults:
  properties/coverage/marks-under-faults.ts: type MarksUnderFaults, recordMarks
properties/reaching/moves:
  properties/coverage/moves.ts: type Moves, recordMoves, type Way
properties/reaching/numbered:
  properties/coverage/marks-under-faults.ts: numbered, type Numbered
properties/recorders/begun-operation:
  properties/recorders/begun-operation.ts: begun
properties/recorders/changes:
  properties/recorders/changes.ts: answerChanges, changesDocuments, hasUnknownEffect, leaves, leftBy, never, type SizeOf, type Writable
properties/recorders/drawn-messages:
  properties/recorders/drawn-messages.ts: drawnMessages, groupOf
properties/recorders/film-recorder:
  properties/recorders/film-recorder.ts: type Filmed, type FilmRecorder, messageName, recordFilm
properties/recorders/history-recorder:
  properties/recorders/history-recorder.ts: type HistoryRecorder, recordHistory
properties/recorders/invariant-monitor:
  properties/recorders/invariant-monitor.ts: type InvariantMonitor, monitorInvariants
properties/recorders/kept-operations:
  properties/recorders/kept-operations.ts: keepOperations, type KeptOperations
properties/recorders/operation-row:
  properties/recorders/operation-row.ts: column, columns, type OperationRows, RowFormat
properties/recorders/partitions-seen:
  properties/recorders/partitions-seen.ts: partitionsSeen, type PartitionsSeen
properties/recorders/role-status:
  properties/recorders/role-status.ts: statusReader
properties/recorders/status-recorder:
  properties/recorders/status-recorder.ts: recordStatuses, type StatusRecorder
properties/recorders/stored-operations:
  properties/recorders/stored-operations.ts: StoredOperations
properties/recorders/window-recorder:
  properties/recorders/window-recorder.ts: type Drawing, type Interval, recordWindow, type WindowRecorder
properties/recording/arrival-order:
  properties/dynamodb/recorders/arrival-order.ts: gaugeArrivalOrder
properties/recording/commit-latency:
  properties/dynamodb/recorders/commit-latency.ts: gaugeCommits
properties/recording/committed-records:
  properties/dynamodb/recorders/committed-records.ts: type Committed, followCommitted, isOfAnItem, type LookedAt, newlyCommitted
properties/recording/gauge:
  properties/dynamodb/recorders/gauge.ts: type Gauge, type ReplicaMove
properties/recording/group-figures:
  properties/dynamodb/recorders/group-figures.ts: type GroupFigures, recordGroupFigures
properties/recording/guard: properties/former
properties/recording/healing-times:
  properties/dynamodb/recorders/healing-times.ts: gaugeHealing
properties/recording/history-recorder:
  properties/recorders/history-recorder.ts: type HistoryRecorder, recordHistory
properties/recording/index-figures:
  properties/dynamodb/recorders/index-figures.ts: gaugeIndexes, type IndexGauge
properties/recording/path-recorder:
  properties/dynamodb/recorders/path-recorder.ts: type PathRecorder, type PathTraffic, recordPath
properties/recording/posture-recorder: properties/former
properties/recording/replica-lag:
  properties/dynamodb/recorders/replica-lag.ts: gaugeReplicaLag
properties/recording/replication-figures:
  properties/dynamodb/recorders/replication-figures.ts: recordReplication, type ReplicationFigures
properties/recording/serving-overlap:
  properties/dynamodb/recorders/serving-overlap.ts: gaugeServing
properties/recording/stream-figures:
  properties/dynamodb/recorders/stream-figures.ts: recordStreams, type StreamFigures
properties/recording/transaction-writes:
  properties/dynamodb/recorders/transaction-writes.ts: followTransactionWrites, type TransactionWrite
properties/recording/window-recorder: properties/former
properties/relational/acknowledged:
  properties/relational/acknowledged.ts: type Acknowledged, readAcknowledged
properties/relational/checks:
  properties/relational/checks.ts: relationalChecks
properties/relational/copies:
  properties/relational/copies.ts: copiesOf
properties/relational/figures:
  properties/relational/figures.ts: recordRelational
properties/relational/finals/relational-indexes-whole:
  properties/relational/finals/relational-indexes-whole.ts: relationalIndexesWhole
properties/relational/finals/relational-servers-converge:
  properties/relational/finals/relational-servers-converge.ts: relationalServersConverge
properties/relational/invariants/relational-commits-reach-their-level:
  properties/relational/invariants/relational-commits-reach-their-level.ts: relationalCommitsReachTheirLevel
properties/relational/invariants/relational-indexes-never-lag:
  properties/relational/invariants/relational-indexes-never-lag.ts: relationalIndexesNeverLag
properties/relational/invariants/relational-newest-primary-answers:
  properties/relational/invariants/relational-newest-primary-answers.ts: relationalNewestPrimaryAnswers
properties/relational/invariants/relational-one-primary-a-timeline:
  properties/relational/invariants/relational-one-primary-a-timeline.ts: relationalOnePrimaryATimeline
properties/relational/invariants/relational-synchronous-commits-stay:
  properties/relational/invariants/relational-synchronous-commits-stay.ts: relationalSynchronousCommitsStay
properties/relational/lock-waits:
  properties/relational/lock-waits.ts: readLockWaits
properties/relational/pictures:
  properties/relational/pictures.ts: copyAt, highlights, messageGroup, status
properties/relational/places:
  properties/relational/places.ts: lsnOf, placeOf, placeText
properties/relational/rules/enough-servers:
  properties/relational/rules/enough-servers.ts: areEnough, type ServersSeen
properties/relational/semi-sync:
  properties/relational/semi-sync.ts: readSemiSync
properties/requests-served:
  properties/metrics/requests-served.ts: requestsServed
properties/result: properties/former
properties/rules/capacity-units:
  properties/rules/capacity-units.ts: readUnits, writeUnits
properties/rules/condition:
  properties/rules/condition.ts: isMet
properties/rules/majority:
  properties/rules/majority.ts: isMajority
properties/session-measures:
  properties/metrics/session-measures.ts: sessions
properties/single-copy/checks:
  properties/single-copy/checks.ts: singleCopyChecks
properties/staleness/acknowledged:
  properties/staleness/acknowledged.ts: type Acknowledged, acknowledgedWrites, type AcknowledgedWrites, lastBefore, type Missed, missedBy, versionsShown
properties/staleness/by-value:
  properties/staleness/by-value.ts: freshnessOf
properties/staleness/curves:
  properties/staleness/curves.ts: stalenessCurves
properties/staleness/region-reads:
  properties/dynamodb/staleness/region-reads.ts: type RegionReads, watchRegionReads
properties/staleness/staleness-measures:
  properties/staleness/staleness-measures.ts: staleness
properties/staleness/tally:
  properties/staleness/tally.ts: type Tally, tallyOf
properties/stored/awdit-text:
  properties/stored/awdit-text.ts: awditLine, readAwditText
properties/stored/call-in-words:
  properties/stored/call-in-words.ts: callInWords
properties/stored/check-text:
  properties/stored/check-text.ts: type Asked, checkDbcop, type Checked, checkEtcd, checkOwn, checkText
properties/stored/checked-calls:
  properties/stored/checked-calls.ts: checkEvents, knossos, nothing, nothingDone, printed
properties/stored/chosen-model:
  properties/stored/chosen-model.ts: modelFor, type ModelName, models
properties/stored/data-events:
  properties/stored/data-events.ts: readDataEvents
properties/stored/datum:
  properties/stored/datum.ts: type Datum, type DatumMap, datumText, isList, isMap, wholeNumber
properties/stored/datum-reader:
  properties/stored/datum-reader.ts: DatumReader
properties/stored/dbcop-binary:
  properties/stored/dbcop-binary.ts: isDbcop, readDbcop
properties/stored/etcd-operations:
  properties/stored/etcd-operations.ts: type EtcdEvent, type EtcdRecord, type EtcdReport, readEtcdReport
properties/stored/format-error:
  properties/stored/format-error.ts: FormatError, quoted
properties/stored/jepsen-log:
  properties/stored/jepsen-log.ts: isOldLog, jepsenLine, readJepsenLog
properties/stored/json-objects:
  properties/stored/json-objects.ts: isLineEach, objectsApart, objectsIn
properties/stored/judged-object:
  properties/stored/judged-object.ts: judgedObject, judgedObjects, type ObjectVerdict
properties/stored/judged-transactions:
  properties/stored/judged-transactions.ts: judgedTransactions, type Level, levels, type NamedAnomaly, type Told, type TransactionVerdict
properties/stored/object-history:
  properties/stored/object-history.ts: type Contradiction, type Dialect, objectHistory, type ObjectHistory
properties/stored/objects/banks:
  properties/stored/objects/banks.ts: bankOf
properties/stored/objects/counters:
  properties/stored/objects/counters.ts: counterOf
properties/stored/objects/etcd-stores:
  properties/stored/objects/etcd-stores.ts: type EtcdFile, etcdStoreOf, missingWriters
properties/stored/objects/items:
  properties/stored/objects/items.ts: itemsOf
properties/stored/objects/multi-registers:
  properties/stored/objects/multi-registers.ts: multiRegistersOf, numberOf
properties/stored/objects/mutexes:
  properties/stored/objects/mutexes.ts: mutexesOf
properties/stored/objects/queues:
  properties/stored/objects/queues.ts: queueOf
properties/stored/objects/registers:
  properties/stored/objects/registers.ts: registersOf, registerValue, unknownTo
properties/stored/objects/sets:
  properties/stored/objects/sets.ts: setOf
properties/stored/objects/texts:
  properties/stored/objects/texts.ts: textsOf
properties/stored/own-history:
  properties/stored/own-history.ts: isOwnByLine, readOwnHistory, type StoredCase
properties/stored/paired:
  properties/stored/paired.ts: answersAlone, paired
properties/stored/plume-text:
  properties/stored/plume-text.ts: plumeLine, readPlumeText
properties/stored/recognised:
  properties/stored/recognised.ts: type Format, formats, recognised
properties/stored/stored-call:
  properties/stored/stored-call.ts: type StoredCall, type StoredEvent
properties/stored/transactions-of:
  properties/stored/transactions-of.ts: hasOperation, listHistoryOf, registerHistoryOf, withoutTimes
properties/stored/unheard-of:
  properties/stored/unheard-of.ts: withUnheardOf
properties/system-checks:
  properties/system-checks.ts: checksOf, type CommitReader, type CommittedWrite, type Consumed, type DrawnRecorder, driverOf, type Epoch, type GroupMember, type Headline, type Highlight, type Meter, type MeteredRun, type Recorder, type RoleStatus, type RunSeen, type SmallGroup, type SystemChecks, type SystemUnderTest, underTest
properties/token-levels:
  properties/result.ts: type BucketLevels, type TokenTimeline
properties/transaction-measures:
  properties/dynamodb/transaction-measures.ts: transactionFigures
properties/transactions/anomalies:
  properties/transactions/anomalies.ts: Anomalies, reportOn
properties/transactions/append-index:
  properties/transactions/list-append/append-index.ts: indexOf, type ListIndex, type ListKey, type ListReads
properties/transactions/brute-force:
  properties/transactions/brute-force.ts: modelsOf, type SmallHistory
properties/transactions/causal-clocks:
  properties/transactions/causal-clocks.ts: addCausalWriters, hasRoomForClocks
properties/transactions/causal-past:
  properties/transactions/causal-past.ts: causalViolationOf
properties/transactions/closure:
  properties/transactions/graph/closure.ts: Closure
properties/transactions/commit-order:
  properties/transactions/commit-order.ts: addCommitCycles, type CommitLevel
properties/transactions/components:
  properties/transactions/graph/components.ts: type Components, componentsOf, cyclicComponents
properties/transactions/cycle-names:
  properties/transactions/graph/cycle-names.ts: nameOf
properties/transactions/cycle-search:
  properties/transactions/graph/cycle-search.ts: shortestCycle, type Walk
properties/transactions/cycles:
  properties/transactions/graph/cycles.ts: addCycles, type CycleSearch as CycleHunt, type CycleSearch
properties/transactions/dependency-graph:
  properties/transactions/graph/dependency-graph.ts: cutOut, data, Dependencies, type Digraph, process, realtime, rw, through, withoutNeighbouringRw, wr, ww
properties/transactions/event-plan:
  properties/transactions/event-plan.ts: beginning, type EventPlan, type PlannedEvent, serialPlan, snapshotPlan
properties/transactions/event-state:
  properties/transactions/event-state.ts: EventState
properties/transactions/followers:
  properties/transactions/followers.ts: Followers
properties/transactions/footprints:
  properties/transactions/footprints.ts: type Footprints, footprintsOf, type Place
properties/transactions/fractured-reads:
  properties/transactions/fractured-reads.ts: fracturedReadsOf, missedOf
properties/transactions/judge:
  properties/transactions/judge.ts: judge, type TransactionOptions
properties/transactions/known-versions:
  properties/transactions/known-versions.ts: checkKnownVersions
properties/transactions/likely-order:
  properties/transactions/likely-order.ts: likelyOrder
properties/transactions/list-anomalies:
  properties/transactions/list-append/list-anomalies.ts: addListAnomalies
properties/transactions/list-append:
  properties/transactions/list-append/list-append.ts: checkListAppend
properties/transactions/list-reads:
  properties/transactions/list-append/list-reads.ts: judgeIntermediate, judgeInternal, judgeOwnFuture
properties/transactions/lost-update:
  properties/transactions/lost-update.ts: judgeLostUpdate
properties/transactions/missed:
  properties/transactions/missed.ts: type Missed
properties/transactions/observed:
  properties/transactions/observed.ts: type KeyVersions, notAmong, type Observed, type ReadColumns, unknownWriter, type VersionRead
properties/transactions/order-edges:
  properties/transactions/order-edges.ts: addProcessOrder, addRealtimeOrder, overlaps
properties/transactions/order-search:
  properties/transactions/order-search.ts: OrderSearch
properties/transactions/register-index:
  properties/transactions/register-index.ts: type RegisterIndex, registerIndexOf, type RegisterWrites, type Sessions, writesTo
properties/transactions/register-inference:
  properties/transactions/register-inference.ts: addLostUpdates, inferredDependencies, versionsSeen
properties/transactions/register-reads:
  properties/transactions/register-reads.ts: type RegisterOptions, type RegisterReads, registerReadsOf
properties/transactions/registers:
  properties/transactions/registers.ts: checkRegisters, type RegisterCheckOptions
properties/transactions/saturation:
  properties/transactions/saturation.ts: saturate, type Saturated
properties/transactions/seen-writers:
  properties/transactions/seen-writers.ts: addSeenWriters, membersOf, type Precede
properties/transactions/serial-order:
  properties/transactions/serial-order.ts: findOrder, type OrderAnswer
properties/transactions/snapshot-order:
  properties/transactions/snapshot-order.ts: snapshotVerdict
properties/transactions/transaction-history:
  properties/transactions/transaction-history.ts: type Anomaly, type AnomalyName, type CycleStep, type DependencyKind, type Key, type ListHistory, type ListOperation, type RegisterHistory, type RegisterOperation, type Transaction, type TransactionHistory, type TransactionModel, transactionModels, type TransactionReport, type Written
properties/transactions/value-index:
  properties/transactions/value-index.ts: severalWrites, type ValueIndex, valueIndexOf
properties/transactions/version-edges:
  properties/transactions/version-edges.ts: addVersionOrder
properties/transactions/version-index:
  properties/transactions/version-index.ts: severalWriters, type VersionColumns, type VersionIndex, versionIndexOf, type VersionKey
properties/transactions/version-reads:
  properties/transactions/version-reads.ts: judgeVersionRead, judgeWriters
properties/transactions/visibility:
  properties/transactions/visibility.ts: addInvisible
properties/transactions/words:
  properties/transactions/words.ts: becauseOf, listed, nameIn, stepOf, stepsOf, type Subjects, told
properties/turning-points:
  properties/turning-points.ts: turningPoints
properties/usage:
  properties/bills.ts: type BoughtCapacity, type Purpose, type Usage, type UsedUnits
scenarios/a-batch-that-is-done-in-part:
  scenarios/catalog/throttling/batch-write-unprocessed-items.ts: default
scenarios/a-burst-on-saved-capacity:
  scenarios/catalog/throttling/burst-capacity.ts: default
scenarios/a-cart-item-that-comes-back:
  scenarios/catalog/consistency/dynamo-shopping-cart.ts: default
scenarios/a-commit-that-waits-for-a-standby:
  scenarios/catalog/failover/synchronous-commit-stall.ts: default
scenarios/a-cut-at-each-level:
  scenarios/catalog/consistency/cassandra-network-partition.ts: default
scenarios/a-delete-that-misses-its-rows:
  scenarios/catalog/transactions/delete-during-update.ts: default
scenarios/a-deleted-key-that-comes-back:
  scenarios/catalog/consistency/dynamo-resurrected-key.ts: default
scenarios/a-new-primary-for-mongodb:
  scenarios/catalog/failover/mongodb-failover.ts: default
scenarios/a-node-away-for-too-long:
  scenarios/catalog/operations/cassandra-long-node-outage.ts: default
scenarios/a-primary-that-slows-its-writes:
  scenarios/catalog/throttling/mongodb-flow-control.ts: default
scenarios/a-queue-in-cassandra:
  scenarios/catalog/operations/cassandra-tombstones.ts: default
scenarios/a-recorded-day:
  scenarios/catalog/general/request-log-replay.ts: default
scenarios/a-report-on-a-standby:
  scenarios/catalog/consistency/standby-query-conflicts.ts: default
scenarios/a-second-transaction-fails-at-once:
  scenarios/catalog/transactions/mongodb-write-conflicts.ts: default
scenarios/a-snapshot-that-is-taken-back:
  scenarios/catalog/transactions/mongodb-snapshot-rollback.ts: default
scenarios/a-standby-too-far-behind:
  scenarios/catalog/failover/lagging-standby-failover.ts: default
scenarios/a-time-out-undoes-nothing:
  scenarios/catalog/consistency/mongodb-write-timeout.ts: default
scenarios/a-vector-clock-cut-short:
  scenarios/catalog/consistency/vector-clock-truncation.ts: default
scenarios/admission-keeps-latency:
  scenarios/catalog/throttling/admission-keeps-latency.ts: default
scenarios/all-at-once:
  scenarios/catalog/general/all-at-once.ts: default
scenarios/an-arbiter-in-place-of-a-copy:
  scenarios/catalog/failover/mongodb-arbiter.ts: default
scenarios/an-index-at-each-level:
  scenarios/catalog/indexes/cassandra-index-consistency.ts: default
scenarios/any-machine-may-die:
  scenarios/catalog/failover/storage-node-failures.ts: default
scenarios/any-weather:
  scenarios/catalog/general/random-faults.ts: default
scenarios/any-weather-in-a-region:
  scenarios/catalog/general/random-faults-in-a-region.ts: default
scenarios/auto-increment-ids:
  scenarios/catalog/keys/auto-increment-ids.ts: default
scenarios/billing:
  scenarios/catalog/cost/billing.ts: default
scenarios/bug-search/bug-report:
  scenarios/engine/bug-search/bug-report.ts: type BugReport, type Effort, type GeneralEffort, reportOn, type SearchOptions, type ShrunkRun
scenarios/bug-search/every-order:
  scenarios/engine/bug-search/every-order.ts: inEveryOrder, type ModelChecked
scenarios/bug-search/guided-search:
  scenarios/engine/bug-search/guided-search.ts: guidedByCoverage
scenarios/bug-search/injected-bug:
  scenarios/engine/bug-search/injected-bug.ts: type BugCatalogue, type InjectedBug, reproductionOf, withBug
scenarios/bug-search/released-report:
  scenarios/engine/bug-search/released-report.ts: releasedReport
scenarios/bug-search/run-reproduction:
  scenarios/engine/bug-search/run-reproduction.ts: type BugRun, runReproduction
scenarios/bug-search/search:
  scenarios/engine/bug-search/search.ts: type Search, searches, type Searches, seedBySeed, type SeedRunner
scenarios/choosing-a-consistency-level:
  scenarios/catalog/consistency/choosing-a-consistency-level.ts: default
scenarios/claims:
  scenarios/catalog/claims.ts: claimGroups, claims
scenarios/clock-drift-against-a-lease:
  scenarios/catalog/consistency/clock-drift-against-a-lease.ts: default
scenarios/commits-lost-at-a-standby:
  scenarios/catalog/failover/commits-lost-at-a-standby.ts: default
scenarios/comparison/at-level:
  scenarios/comparison/at-level.ts: atLevel, type Level, levelNamed, levelsOf
scenarios/comparison/availability:
  scenarios/comparison/availability.ts: availability, type Watched
scenarios/comparison/comparable:
  scenarios/comparison/comparable.ts: whyNotCompared
scenarios/comparison/compare:
  scenarios/comparison/compare.ts: compare, type CompareOptions, type Contender
scenarios/comparison/consistency:
  scenarios/comparison/consistency.ts: divergentKeys, isAnsweredRead, judgeLinearizable, staleReads
scenarios/comparison/course:
  scenarios/comparison/course.ts: courseOf
scenarios/comparison/cuts:
  scenarios/comparison/cuts.ts: type Cut, cutsOf, sideOf
scenarios/comparison/over-seeds:
  scenarios/comparison/over-seeds.ts: intervalOf, overSeeds, type SeedCollector
scenarios/comparison/requests:
  scenarios/comparison/requests.ts: type Asked, isServed, isUnsupported, requestsIn
scenarios/comparison/same-faults:
  scenarios/comparison/same-faults.ts: sameFaults, type SameFaults
scenarios/comparison/shared-world:
  scenarios/comparison/shared-world.ts: ownCase, sharedWorld, type SharedWorld
scenarios/comparison/systems:
  scenarios/systems/databases.ts: type AskedIndex, type ListedSystem, listedSystems
scenarios/comparison/trade-offs:
  scenarios/comparison/trade-offs.ts: tradeOffs
scenarios/comparison/watch:
  scenarios/comparison/watch.ts: type Seen, type Watch, watched, watchRun
scenarios/comparison/what-came-out:
  scenarios/comparison/what-came-out.ts: whatCameOut
scenarios/comparison/without-writes:
  scenarios/comparison/without-writes.ts: hasWritten, isChange, onlyChanges, withoutWrites
scenarios/conditional-writes:
  scenarios/catalog/transactions/conditional-writes.ts: default
scenarios/counts-that-are-too-high:
  scenarios/catalog/indexes/mongodb-orphaned-documents.ts: default
scenarios/described/dynamodb-table:
  scenarios/inputs/tables/dynamodb-table.ts: askersOf, attributesOf, changesOf, placesOf, readersOf, tableSpecOf
scenarios/described/table:
  scenarios/engine/described-table.ts: type DescribedCapacity, type DescribedIndex, type DescribedReader, type DescribedScaling, type DescribedTable, type DescribedUpdate, type StreamView
scenarios/dns-outage-of-2025:
  scenarios/catalog/operations/dns-outage-of-2025.ts: default
scenarios/election-keeps-committed-writes:
  scenarios/catalog/failover/election-keeps-committed-writes.ts: default
scenarios/eventual-reads:
  scenarios/catalog/consistency/eventual-reads.ts: default
scenarios/expiring-items:
  scenarios/catalog/streams/expiring-items.ts: default
scenarios/exploring/explore:
  scenarios/engine/model-checker/explore.ts: type BrokenPromise, type Exploration, type ExploreOptions
  api/compat/exploring.ts: explore
scenarios/exploring/group-of:
  api/compat/exploring.ts: groupOf
scenarios/exploring/step-in-words:
  scenarios/engine/model-checker/step-in-words.ts: stepInWords
scenarios/four-write-concerns-and-one-split:
  scenarios/catalog/operations/mongodb-write-concerns.ts: default
scenarios/github-cut-of-2018:
  scenarios/catalog/operations/github-outage-of-2018.ts: default
scenarios/global-table:
  scenarios/catalog/global-tables/global-table.ts: default
scenarios/global-table-sessions:
  scenarios/catalog/global-tables/global-table-sessions.ts: default
scenarios/global-table-strong:
  scenarios/catalog/global-tables/global-table-strong.ts: default
scenarios/gray-failure-of-a-leader:
  scenarios/catalog/failover/gray-failure-of-a-leader.ts: default
scenarios/guided-search/guide:
  scenarios/engine/guided-search/guide.ts: type Guide, guideOf, underFaults
scenarios/guiding/guide:
  scenarios/engine/guided-search/guide.ts: type Guide, guideOf, underFaults
scenarios/half-a-transfer-is-committed:
  scenarios/catalog/transactions/mysql-lock-wait-timeout.ts: default
scenarios/healing-time-by-size:
  scenarios/catalog/operations/healing-time-by-size.ts: default
scenarios/healthy-day:
  scenarios/catalog/cost/healthy-day.ts: default
scenarios/hot-index-partition:
  scenarios/catalog/indexes/hot-index-partition.ts: default
scenarios/hot-partition:
  scenarios/catalog/throttling/hot-partition.ts: default
scenarios/hunting/delegation-grounds:
  scenarios/systems/dynamodb/bugs/delegated-leases.ts: delegationReproductions as delegationGrounds
scenarios/hunting/exhaust:
  api/compat/hunting.ts: exhaust
  scenarios/engine/bug-search/every-order.ts: type ModelChecked as Exhaustion
scenarios/hunting/exhibit:
  scenarios/engine/bug-search/bug-report.ts: type Effort, type GeneralEffort as EffortInWeather, type ShrunkRun as Least
  api/compat/hunting.ts: exhibit, type Exhibit, type ExhibitOptions
scenarios/hunting/fleet-grounds:
  api/compat/hunting.ts: fleetGroundOf, huntedInAFleet
scenarios/hunting/gallery:
  api/compat/hunting.ts: canary, gallery, type Mistake
scenarios/hunting/global-grounds:
  scenarios/systems/dynamodb/bugs/global-tables.ts: worldReproductions as worldGrounds
scenarios/hunting/ground:
  scenarios/systems/dynamodb/bugs/reproduction.ts: type Reproduction as Ground
scenarios/hunting/grounds:
  api/compat/hunting.ts: groundOf
scenarios/hunting/guided-hunter:
  scenarios/engine/bug-search/guided-search.ts: guidedByCoverage as guidedHunter
scenarios/hunting/healing-grounds:
  scenarios/systems/dynamodb/bugs/healing.ts: healingReproductions as healingGrounds
scenarios/hunting/hunt:
  api/compat/hunting.ts: type Catch, hunt, huntOn
  scenarios/engine/bug-search/run-reproduction.ts: type BugRun as Hunted
scenarios/hunting/incident-grounds:
  api/compat/hunting.ts: dnsGroundOf, metadataGroundOf
scenarios/hunting/index-grounds:
  scenarios/systems/dynamodb/bugs/indexes.ts: indexReproductions as indexGrounds
scenarios/hunting/path-grounds:
  scenarios/systems/dynamodb/bugs/request-path.ts: pathReproductions as pathGrounds
scenarios/hunting/search:
  scenarios/engine/bug-search/search.ts: type SeedRunner as Hunter, type Search, searches, type Searches, seedBySeed as steadyHunter
scenarios/hunting/split-grounds:
  scenarios/systems/dynamodb/bugs/splits.ts: splitReproductions as splitGrounds
scenarios/hunting/stream-grounds:
  scenarios/systems/dynamodb/bugs/streams.ts: streamReproductions as streamGrounds
scenarios/hunting/transaction-grounds:
  scenarios/systems/dynamodb/bugs/transactions.ts: transactionReproductions as transactionGrounds
scenarios/index-back-pressure:
  scenarios/catalog/indexes/index-back-pressure.ts: default
scenarios/index-created-in-use:
  scenarios/catalog/indexes/index-created-in-use.ts: default
scenarios/index-does-not-slow-writes:
  scenarios/catalog/indexes/index-does-not-slow-writes.ts: default
scenarios/index-lag:
  scenarios/catalog/indexes/index-lag.ts: default
scenarios/index-over-all-shards:
  scenarios/catalog/indexes/index-over-all-shards.ts: default
scenarios/index-over-the-whole-ring:
  scenarios/catalog/indexes/index-over-the-whole-ring.ts: default
scenarios/index-that-points-at-its-row:
  scenarios/catalog/indexes/relational-secondary-index.ts: default
scenarios/index-under-weather:
  scenarios/catalog/indexes/index-under-random-faults.ts: default
scenarios/index-units:
  scenarios/catalog/indexes/index-units.ts: default
scenarios/inserts-that-deadlock:
  scenarios/catalog/transactions/inserts-that-deadlock.ts: default
scenarios/keys-and-values-alone:
  scenarios/catalog/keys/dynamo-key-value-api.ts: default
scenarios/last-write-wins-in-riak:
  scenarios/catalog/consistency/last-write-wins-in-riak.ts: default
scenarios/latency-flat-in-size-and-rate:
  scenarios/catalog/cost/latency-flat-in-size-and-rate.ts: default
scenarios/latency-or-consistency:
  scenarios/catalog/consistency/latency-or-consistency.ts: default
scenarios/leader-crash:
  scenarios/catalog/failover/leader-crash.ts: default
scenarios/leader-zone-outage:
  scenarios/catalog/partitions/leader-zone-outage.ts: default
scenarios/lightweight-transactions:
  scenarios/catalog/transactions/lightweight-transactions.ts: default
scenarios/local-index-reads:
  scenarios/catalog/indexes/local-index-reads.ts: default
scenarios/losing-a-zone:
  scenarios/catalog/partitions/losing-a-zone.ts: default
scenarios/metadata-load-is-constant:
  scenarios/catalog/operations/metadata-load-is-constant.ts: default
scenarios/metadata-storm-of-2015:
  scenarios/catalog/operations/metadata-storm-of-2015.ts: default
scenarios/minority-cut:
  scenarios/catalog/partitions/network-partition.ts: default
scenarios/model-checker/explore:
  scenarios/engine/model-checker/explore.ts: type BrokenPromise, type Exploration, explore, type ExploreOptions
scenarios/model-checker/small-group:
  scenarios/engine/model-checker/small-group.ts: type LaidOutGroup, smallGroupOf
scenarios/model-checker/step-in-words:
  scenarios/engine/model-checker/step-in-words.ts: stepInWords
scenarios/money-moves-once:
  scenarios/catalog/transactions/money-moves-once.ts: default
scenarios/my-table:
  scenarios/catalog/general/my-table.ts: default
scenarios/noisy-neighbours:
  scenarios/catalog/throttling/noisy-neighbours.ts: default
scenarios/on-demand-doubling:
  scenarios/catalog/throttling/on-demand-doubling.ts: default
scenarios/one-leader-at-a-time:
  scenarios/catalog/failover/one-leader-at-a-time.ts: default
scenarios/one-leader-orders-all-writes:
  scenarios/catalog/consistency/one-leader-orders-all-writes.ts: default
scenarios/one-query-for-a-customers-orders:
  scenarios/catalog/keys/one-query-for-a-customers-orders.ts: default
scenarios/out-of-transaction-numbers:
  scenarios/catalog/operations/transaction-id-wraparound.ts: default
scenarios/outage-by-lease-length:
  scenarios/catalog/failover/outage-by-lease-length.ts: default
scenarios/own-writes-on-a-secondary:
  scenarios/catalog/consistency/own-writes-on-a-secondary.ts: default
scenarios/path-of-a-request:
  scenarios/catalog/cost/path-of-a-request.ts: default
scenarios/poison-record:
  scenarios/catalog/streams/poison-record.ts: default
scenarios/queries-in-key-order:
  scenarios/catalog/keys/queries-in-key-order.ts: default
scenarios/raising-a-tables-throughput:
  scenarios/catalog/throttling/raising-a-tables-throughput.ts: default
scenarios/ranges-that-move-in-use:
  scenarios/catalog/operations/mongodb-range-migration.ts: default
scenarios/reads-back-in-time:
  scenarios/catalog/consistency/session-guarantees.ts: default
scenarios/released/exploring:
  scenarios/engine/model-checker/explore.ts: type BrokenPromise, type Exploration, type ExploreOptions
  api/compat/exploring.ts: explore, groupOf
  scenarios/engine/model-checker/step-in-words.ts: stepInWords
scenarios/released/hunting:
  scenarios/engine/bug-search/bug-report.ts: type BugReport, type Effort, type GeneralEffort as EffortInWeather, type ShrunkRun as Least
  api/compat/hunting.ts: canary, type Catch, dnsGroundOf, exhaust, exhibit, type Exhibit, type ExhibitOptions, fleetGroundOf, gallery, groundOf, hunt, huntedInAFleet, huntOn, metadataGroundOf, type Mistake
  scenarios/systems/dynamodb/bugs/delegated-leases.ts: delegationReproductions as delegationGrounds
  scenarios/engine/bug-search/every-order.ts: type ModelChecked as Exhaustion
  scenarios/systems/dynamodb/bugs/reproduction.ts: type Reproduction as Ground
  scenarios/engine/bug-search/guided-search.ts: guidedByCoverage as guidedHunter
  scenarios/systems/dynamodb/bugs/healing.ts: healingReproductions as healingGrounds
  scenarios/engine/bug-search/run-reproduction.ts: type BugRun as Hunted
  scenarios/engine/bug-search/search.ts: type SeedRunner as Hunter, type Search, type Searches, searches, seedBySeed as steadyHunter
  scenarios/systems/dynamodb/bugs/indexes.ts: indexReproductions as indexGrounds
  scenarios/systems/dynamodb/bugs/request-path.ts: pathReproductions as pathGrounds
  scenarios/systems/dynamodb/bugs/splits.ts: splitReproductions as splitGrounds
  scenarios/systems/dynamodb/bugs/streams.ts: streamReproductions as streamGrounds
  scenarios/systems/dynamodb/bugs/transactions.ts: transactionReproductions as transactionGrounds
  scenarios/systems/dynamodb/bugs/global-tables.ts: worldReproductions as worldGrounds
scenarios/released/running:
  scenarios/engine/runner/assemble.ts: assemble, type Assembled, type Changes, forgetBeginning
  scenarios/engine/runner/final-read-keys.ts: finalReadKeys as auditKeys
  scenarios/engine/overrides/under-random-faults.ts: byPriorities, underRandomFaults as inAnyWeather, isSound
  scenarios/engine/runner/client-places.ts: clientGroupsOf, clientPlacements, machinesOf
  scenarios/engine/runner/client-settings.ts: clientSettingsOf
  api/compat/running.ts: partiesOf, type Party, windowsOf
  scenarios/engine/runner/random-faults.ts: randomFaultsOf as weatherOf
scenarios/released/shrinking:
  scenarios/engine/shrinking/script.ts: clientName, peersOf, type Script, type ScriptClient, type ScriptOperation, type ScriptTenant, type ScriptClient as Seat, clientName as seatName
scenarios/released/steps:
  scenarios/engine/step-scripts/hand-kernel.ts: type Actor, addActor, createStage, type Flying, happen, type Occasion, say, type Stage, start
  scenarios/engine/step-scripts/words.ts: actorNamed, countAtEnd, isCount, lengthOf, runningActor, timeText
  scenarios/systems/dynamodb/step-scripts/requests.ts: again, drain, get, put, remove, update
  scenarios/engine/step-scripts/script.ts: type Block, commandsOf, formatScript, parseScript, type Remark, type Script
  api/compat/steps.ts: commands, runCommand, runScript
  scenarios/engine/step-scripts/traffic.ts: copy, deliver, drop, loseAllTo, release
  scenarios/engine/step-scripts/machines.ts: crash, disk, fetch, restart, wipe
  scenarios/systems/dynamodb/step-scripts/group.ts: group
  scenarios/engine/step-scripts/settle.ts: settle
  scenarios/systems/dynamodb/step-scripts/show-state.ts: showLeases, showState
  scenarios/engine/step-scripts/clock.ts: tick, timer
scenarios/repeatable-reads-and-lost-updates:
  scenarios/catalog/transactions/repeatable-reads-and-lost-updates.ts: default
scenarios/replica-lag:
  scenarios/catalog/consistency/replica-lag.ts: default
scenarios/rollback-after-fail-over:
  scenarios/catalog/failover/mongodb-rollback.ts: default
scenarios/rolling-deployment:
  scenarios/catalog/operations/rolling-deployment.ts: default
scenarios/run:
  scenarios/engine/run.ts: type Progress, type RunOptions, type RunOutput, runScenario
  scenarios/engine/runner/trace-printer.ts: traceScenario
scenarios/runner/answer:
  scenarios/engine/runner/answer.ts: type Answer, answerOf, type Figures
scenarios/runner/assemble:
  scenarios/engine/runner/assemble.ts: assemble, type Assembled, type Changes, forgetBeginning
scenarios/runner/bands:
  scenarios/engine/runner/bands.ts: bandsOf
scenarios/runner/client-places:
  scenarios/engine/runner/client-places.ts: type ClientGroup, clientGroupsOf, clientPlacements, machinesOf
scenarios/runner/client-settings:
  scenarios/engine/runner/client-settings.ts: clientSettingsOf, shownClientSettings
scenarios/runner/come-to-rest:
  scenarios/engine/runner/run-case.ts: comeToRest
scenarios/runner/config-hash:
  scenarios/engine/runner/config-hash.ts: configHash
scenarios/runner/cut-short:
  scenarios/engine/overrides/cut-short.ts: cutShort, faultsUntil, isOfAnyLength, isTimeless
scenarios/runner/film/everyday:
  scenarios/engine/runner/film/everyday.ts: everyday, missedBy
scenarios/runner/film/fail-over:
  scenarios/engine/runner/film/fail-over.ts: failOver
scenarios/runner/film/fault-step:
  scenarios/engine/runner/film/fault-step.ts: faultStepOf
scenarios/runner/film/film:
  scenarios/engine/runner/film/film.ts: type FilmPlan, planFilm
scenarios/runner/film/happenings:
  scenarios/engine/runner/film/happenings.ts: consequences, happenings, type Happenings, pathTo
scenarios/runner/film/request-step:
  scenarios/engine/runner/film/request-step.ts: nameOf, requestStep, stepOf
scenarios/runner/film/storyline:
  scenarios/engine/runner/film/storyline.ts: type FaultSeen, isOf, itemOf, type PlannedStep, type SeenRun, type Storyline
scenarios/runner/film/succession:
  scenarios/engine/runner/film/succession.ts: standingSteps, type Succession, successionIn
scenarios/runner/film/violation:
  scenarios/engine/runner/film/violation.ts: violation
scenarios/runner/film/way-of-a-request:
  scenarios/engine/runner/film/way-of-a-request.ts: isMessage, lostWayOf, type Way, wayOf
scenarios/runner/film/with-consumers:
  scenarios/engine/runner/film/with-consumers.ts: withConsumers
scenarios/runner/final-read-keys:
  scenarios/engine/runner/final-read-keys.ts: finalReadKeys
scenarios/runner/invariants-for:
  scenarios/engine/runner/invariants-for.ts: invariantsFor
scenarios/runner/judge:
  scenarios/engine/runner/judge.ts: type Evidence, type Finals, judge, type Judged, judgeFinals, met, worst
scenarios/runner/main-cases:
  scenarios/engine/overrides/main-cases.ts: mainCases
scenarios/runner/note-stored:
  scenarios/engine/runner/note-stored.ts: noteStored
scenarios/runner/numbers-of:
  scenarios/engine/runner/numbers-of.ts: numbersOf, ownNumbers
scenarios/runner/phases:
  scenarios/engine/runner/phases.ts: type Phases
scenarios/runner/prepare:
  scenarios/engine/runner/prepare.ts: type Preparation, prepare, type Prepared
scenarios/runner/random-faults:
  scenarios/engine/runner/random-faults.ts: randomFaultsOf
scenarios/runner/run-case:
  scenarios/engine/runner/run-case.ts: type CaseOptions, type CaseRun, runCase
scenarios/runner/sentence:
  scenarios/engine/runner/sentence.ts: sentenceOf
scenarios/runner/system-roles:
  scenarios/engine/runner/system-roles.ts: systemRoles
scenarios/runner/told-attributes:
  scenarios/engine/runner/told-attributes.ts: refuseIdleConditions, type ToldAttributes, toldOfAttributes
scenarios/runner/trace-printer:
  scenarios/engine/runner/trace-printer.ts: effectText, type TraceOptions, traceScenario, words
scenarios/runner/under-another-load:
  scenarios/engine/overrides/under-another-load.ts: underAnotherLoad
scenarios/runner/under-other-faults:
  scenarios/engine/overrides/under-other-faults.ts: underOtherFaults
scenarios/runner/under-random-faults:
  scenarios/engine/overrides/under-random-faults.ts: byPriorities, isSound, underRandomFaults
scenarios/runner/under-told-load:
  scenarios/engine/overrides/workload-overrides.ts: type RatePart, type ToldLoad, type ToldRequests, underToldLoad
scenarios/runner/unknown-consistency:
  scenarios/engine/runner/unknown-consistency.ts: refuseUnknownConsistency
scenarios/runner/unknown-promises:
  scenarios/engine/runner/assemble.ts: refuseUnknownPromises
scenarios/runner/version:
  scenarios/engine/runner/version.ts: tool, version
scenarios/runner/watch-again:
  scenarios/engine/runner/watch-again.ts: watchAgain, type Watching
scenarios/runner/windows:
  scenarios/engine/runner/windows.ts: type CloseUp, closeUps
scenarios/runner/world-of:
  scenarios/engine/runner/world-of.ts: worldOf
scenarios/running/assemble: scenarios/released/running
scenarios/running/audit-keys: scenarios/released/running
scenarios/running/bands:
  scenarios/engine/runner/bands.ts: bandsOf
scenarios/running/client-seats: scenarios/released/running
scenarios/running/cut-short:
  scenarios/engine/overrides/cut-short.ts: cutShort, faultsUntil, isOfAnyLength, isTimeless
scenarios/running/in-any-weather: scenarios/released/running
scenarios/running/invariants-for:
  scenarios/engine/runner/invariants-for.ts: invariantsFor
scenarios/running/judge:
  scenarios/engine/runner/judge.ts: type Evidence, type Finals, judge, type Judged, judgeFinals, met, worst
scenarios/running/main-cases:
  scenarios/engine/overrides/main-cases.ts: mainCases
scenarios/running/phases:
  scenarios/engine/runner/phases.ts: type Phases
scenarios/running/prepare:
  scenarios/engine/runner/prepare.ts: type Preparation, prepare, type Prepared
scenarios/running/run-case:
  scenarios/engine/runner/run-case.ts: type CaseOptions, type CaseRun, runCase
scenarios/running/sentence:
  scenarios/engine/runner/sentence.ts: sentenceOf
scenarios/running/system-roles:
  scenarios/engine/runner/system-roles.ts: systemRoles
scenarios/running/trace-printer:
  scenarios/engine/runner/trace-printer.ts: effectText, type TraceOptions, traceScenario, words
scenarios/running/under-another-load:
  scenarios/engine/overrides/under-another-load.ts: underAnotherLoad
scenarios/running/version:
  scenarios/engine/runner/version.ts: tool, version
scenarios/running/weather: scenarios/released/running
scenarios/running/windows: scenarios/released/running
scenarios/running/world-of:
  scenarios/engine/runner/world-of.ts: worldOf
scenarios/scenario:
  scenarios/engine/scenario.ts: breaks, type Case, defaultSettle, type Expectation, holds, reached, type Scenario, scenario, type Tenant, type Topology
scenarios/serial-reads-through-failures:
  scenarios/catalog/transactions/serial-reads-through-failures.ts: default
scenarios/shards-under-random-faults:
  scenarios/catalog/general/shards-under-random-faults.ts: default
scenarios/shrinking/ddmin:
  scenarios/engine/shrinking/ddmin.ts: ddmin
scenarios/shrinking/least-run:
  scenarios/engine/shrinking/least-run.ts: leastRun, type Search
scenarios/shrinking/operation-text:
  scenarios/engine/shrinking/operation-text.ts: callText, operationText
scenarios/shrinking/script:
  scenarios/engine/shrinking/script.ts: clientName, peersOf, type Script, type ScriptClient, type ScriptOperation, type ScriptTenant, type ScriptClient as Seat, clientName as seatName
scenarios/shrinking/scripted-scenario:
  scenarios/engine/shrinking/scripted-scenario.ts: scriptedScenario
scenarios/shrinking/shrink:
  scenarios/engine/shrinking/shrink.ts: shrink, type Shrunk, type Size, sizeOf
scenarios/shrinking/shrink-faults:
  scenarios/engine/shrinking/shrink-faults.ts: shrinkFaults
scenarios/shrinking/shrink-operations:
  scenarios/engine/shrinking/shrink-operations.ts: shrinkOperations
scenarios/shrinking/shrink-places:
  scenarios/engine/shrinking/shrink-places.ts: shrinkPlaces
scenarios/shrinking/shrink-time:
  scenarios/engine/shrinking/shrink-time.ts: shrinkTime
scenarios/shrinking/trial:
  scenarios/engine/shrinking/trial.ts: type Breach, isBreach, scriptOptions, type Target, type Trials, trialsOf
scenarios/shrinking/write-down:
  scenarios/engine/shrinking/write-down.ts: writeDown
scenarios/siblings-without-a-failure:
  scenarios/catalog/consistency/siblings-without-a-failure.ts: default
scenarios/six-empty-servers-of-2019:
  scenarios/catalog/operations/six-empty-servers-of-2019.ts: default
scenarios/skew-uses-the-whole-table:
  scenarios/catalog/throttling/skew-uses-the-whole-table.ts: default
scenarios/sloppy-quorum-is-no-quorum:
  scenarios/catalog/consistency/sloppy-quorum-is-no-quorum.ts: default
scenarios/split-for-size:
  scenarios/catalog/operations/split-for-size.ts: default
scenarios/step-scripts/clock:
  scenarios/engine/step-scripts/clock.ts: tick, timer
scenarios/step-scripts/commands:
  scenarios/engine/step-scripts/commands.ts: type Command, type Commands, runCommand, sharedCommands
scenarios/step-scripts/hand-kernel:
  scenarios/engine/step-scripts/hand-kernel.ts: type Actor, addActor, createStage, type Flying, happen, type Occasion, say, type Stage, start
scenarios/step-scripts/machines:
  scenarios/engine/step-scripts/machines.ts: crash, disk, fetch, restart, wipe
scenarios/step-scripts/run-script:
  scenarios/engine/step-scripts/run-script.ts: runScript, type ScriptedRole
scenarios/step-scripts/script:
  scenarios/engine/step-scripts/script.ts: type Block, commandsOf, formatScript, parseScript, type Remark, type Script
scenarios/step-scripts/settle:
  scenarios/engine/step-scripts/settle.ts: settle
scenarios/step-scripts/traffic:
  scenarios/engine/step-scripts/traffic.ts: copy, deliver, drop, loseAllTo, release
scenarios/step-scripts/words:
  scenarios/engine/step-scripts/words.ts: actorNamed, countAtEnd, isCount, lengthOf, runningActor, timeText
scenarios/steps/clock:
  scenarios/engine/step-scripts/clock.ts: tick, timer
scenarios/steps/commands:
  api/compat/steps.ts: commands, runCommand
scenarios/steps/group:
  scenarios/systems/dynamodb/step-scripts/group.ts: group
  scenarios/engine/step-scripts/settle.ts: settle
scenarios/steps/hand-kernel:
  scenarios/engine/step-scripts/hand-kernel.ts: type Actor, addActor, createStage, type Flying, happen, type Occasion, say, type Stage, start
scenarios/steps/machines:
  scenarios/engine/step-scripts/machines.ts: crash, disk, fetch, restart, wipe
scenarios/steps/requests:
  scenarios/systems/dynamodb/step-scripts/requests.ts: again, drain, get, put, remove, update
scenarios/steps/run-script:
  api/compat/steps.ts: runScript
scenarios/steps/script:
  scenarios/engine/step-scripts/script.ts: type Block, commandsOf, formatScript, parseScript, type Remark, type Script
scenarios/steps/show-state:
  scenarios/systems/dynamodb/step-scripts/show-state.ts: showLeases, showState
scenarios/steps/traffic:
  scenarios/engine/step-scripts/traffic.ts: copy, deliver, drop, loseAllTo, release
scenarios/steps/words:
  scenarios/engine/step-scripts/words.ts: actorNamed, countAtEnd, isCount, lengthOf, runningActor, timeText
scenarios/stream-aggregate:
  scenarios/catalog/streams/stream-aggregate.ts: default
scenarios/stream-readers:
  scenarios/catalog/streams/stream-readers.ts: default
scenarios/stream-through-failover-and-split:
  scenarios/catalog/streams/stream-through-failover-and-split.ts: default
scenarios/strong-reads-through-failover:
  scenarios/catalog/consistency/strong-reads-through-failover.ts: default
scenarios/systems/cassandra:
  scenarios/systems/cassandra.ts: cassandra, cassandraAt, cassandraVariants, judgedAsLinearizable
scenarios/systems/cassandra/bugs:
  scenarios/systems/cassandra/bugs.ts: default
scenarios/systems/cassandra/bugs/agreement:
  scenarios/systems/cassandra/bugs/agreement.ts: bugsOfAgreement
scenarios/systems/cassandra/bugs/reproduction:
  scenarios/systems/cassandra/bugs/reproduction.ts: asking, lossy, nodes, reproduction
scenarios/systems/dns-2025:
  scenarios/systems/dns-2025.ts: dns2025
  sim/systems/dns-2025/system.ts: dnsMachine, enactorMachine
scenarios/systems/dns-2025/bugs:
  scenarios/systems/dns-2025/bugs.ts: default
scenarios/systems/dynamo:
  scenarios/systems/dynamo.ts: dynamo
scenarios/systems/dynamo/bugs:
  scenarios/systems/dynamo/bugs.ts: default
scenarios/systems/dynamodb:
  scenarios/systems/dynamodb.ts: dynamodb, fleet
  sim/systems/dynamodb/system.ts: type DynamoOptions
  sim/systems/dynamodb/fleet.ts: type FleetOptions
scenarios/systems/dynamodb/bugs:
  scenarios/systems/dynamodb/bugs.ts: default
scenarios/systems/dynamodb/bugs/check-named:
  scenarios/systems/dynamodb/bugs/check-named.ts: checkNamed
scenarios/systems/dynamodb/bugs/delegated-leases:
  scenarios/systems/dynamodb/bugs/delegated-leases.ts: delegationReproductions
scenarios/systems/dynamodb/bugs/fleet:
  scenarios/systems/dynamodb/bugs/fleet.ts: bugsOfAFleet
scenarios/systems/dynamodb/bugs/global-tables:
  scenarios/systems/dynamodb/bugs/global-tables.ts: worldReproductions
scenarios/systems/dynamodb/bugs/group:
  scenarios/systems/dynamodb/bugs/group.ts: bugsOfAGroup
scenarios/systems/dynamodb/bugs/healing:
  scenarios/systems/dynamodb/bugs/healing.ts: healingReproductions
scenarios/systems/dynamodb/bugs/indexes:
  scenarios/systems/dynamodb/bugs/indexes.ts: indexReproductions
scenarios/systems/dynamodb/bugs/reproduction:
  scenarios/systems/dynamodb/bugs/reproduction.ts: type Reproduction
scenarios/systems/dynamodb/bugs/request-path:
  scenarios/systems/dynamodb/bugs/request-path.ts: pathReproductions
scenarios/systems/dynamodb/bugs/splits:
  scenarios/systems/dynamodb/bugs/splits.ts: splitReproductions
scenarios/systems/dynamodb/bugs/streams:
  scenarios/systems/dynamodb/bugs/streams.ts: streamReproductions
scenarios/systems/dynamodb/bugs/transactions:
  scenarios/systems/dynamodb/bugs/transactions.ts: transactionReproductions
scenarios/systems/dynamodb/step-scripts/group:
  scenarios/systems/dynamodb/step-scripts/group.ts: group
scenarios/systems/dynamodb/step-scripts/replicas:
  scenarios/systems/dynamodb/step-scripts/replicas.ts: replicas
scenarios/systems/dynamodb/step-scripts/requests:
  scenarios/systems/dynamodb/step-scripts/requests.ts: again, drain, get, put, remove, update
scenarios/systems/dynamodb/step-scripts/show-state:
  scenarios/systems/dynamodb/step-scripts/show-state.ts: showLeases, showState
scenarios/systems/metadata-2015:
  scenarios/systems/metadata-2015.ts: metadata2015
  sim/systems/metadata-2015/system.ts: metadataMachine
scenarios/systems/metadata-2015/bugs:
  scenarios/systems/metadata-2015/bugs.ts: default
scenarios/systems/mongodb:
  scenarios/systems/mongodb.ts: mongodb
scenarios/systems/mongodb/bugs:
  scenarios/systems/mongodb/bugs.ts: default
scenarios/systems/relational:
  scenarios/systems/relational.ts: relational
scenarios/systems/relational/bugs:
  scenarios/systems/relational/bugs.ts: default
scenarios/systems/single-copy:
  scenarios/systems/single-copy.ts: singleCopy
scenarios/systems/single-copy/bugs:
  scenarios/systems/single-copy/bugs.ts: default
scenarios/testing/api:
  properties/histories/acknowledged-writes-survive.ts: acknowledgedWritesSurvive
  sim/kernel/role.ts: type Address, type Effects, type Event, type Role, type Survived
  sim/parts/metered-answer.ts: meteredAnswer as answer
  scenarios/engine/scenario.ts: breaks, type Case, type Expectation, holds, reached, type Scenario, scenario, type Tenant, type Topology
  scenarios/engine/testing/broken-promise.ts: BrokenPromise
  sim/client/call.ts: type Call
  sim/parts/item-store.ts: carryOut, emptyStore, type ItemStore
  properties/result.ts: type CaseResult, type PropertyResult, type RunResult
  properties/generators/setting-changes.ts: type ChangeOptions, settingChanges
  sim/client/workload/workload.ts: closedLoop, openLoop, type Workload
  properties/system-checks.ts: type CommitReader, type CommittedWrite, type Recorder, type SystemChecks, type SystemUnderTest, underTest
  scenarios/engine/testing/conformance.ts: conformanceOf, type ConformanceOptions, type ConformanceResult
  sim/parts/setting.ts: count, duration, onOff, share
  sim/kernel/system.ts: type Deployment, type Plan, type PostureNow, type System, type Zone
  properties/generators/workloads.ts: type DrawnOptions, drawnWorkloads, type WrittenOptions, writtenWorkload, writtenWorkloads
  sim/client/driver.ts: type Driver
  sim/kernel/time.ts: type Duration, ms, seconds, us
  scenarios/systems/dynamodb.ts: dynamodb, fleet
  scenarios/engine/testing/every-scenario-holds.ts: everyScenarioHolds, type GeneratedOptions
  scenarios/engine/testing/every-seed-holds.ts: everySeedHolds, type SeedOptions
  properties/generators/fault-schedules.ts: faultSchedules
  sim/faults/schedule.ts: type FaultSpec
  properties/property.ts: type FinalProperty, type HistoryProperty, type Invariant, type Property
  scenarios/engine/testing/generated-scenarios.ts: generatedScenarios, type LoadPlace, type ScenarioOptions
  scenarios/engine/testing/random-faults.ts: type RandomFaultOptions as HardshipOptions, randomFaults as hardships, type RandomFaultOptions, randomFaults
  properties/histories/linearizable.ts: linearizable
  sim/kernel/observer.ts: type Observer, type Step, type World
  properties/generators/operations.ts: type OperationClass, type OperationOptions, operations, singleItemClasses
  sim/kernel/topology.ts: place
  sim/client/workload/arrivals.ts: poisson
  scenarios/engine/testing/protocol.ts: type Protocol, protocol
  sim/parts/region.ts: region
  properties/dynamodb/finals/replicas-converge.ts: replicasConverge
  sim/client/operation.ts: type Request, type RequestId, type Response
  scenarios/engine/run.ts: type RunOptions, type RunOutput, runScenario
  properties/generators/fault-schedule.ts: type ScheduleOptions
  scenarios/engine/testing/simulate.ts: simulate, type SimulateOptions
  scenarios/engine/testing/topologies.ts: topologies, type TopologyOptions
  sim/client/workload/keys.ts: uniformKeys, zipf
  sim/client/request-log/written-log.ts: type WrittenRequest
scenarios/testing/broken-promise:
  scenarios/engine/testing/broken-promise.ts: type Broken, brokenIn, BrokenPromise, type Failing
scenarios/testing/conformance:
  scenarios/engine/testing/conformance.ts: conformanceOf, type ConformanceOptions, type ConformanceResult
scenarios/testing/every-scenario-holds:
  scenarios/engine/testing/every-scenario-holds.ts: everyScenarioHolds, type GeneratedOptions
scenarios/testing/every-seed-holds:
  scenarios/engine/testing/every-seed-holds.ts: everySeedHolds, type SeedOptions, usualShrinkBudget
scenarios/testing/generated-scenarios:
  scenarios/engine/testing/generated-scenarios.ts: generatedScenarios, type LoadPlace, type ScenarioOptions
scenarios/testing/hardships: scenarios/testing/api
scenarios/testing/protocol:
  scenarios/engine/testing/protocol.ts: protocol, type Protocol
scenarios/testing/random-faults:
  scenarios/engine/testing/random-faults.ts: type RandomFaultOptions, randomFaults
scenarios/testing/readable:
  scenarios/engine/testing/readable.ts: readable
scenarios/testing/simulate:
  scenarios/engine/testing/simulate.ts: inWeather, simulate, type SimulateOptions
scenarios/testing/topologies:
  scenarios/engine/testing/topologies.ts: topologies, type TopologyOptions
scenarios/the-only-knob-is-the-read:
  scenarios/catalog/consistency/read-consistency-options.ts: default
scenarios/thinking-inside-a-transaction:
  scenarios/catalog/transactions/long-running-transactions.ts: default
scenarios/topics:
  scenarios/catalog/topics.ts: type Topic, topics
scenarios/transaction-contention:
  scenarios/catalog/transactions/transaction-contention.ts: default
scenarios/transaction-cost:
  scenarios/catalog/transactions/transaction-cost.ts: default
scenarios/transactions-with-dying-coordinators:
  scenarios/catalog/transactions/transactions-with-dying-coordinators.ts: default
scenarios/two-writes-at-one-instant:
  scenarios/catalog/consistency/two-writes-at-one-instant.ts: default
scenarios/updating-a-fleet:
  scenarios/catalog/operations/updating-a-fleet.ts: default
scenarios/validation/admission/model:
  scenarios/validation/admission/model.ts: tokenBucket
scenarios/validation/admission/table:
  scenarios/validation/admission/table.ts: admissionTable
scenarios/validation/cassandra/client:
  scenarios/validation/cassandra/client.ts: type Answer, client, type Step
scenarios/validation/cassandra/failure-detector:
  scenarios/validation/cassandra/failure-detector.ts: failureDetector
scenarios/validation/cassandra/hint-replay:
  scenarios/validation/cassandra/hint-replay.ts: hintReplay
scenarios/validation/cassandra/returning-deletes:
  scenarios/validation/cassandra/returning-deletes.ts: returningDeletes
scenarios/validation/cassandra/round-trips:
  scenarios/validation/cassandra/round-trips.ts: roundTrips
scenarios/validation/cassandra/run:
  scenarios/validation/cassandra/run.ts: delay, nodeName, runNodes, type Trial
scenarios/validation/cassandra/table:
  scenarios/validation/cassandra/table.ts: cassandraTable
scenarios/validation/dynamo/client:
  scenarios/validation/dynamo/client.ts: client, type Round
scenarios/validation/dynamo/model:
  scenarios/validation/dynamo/model.ts: dynamoModel
scenarios/validation/dynamo/run:
  scenarios/validation/dynamo/run.ts: type DynamoConfig, type Reads, runDynamo
scenarios/validation/dynamo/table:
  scenarios/validation/dynamo/table.ts: dynamoTable
scenarios/validation/estimates:
  scenarios/validation/estimates.ts: average, type Estimate, exactly, inBatches, meanOf, quantileOf, shareOf
scenarios/validation/locks/client:
  scenarios/validation/locks/client.ts: client, type LocksConfig
scenarios/validation/locks/model:
  scenarios/validation/locks/model.ts: locks
scenarios/validation/locks/run:
  scenarios/validation/locks/run.ts: type Locks, runLocks
scenarios/validation/locks/table:
  scenarios/validation/locks/table.ts: locksTable
scenarios/validation/model:
  scenarios/validation/model.ts: type AnyModel, type Measure, type Model, mostSamples, ratio, type Sample
scenarios/validation/models:
  scenarios/validation/models.ts: models
scenarios/validation/mongodb/fail-over:
  scenarios/validation/mongodb/fail-over.ts: type Config, type FailOver, runFailOvers
scenarios/validation/mongodb/model:
  scenarios/validation/mongodb/model.ts: mongodbModel
scenarios/validation/mongodb/table:
  scenarios/validation/mongodb/table.ts: mongodbTable
scenarios/validation/pbs/curves-table:
  scenarios/validation/pbs/curves-table.ts: pbsCurvesTable
scenarios/validation/pbs/delays:
  scenarios/validation/pbs/delays.ts: delays, legs
scenarios/validation/pbs/k-staleness:
  scenarios/validation/pbs/k-staleness.ts: kStaleness
scenarios/validation/pbs/model:
  scenarios/validation/pbs/model.ts: pbs
scenarios/validation/pbs/roles:
  scenarios/validation/pbs/roles.ts: type PbsMessage, reader, replica, writer
scenarios/validation/pbs/table:
  scenarios/validation/pbs/table.ts: pbsTable
scenarios/validation/pbs/trials:
  scenarios/validation/pbs/trials.ts: type PbsConfig, runTrials, type Trials
scenarios/validation/queues/model:
  scenarios/validation/queues/model.ts: queue
scenarios/validation/queues/roles:
  scenarios/validation/queues/roles.ts: pacer, type QueueMessage, server, source
scenarios/validation/queues/run:
  scenarios/validation/queues/run.ts: type Queue, type QueueConfig, runQueue
scenarios/validation/queues/table:
  scenarios/validation/queues/table.ts: queuesTable
scenarios/validation/raft/elections:
  scenarios/validation/raft/elections.ts: type Election, runElections, type Trials
scenarios/validation/raft/half-heard:
  scenarios/validation/raft/half-heard.ts: halfHeard
scenarios/validation/raft/model:
  scenarios/validation/raft/model.ts: raft
scenarios/validation/raft/table:
  scenarios/validation/raft/table.ts: raftTable
scenarios/validation/ring/gossip:
  scenarios/validation/ring/gossip.ts: gossip
scenarios/validation/ring/model:
  scenarios/validation/ring/model.ts: ring
scenarios/validation/ring/table:
  scenarios/validation/ring/table.ts: ringTable
scenarios/validation/row:
  scenarios/validation/row.ts: type Figure, type JudgedRow, judgeRow, type Row, type Table
scenarios/validation/tables:
  scenarios/validation/tables.ts: rowsOf, tables
scenarios/validation/validate:
  scenarios/validation/validate.ts: configOf, type Parameters, validate
scenarios/wiped-replica:
  scenarios/catalog/operations/wiped-replica.ts: default
scenarios/write-quorum:
  scenarios/catalog/cost/write-quorum.ts: default
scenarios/write-skew:
  scenarios/catalog/transactions/write-skew.ts: default
sim/client/another-round:
  sim/client/attempts.ts: anotherRound
sim/client/arrivals:
  sim/client/workload/arrivals.ts: type ClosedArrivals, nextGap, nextThink, type OpenArrivals, poisson, rateAt, type RateStep, withRates, workers
sim/client/attempts: sim/former
sim/client/attributes:
  sim/client/workload/attributes.ts: attributeBytes, type AttributeChoice, drawAttributes, drawValue, type Instants, withAttributes
sim/client/batches:
  sim/client/batches.ts: askBatch, isBatchTimer, onBatchAnswer, onBatchTimer
sim/client/call:
  sim/client/call.ts: type AnyCall, type BatchCall, type BatchedCall, type Call, conditionOf, type GetCall, type IdSource, type InteractiveCall, type InteractiveStep, isPageCall, isTransactCall, type PageCall, type Requirement, type TransactCall, type WriteCall
sim/client/choose-item:
  sim/client/workload/choose-item.ts: chooseItem, firstPlace, type ItemChoice, makesNames
sim/client/client:
  sim/client/client.ts: client
sim/client/client-state: sim/former
sim/client/csv-line: sim/former
sim/client/describe:
  sim/client/describe.ts: describeAction, describeAny, describeOperation, describeRequest, describeResponse, describeWanted
sim/client/driver:
  sim/client/driver.ts: type Driver, type Levels, plainDriver, type Promised, promisedBeside
sim/client/facts:
  sim/client/facts.ts: type Completed, type Invoked, type ItemExpired, type TransactionCharged, type TransactionSteps
sim/client/follow-up:
  sim/client/follow-up.ts: firstStep, followUp
sim/client/history:
  sim/client/history.ts: countsUnits, type History, isPaged, isStrong, isWeak, isWrite, type Operation, type Outcome, type PageAsked, type PartOperation, paysForWrites
sim/client/interactive:
  sim/client/interactive.ts: beginTransaction, isSessionTimer, onSessionAnswer, onSessionTimer
sim/client/item-key:
  sim/client/item-key.ts: type ItemKey, itemKeyOf, itemName, sortBytes
sim/client/items-named:
  sim/client/items-named.ts: itemsNamed
sim/client/keys:
  sim/client/workload/keys.ts: autoIncrement, chooseKey, chooseKeyName, drawBelow, firstKeyState, handedOut, happens, hotSpot, type KeyChoice, keyName, type KeyState, knownKeys, latest, type NumberedKeys, prefixed, sequential, sharded, uniformKeys, zipf
sim/client/load:
  sim/client/load.ts: beginLoad, onLoadTimer
sim/client/long-log:
  scenarios/inputs/request-log/long-log.ts: columnsOutside, LongLog
sim/client/made-items:
  sim/client/workload/made-items.ts: type MadeItem, type MadeItems, noteMade, recall
sim/client/mix:
  sim/client/workload/mix.ts: incrementsOf, kindSampler, type Mix, type MixKind, mixOf, shareOfCounters
sim/client/move:
  sim/client/move.ts: type Move
sim/client/moving-money:
  sim/client/moving-money.ts: accountOf, lookAgain, nextOfMove, readAccount
sim/client/next-call:
  sim/client/workload/next-call.ts: inSegments, nextCall, nextConsistency, nextRequest
sim/client/noted:
  sim/client/noted.ts: completed, type Found, foundBy, invoked
sim/client/operation: sim/former
sim/client/outage:
  sim/client/outage.ts: longestOutage, type Outage
sim/client/pacing:
  sim/client/pacing.ts: awaitArrival, picker, thinkAgain
sim/client/page-choice:
  sim/client/workload/page-choice.ts: type IndexQueries, type Paging, type Queries, queryAsked, type QueryAsked, type QueryChoice, type Scans
sim/client/presets:
  sim/client/workload/presets.ts: preset, type Preset, type PresetOptions, presets
sim/client/recorded-before:
  sim/client/request-log/recorded-before.ts: peakBefore, storedBefore
sim/client/recorded-cells:
  scenarios/inputs/request-log/csv-cells.ts: cellsOf, type TableRow, tableRows
sim/client/recorded-columns:
  scenarios/inputs/request-log/columns.ts: columnNamed, columnsAmong, type NamedColumn, requiredColumns
  sim/client/request-log/recorded-log.ts: type Column, type ColumnTaken
sim/client/recorded-entries:
  scenarios/inputs/request-log/entries.ts: readEntries
sim/client/recorded-format: sim/former
sim/client/recorded-json:
  scenarios/inputs/request-log/json-log.ts: isDocument, isJsonLines, readJsonDocument, readJsonLines
sim/client/recorded-load:
  sim/client/request-log/recorded-load.ts: callAt, dueAt, entriesFor, entryOf
sim/client/recorded-log:
  sim/client/request-log/recorded-log.ts: type RecordedLog, type LogFormat, type RejectedLine
  scenarios/inputs/request-log/read-log.ts: readLogText, readRequestLog
sim/client/recorded-object:
  scenarios/inputs/request-log/json-entry.ts: objectReader
sim/client/recorded-order: sim/former
sim/client/recorded-reading:
  scenarios/inputs/request-log/parsed-log.ts: isRejected, type LogReading
  sim/client/request-log/recorded-log.ts: type LogFormat, type RejectedLine
sim/client/recorded-row: sim/former
sim/client/recorded-sizes:
  scenarios/inputs/request-log/item-sizes.ts: itemSizes
sim/client/recorded-table:
  scenarios/inputs/request-log/csv-log.ts: readTable
sim/client/recorded-time:
  scenarios/inputs/request-log/time-reader.ts: timeReader, type TimeReader
sim/client/refusals:
  sim/client/refusals.ts: type FailReason, type RejectReason, type Throttle
sim/client/request-of:
  sim/client/request-of.ts: requestOf
sim/client/retry:
  sim/client/retry.ts: backOff, classOf, earnQuota, spendQuota, waitRange
  sim/client/retry-policy.ts: type ErrorClass
sim/client/retry-policy:
  sim/client/retry-policy.ts: type ErrorClass, type ErrorName, plainRetries, type RetryPolicy, type Sdks
sim/client/sdk:
  sim/client/sdk.ts: settingsOfClients, withChanges
sim/client/sending:
  sim/client/sending.ts: noteRate, sendInTurn, sendQueued, watchDeadline
sim/client/sending-rate:
  sim/client/sending-rate.ts: adapt, type SendingRate, takeToken
sim/client/settings:
  sim/client/settings.ts: batchSettings, clientSettings, type ClientSettings, modeSettings, transactionSettings
sim/client/sort-keys:
  sim/client/workload/sort-keys.ts: drawnSorts, firstSortState, handedOutSorts, inSequence, isMade, isNumeric, newSort, nextUlid, randomIds, type SortChoice, type SortState, timeSortable, ulidTime
sim/client/time-stamp: sim/former
sim/client/timestamp:
  scenarios/inputs/request-log/timestamp.ts: daysSince1970, parseTimestamp, type TimeUnit
sim/client/transaction-choice:
  sim/client/workload/transaction-choice.ts: type Moves, type TransactionChoice
sim/client/transactions:
  sim/client/workload/transactions.ts: accountsOf, addsTo, likeliestKeys, movesOf, nextTransaction, openAccount
sim/client/twitter-clusters:
  sim/client/workload/twitter-clusters.ts: type TwitterCluster, twitterClusters
sim/client/value-size:
  sim/client/workload/value-size.ts: sizeOf, sizesFor
sim/client/waits:
  sim/client/waits.ts: type Call, callsOf, tellWaits, type Waits, waitsOf
sim/client/word-sets:
  sim/client/workload/word-sets.ts: type SetChange, type SetRead, setRead, withChange, wordsOf
sim/client/workload:
  sim/client/workload/workload.ts: closedLoop, comparesWithSeen, type DrawnWorkload, isRecorded, type Load, ofTable, openLoop, type Reads, recorded, type RecordedWorkload, type Workload
sim/client/written-date:
  scenarios/inputs/request-log/parse-date.ts: type DateOrder, orderIn, parseWrittenDate
sim/client/written-log:
  sim/client/request-log/written-log.ts: writtenLog, type WrittenRequest
sim/client/written-number:
  scenarios/inputs/request-log/parse-number.ts: digitsAreLost, lostDigits, parseWhole
sim/client/zipf:
  sim/client/workload/zipf.ts: type Zipf, zipfOf
sim/faults/bridge:
  sim/faults/bridge.ts: type Bridge, bridge, bridgeFault, bridgeShape, describeBridge
sim/faults/clock-drift:
  sim/faults/clock-drift.ts: type ClockDrift, clockDrift, clockDriftFault, clockDriftShape, describeClockDrift
sim/faults/clock-jump:
  sim/faults/clock-jump.ts: type ClockJump, clockJump, clockJumpFault, clockJumpShape, describeClockJump
sim/faults/clock-offset:
  sim/faults/clock-offset.ts: type ClockOffset, clockOffset, clockOffsetFault, clockOffsetShape, describeClockOffset
sim/faults/clog:
  sim/faults/clog.ts: type Clog, clog, clogFault, clogShape, describeClog
sim/faults/crash:
  sim/faults/crash.ts: type Crash, crash, crashFault, crashShape, describeCrash
sim/faults/cut:
  sim/faults/cut.ts: type Cut, cut, cutFault, cutShape, describeCut
sim/faults/describe-fault:
  sim/faults/describe-fault.ts: describeFault
sim/faults/duplication:
  sim/faults/duplication.ts: describeDuplication, type Duplication, duplication, duplicationFault, duplicationShape
sim/faults/field:
  sim/faults/field.ts: type Between, between, factor, type Field, flag, groups, instant, length, machine, partsPerMillion, type Place, place, places, share, sides, step, type WhenAbsent, zone
sim/faults/in-force:
  sim/faults/in-force.ts: inForce, type InForce
sim/faults/link:
  sim/faults/link.ts: demandPlaces, groupOf, happens, inTwoGroups, isAt, runsBetween
sim/faults/lost-unsynced-writes:
  sim/faults/lost-unsynced-writes.ts: describeLostUnsyncedWrites, type LostUnsyncedWrites, lostUnsyncedWrites, lostUnsyncedWritesFault, lostUnsyncedWritesShape
sim/faults/one-way-cut:
  sim/faults/one-way-cut.ts: describeOneWayCut, type OneWayCut, oneWayCut, oneWayCutFault, oneWayCutShape
sim/faults/packet-loss:
  sim/faults/packet-loss.ts: describePacketLoss, type PacketLoss, packetLoss, packetLossFault, packetLossShape
sim/faults/pause:
  sim/faults/pause.ts: describePause, type Pause, pause, pauseFault, pauseShape
sim/faults/priorities:
  sim/faults/priorities.ts: describePriorities, type Priorities, priorities, prioritiesFault, prioritiesShape
sim/faults/read-schedule:
  sim/faults/read-schedule.ts: kindOf, readSchedule
sim/faults/reference:
  sim/faults/reference.ts: faultReference
sim/faults/reordering:
  sim/faults/reordering.ts: describeReordering, type Reordering, reordering, reorderingFault, reorderingShape
sim/faults/restart:
  sim/faults/restart.ts: describeRestart, type Restart, restart, restartFault, restartShape
sim/faults/schedule:
  sim/faults/schedule.ts: endOf, faultOf, type FaultSpec, healedAt
sim/faults/shape:
  sim/faults/shape.ts: type Shape, specFrom
sim/faults/shapes:
  sim/faults/shapes.ts: type Kind, kinds, shapes
sim/faults/slow-disk:
  sim/faults/slow-disk.ts: describeSlowDisk, type SlowDisk, slowDisk, slowDiskFault, slowDiskShape
sim/faults/slow-link:
  sim/faults/slow-link.ts: describeSlowLink, type SlowLink, slowLink, slowLinkFault, slowLinkShape
sim/faults/spell:
  sim/faults/spell.ts: instants, neverLasts, type Spell, spellFields
sim/faults/torn-write:
  sim/faults/torn-write.ts: describeTornWrite, type TornWrite, tornWrite, tornWriteFault, tornWriteShape
sim/faults/unknown-targets:
  sim/faults/unknown-targets.ts: refuseUnknownTargets, type Targets
sim/faults/unsynced:
  sim/faults/unsynced.ts: type BadCrash, edgesOf
sim/faults/wipe:
  sim/faults/wipe.ts: describeWipe, type Wipe, wipe, wipeFault, wipeShape
sim/faults/words:
  sim/faults/words.ts: groupsText, linksText, listText, messagesText, percentText, spellText, stepText, timeText
sim/faults/zone-outage:
  sim/faults/zone-outage.ts: describeZoneOutage, type ZoneOutage, zoneOutage, zoneOutageFault, zoneOutageShape
sim/former:
  sim/kernel/pending-events.ts: PendingEvents as Agenda, due, isCopy, isUnordered
  sim/systems/dynamodb/admission/allocation.ts: allocationOf, maximumOf, modeOf, partitionLimit, partsOf, tableRate
  sim/systems/dynamodb/transactions/telling.ts: answer, preparing, reject, replaying
  sim/systems/dynamodb/request-path/requests.ts: anyReplicaWillDo, bytesOf, bytesTogether, isBackwards, isBatch, isBoundary, isOwn, isPageRequest, isPart, isRead, isRequest, isResponse, isTransaction, justBefore, justBehind, remainingRange, storedKey, tableOf, wantedRange
  sim/client/attempts.ts: ask, nextFinalRead as auditNext, nextFinalRead, onResponse, onTimeOut, tryOnce
  sim/client/client-state.ts: type Attempt, type BatchUnderWay, type ClientEffects, type ClientMessage, type ClientSetup, type ClientState, type LogicalRequest as Errand, type LogicalRequest, nextId, type Queued, type Round, type Session
  sim/client/operation.ts: type Attributes, type Batch, type Batched, type Change, type ChangeAction, type Consistency, type Delete, type Done, type Failed, type Get, type Page, type PageItem, type PageRequest, type PartDone, type PlainRequest, type Put, type Query, type Rejected, type Request, type RequestId, type Response, type Scan, type SessionRequest, type Shown, type SortKey, type SortWanted, type TransactAction, type TransactGet, type TransactRequest, type TransactWrite, type Update, type Write
  sim/kernel/observers.ts: Observers as Audience
  sim/systems/dynamodb/errors.ts: type CancellationReason, type ThrottlingReason
  sim/kernel/effect-buffer.ts: type CancelTimer, EffectBuffer, type Fetch, type Mark, type Note, EffectBuffer as Pen, type Persist, type Send, type SetTimer
  sim/kernel/role-registry.ts: RoleRegistry as Cast
  sim/kernel/role-instance.ts: RoleInstance as Cell, type Occupant
  sim/kernel/role-instance-view.ts: RoleInstanceView as CellView
  sim/kernel/event-dispatcher.ts: type CheckWindow, eventInWords, EventDispatcher as Performer
  scenarios/inputs/request-log/timestamp.ts: daysSince1970, parseTimestamp as parseTimeStamp, parseTimestamp, type TimeUnit
  scenarios/inputs/request-log/log-entry.ts: entryOf, type Fields, type LogEntry, operationNamed, operationNames, type LogEntry as Row, type Spelling
  sim/client/refusals.ts: type FailReason, type RejectReason, type Throttle
  sim/kernel/hardware/network.ts: type FilteringFault, type FilteringFault as Judge, Network
  sim/systems/dynamodb/partitions.ts: firstPeaks, peakOf
  sim/kernel/hardware/machine-faults.ts: MachineFaults as Hardships
  api/compat/simulator.ts: type LineReader, type LogFormat, readerFor, replayUnits, rowOf, splitCsvLine, timesOutOfOrder
  sim/parts/metered-answer.ts: meteredAnswer as respond
  sim/parts/sort-range.ts: sortRange
  scenarios/inputs/request-log/time-outliers.ts: type Stray, strayTimes
  sim/parts/item-store.ts: type ItemStore as TableState
  sim/client/request-log/recorded-log.ts: type RecordedOperation
  sim/systems/dns-2025/system.ts: table
sim/kernel/agenda: sim/former
sim/kernel/assert:
  sim/kernel/assert.ts: assert, assertNever, InvariantViolation, type Whereabouts
sim/kernel/audience: sim/former
sim/kernel/bytes:
  sim/kernel/trace/bytes.ts: ByteReader, ByteWriter
sim/kernel/canonical-text:
  sim/kernel/trace/canonical-text.ts: canonicalText, className, isPlainObject
sim/kernel/cast: sim/former
sim/kernel/cell: sim/former
sim/kernel/cell-view: sim/former
sim/kernel/checked:
  sim/kernel/check-mode/checked.ts: Checker, type PatchedEvent, type Shadow
sim/kernel/compare-states:
  sim/kernel/check-mode/compare-states.ts: compareChanged, refuseOddities
sim/kernel/delivery:
  sim/kernel/delivery.ts: Delivery
sim/kernel/disk:
  sim/kernel/hardware/disk.ts: Disk
sim/kernel/disk-log:
  sim/kernel/hardware/disk-log.ts: DiskLog, type Keep
sim/kernel/distribution:
  sim/kernel/random/distribution.ts: constant, type Distribution, empirical, exponential, lognormal, mixture, pareto, sampler, type Sampler, shifted, uniform
sim/kernel/distribution-figures:
  sim/kernel/random/distribution-statistics.ts: meanOf, quantileOf
sim/kernel/effect-buffer:
  sim/kernel/effect-buffer.ts: type CancelTimer, EffectBuffer, type Fetch, type Mark, type Note, type Persist, type Send, type SetTimer
sim/kernel/engine:
  sim/kernel/engine.ts: Engine, type Parts
sim/kernel/event-dispatcher:
  sim/kernel/event-dispatcher.ts: type CheckWindow, EventDispatcher, eventInWords
sim/kernel/event-queue:
  sim/kernel/event-queue.ts: EventQueue
sim/kernel/exact-math:
  sim/kernel/random/exact-math.ts: exp, expMinusOne, ln, lnOnePlus
sim/kernel/fault:
  sim/kernel/fault.ts: type DeliveryVerdict, type Endpoint, type DeliveryVerdict as Fate, type Fault, type FaultActions, type FaultActions as Hardship
sim/kernel/fault-driver:
  sim/kernel/fault-driver.ts: FaultDriver
sim/kernel/fifo:
  sim/kernel/fifo.ts: Fifo
sim/kernel/fingerprint:
  sim/kernel/trace/fingerprint.ts: Fingerprint
sim/kernel/guarded:
  sim/kernel/check-mode/checked.ts: guarded
sim/kernel/hardships: sim/former
sim/kernel/hosts:
  sim/kernel/hosts.ts: Hosts
sim/kernel/interpreter:
  sim/kernel/interpreter.ts: Interpreter
sim/kernel/labels:
  sim/kernel/trace/labels.ts: Labels
sim/kernel/link:
  sim/kernel/hardware/link.ts: Link
sim/kernel/link-delays:
  sim/kernel/hardware/network.ts: LinkDelays
sim/kernel/local-clock:
  sim/kernel/hardware/local-clock.ts: LocalClock
sim/kernel/machine:
  sim/kernel/hardware/machine.ts: type Held, Machine
sim/kernel/machine-faults:
  sim/kernel/hardware/machine-faults.ts: MachineFaults
sim/kernel/network: sim/former
sim/kernel/normal-quantile:
  sim/kernel/random/normal-quantile.ts: normalQuantile
sim/kernel/number-column:
  sim/kernel/number-column.ts: NumberColumn
sim/kernel/observer:
  sim/kernel/observer.ts: type MachineChange, type MessageRecord, type Move, type Observer, type RoleView, type Step, type Traffic, type World
sim/kernel/observers:
  sim/kernel/observers.ts: Observers
sim/kernel/pen: sim/former
sim/kernel/pending-events:
  sim/kernel/pending-events.ts: due, isCopy, isUnordered, PendingEvents
sim/kernel/performer: sim/former
sim/kernel/pick-tape:
  sim/kernel/random/pick-tape.ts: PickTape
sim/kernel/plain-data:
  sim/kernel/check-mode/plain-data.ts: deepFreeze, type Effort, sameData, thawed
sim/kernel/processor:
  sim/kernel/hardware/processor.ts: Processor
sim/kernel/quantile-table:
  sim/kernel/random/quantile-table.ts: tableSampler
sim/kernel/random:
  sim/kernel/random/random.ts: type RandomStream, type Streams, streamsOf
sim/kernel/record-kind:
  sim/kernel/delivery.ts: recordKind
sim/kernel/recorder:
  sim/kernel/trace/recorder.ts: Recorder
sim/kernel/role:
  sim/kernel/role.ts: type Address, type AnyMessage, type AnyRole, type Effect, type Effects, type Event, type Hosting, type Role, type Survived
sim/kernel/role-instance:
  sim/kernel/role-instance.ts: type Occupant, RoleInstance
sim/kernel/role-instance-view:
  sim/kernel/role-instance-view.ts: RoleInstanceView
sim/kernel/role-registry:
  sim/kernel/role-registry.ts: RoleRegistry
sim/kernel/run:
  sim/kernel/run.ts: Run
sim/kernel/scratch:
  sim/kernel/scratch.ts: type Scratch
sim/kernel/search/choice:
  sim/kernel/search/choice.ts: type Choice, choiceKinds, choiceOf, numberOf
sim/kernel/search/environment:
  sim/kernel/search/environment.ts: type Asking, type Environment, type Judged, type SearchStep
sim/kernel/search/interner:
  sim/kernel/search/interner.ts: Interner
sim/kernel/search/layout:
  sim/kernel/search/layout.ts: Layout
sim/kernel/search/local-steps:
  sim/kernel/search/local-steps.ts: down, type Happening, LocalSteps, type Outcome, type Player, type TimerEffect
sim/kernel/search/memories:
  sim/kernel/search/memories.ts: type Askable, Memories
sim/kernel/search/number-lists:
  sim/kernel/search/number-lists.ts: NumberLists
sim/kernel/search/pick-paths:
  sim/kernel/search/local-steps.ts: PickPaths
sim/kernel/search/role-space:
  sim/kernel/search/role-space.ts: RoleSpace, type RoleSpaceOptions
sim/kernel/search/row-queue:
  sim/kernel/search/row-queue.ts: RowQueue
sim/kernel/search/rows:
  sim/kernel/search/rows.ts: type Bounds, Rows, type SeatedPlayer
sim/kernel/search/search:
  sim/kernel/search/search.ts: type CounterExample, search, type SearchLimit, type SearchProgress, type SearchResult
sim/kernel/search/seen-states:
  sim/kernel/search/seen-states.ts: SeenStates
sim/kernel/search/settled:
  sim/kernel/search/role-space.ts: settled
sim/kernel/search/state-space:
  sim/kernel/search/state-space.ts: type StateSpace, type Visit
sim/kernel/search/timers:
  sim/kernel/search/timers.ts: type ArmedTimer, noTimers, Timers
sim/kernel/search/tried-step:
  sim/kernel/search/tried-step.ts: TriedStep
sim/kernel/service-time:
  sim/kernel/delivery.ts: serviceOf
sim/kernel/simulation:
  sim/kernel/simulation.ts: createSimulation, type Simulation
sim/kernel/simulation-options:
  sim/kernel/simulation-options.ts: type SimulationOptions
sim/kernel/smooth-quantiles:
  sim/kernel/random/smooth-quantiles.ts: exponentialQuantile, lognormalQuantile, lognormalSigma, paretoQuantile, type QuantileFunction
sim/kernel/starter:
  sim/kernel/starter.ts: Starter
sim/kernel/stored-numbers:
  sim/kernel/stored-numbers.ts: StoredNumbers
sim/kernel/system:
  sim/kernel/system.ts: type Deployment, type Plan, type PostureNow, type SettingInForce, type Stored, type System, type Zone
sim/kernel/time:
  sim/kernel/time.ts: after, at, between, type Duration, lengthText, type LocalTime, minutes, ms, seconds, type SimTime, threeDigits, toMs, toSeconds, us
sim/kernel/topology:
  sim/kernel/topology.ts: asSetup, isSetup, type MachineSpec, type NetworkSpec, place, type Placement
sim/kernel/trace:
  sim/kernel/trace/trace.ts: noCause, noIndex, Trace, traced, type TraceKind, traceKinds, type TraceRecord
sim/kernel/trace-codec:
  sim/kernel/trace/trace-codec.ts: decodeTrace, encodeTrace
sim/kernel/trace-text:
  sim/kernel/trace/trace-text.ts: type Difference, firstDifference, recordInWords, whatHappened
sim/kernel/unknown-names:
  sim/kernel/unknown-names.ts: refuseUnknownNames
sim/kernel/world:
  sim/kernel/world.ts: CurrentStep, RunningWorld
sim/parts/adaptive-share:
  sim/systems/dynamodb/admission/adaptive-share.ts: adaptiveShares, type ControllerSettings, equalShare, type PartitionPeriod, partitionsFor, staticShares
sim/parts/attribute-value:
  sim/parts/decimal.ts: canonicalNumber, type Decimal, decimalOf
  api/compat/attribute-value.ts: type AttributeValue, type Item, whyRefuseNumber
  sim/systems/dynamodb/documents/binary.ts: base64Bytes, isBase64
sim/parts/ballot:
  sim/parts/ballot.ts: type Ballot, ballotAfter, ballotOf, ballotText, noBallot, proposerOf, roundOf
sim/parts/bucket-map:
  sim/parts/bucket-map.ts: type BucketMap, emptyBucketMap, entriesOf, fromEntries, insert, lookUp, remove
sim/parts/burst-bucket:
  sim/systems/dynamodb/admission/burst-bucket.ts: admit, burstBucket, type BurstBucket, type BurstSettings, chargeMore, type PaidBy, reallocate, returnUnused, type Surroundings, tokensOf
sim/parts/capacity-units:
  sim/parts/capacity-units.ts: batchReadUnits, batchWriteUnits, conditionCheckUnits, deleteUnits, type EntrySize, expiryUnits, fetchingQueryUnits, indexWriteUnits, queryUnits, readUnits, refusedWriteUnits, replayedActionUnits, transactReadUnits, transactWriteUnits, writeUnits
sim/parts/condition:
  sim/parts/condition.ts: type Condition, satisfies, type Value
sim/parts/consensus/commit:
  sim/parts/consensus/commit.ts: applyUpTo, commit, sendCommitNotice
sim/parts/consensus/context:
  sim/parts/consensus/context.ts: type Context, type LeaseDelegation, type LogReaders, type Protocol, type Snapshots, type Store
sim/parts/consensus/detection:
  sim/parts/consensus/detection.ts: onAskLeaderHealth, onAskTimeout, onDetect, onElectionTimeout, onLeaderHealth
sim/parts/consensus/election:
  sim/parts/consensus/election.ts: canvass, onHandOver, onOutdated, onPrepare, onPromised, sendPromise, stand
sim/parts/consensus/entry:
  sim/parts/consensus/entry.ts: type Entry, membershipIn, type MembershipOrder, opensBallot
sim/parts/consensus/follower:
  sim/parts/consensus/follower.ts: acknowledge, onAppend, onCommitNotice, onHeartbeat, promise
sim/parts/consensus/hand-over:
  sim/parts/consensus/hand-over.ts: beginHandOver, handOverIfReady, onHandOverTimeout
sim/parts/consensus/lease:
  sim/parts/consensus/lease.ts: onGrant, sendHeartbeats, servesUntil, tryToServe, wakeHeartbeats, whyRefuse
sim/parts/consensus/log:
  sim/parts/consensus/log.ts: bytesOf, fits, noteDurable, persistRecords, putRecord, takeIn
sim/parts/consensus/member:
  sim/parts/consensus/member.ts: onGroupMessage, onGroupPersisted, onGroupTimer
sim/parts/consensus/membership:
  sim/parts/consensus/membership.ts: adoptMembership, committedMembership, noteLogged, settleMembership, syncProgress, unknownProgress, whyNotChange
sim/parts/consensus/messages:
  sim/parts/consensus/messages.ts: type Append, type AppendAck, type AppendRefused, type AskCopy, type AskLeaderHealth, type CommitNotice, type GroupEffects, type GroupMessage, type GroupRecord, type HandOver, type Heartbeat, type HeartbeatAck, type LeaderHealth, type Outdated, type Prepare, type Promised, type Recover, type RecoverAnswer
sim/parts/consensus/propose:
  sim/parts/consensus/propose.ts: propose, proposeOrder
sim/parts/consensus/quorum-commit:
  sim/parts/consensus/quorum-commit.ts: newlyCommitted
sim/parts/consensus/recovery:
  sim/parts/consensus/recovery.ts: adoptCopy, type CopiedLog, finishRecovery, onAskCopy, onRecover, onRecoverAnswer, recover, wantsCopy
sim/parts/consensus/replies:
  sim/parts/consensus/replies.ts: onAppendAck, onAppendRefused, onHeartbeatAck
sim/parts/consensus/restart:
  sim/parts/consensus/restart.ts: assumeLease, freshMember, readBack, resume
sim/parts/consensus/sending:
  sim/parts/consensus/sending.ts: noteProgress, progressOf, rewind, sendBatch, sendNew
sim/parts/consensus/settings:
  sim/parts/consensus/settings.ts: buggy, type ConsensusBug, type ConsensusSettings
sim/parts/consensus/state:
  sim/parts/consensus/state.ts: ballotAt, type BallotState, type Candidacy, isLeading, type LeaderState, type LeaseState, type LogState, mayStand, memberOf, type MemberRole, type Membership, type MembershipState, type MemberState, nextLsn, type Progress
sim/parts/consensus/step-down:
  sim/parts/consensus/step-down.ts: armDetection, runningLeases, servesOn, stepDown
sim/parts/consensus/taking-over:
  sim/parts/consensus/taking-over.ts: takeOver
sim/parts/counted:
  sim/parts/counted.ts: counted
sim/parts/counted-values:
  sim/parts/counted-values.ts: CountedValues
sim/parts/describe-distribution:
  sim/parts/describe-distribution.ts: describeDistribution
sim/parts/distribution-text:
  sim/parts/distribution-text.ts: distribution, formatDistribution, parseDistribution
sim/parts/duration-text:
  sim/parts/duration-text.ts: formatDuration, parseDuration
sim/parts/earliest-first:
  sim/parts/earliest-first.ts: EarliestFirst
sim/parts/entry-chunks:
  sim/systems/dynamodb/request-path/entry-chunks.ts: chunked, overlapping, type Place, spliced, startingAtOrBefore
sim/parts/hash-buckets:
  sim/parts/hash-buckets.ts: areFull, bucketOf, type Buckets, grown
sim/parts/hash-ring:
  sim/parts/hash-ring.ts: circle, type HashRing, ownersFrom, placeOf, positionOf, ringOf, type Token, tokenAt
sim/parts/heavy-hitters:
  sim/systems/dynamodb/storage-node/heavy-hitters.ts: count, halve, type HeavyHitters, heavyHitters, hottest
sim/parts/item-size:
  sim/parts/item-size.ts: isTooLongFor, itemSizeLimit, nestingLimit, numberSize, storedBytes, updateSize
  api/compat/attribute-value.ts: itemSize, valueSize, whyRefuseItem, whyRefuseKey
sim/parts/item-store:
  sim/parts/item-store.ts: carryOut, emptyStore, type Found, type ItemStore, pageOf, type StoredItem
sim/parts/key-hash:
  sim/parts/key-hash.ts: keyHash, knownHash, murmur128
sim/parts/key-pages:
  sim/parts/key-pages.ts: enter, type KeyPages, leave, leaveFrom, pagesOf, type Visit, walk, walkBack
sim/parts/key-range:
  sim/parts/key-range.ts: areAdjacent, areDisjoint, contains, describeRange, evenRanges, inKeyOrder, isEmpty, type KeyRange, pointAt, shareOf, splitAt, wholeRange, whyNotCovering
sim/parts/key-sample:
  sim/systems/dynamodb/storage-node/key-sample.ts: defaultSplitRules, emptySample, hottestShare, isolatingPoint, type KeySample, type KeySpan, movingShare, observe, type SampledAccess, splitPoint, type SplitRules, whyNotSplit
sim/parts/lines:
  sim/parts/lines.ts: linesIn
sim/parts/longest-rise:
  sim/systems/dynamodb/storage-node/longest-rise.ts: longestRise
sim/parts/merkle-tree:
  sim/parts/merkle-tree.ts: compareHashes, emptyTree, hashAt, leafOf, type MerkleTree, type PlacedHash, rehash, rootPlace
sim/parts/metered-answer:
  sim/parts/metered-answer.ts: meteredAnswer
sim/parts/ordered-map:
  sim/parts/ordered-map.ts: emptyOrderedMap, entriesBetween, entriesOf, type Entry, fromEntries, insert, keepOrder, lookUp, type OrderedMap, type Reading, remove, splitOff, visitBetween
sim/parts/ordered-text:
  sim/parts/ordered-text.ts: numberOf, orderedNumber, orderedText, textOf
sim/parts/overlay-entry:
  sim/systems/dynamodb/request-path/overlay-entry.ts: overlay
sim/parts/partition-entry:
  sim/systems/dynamodb/request-path/partition-entry.ts: type EntryChunk, type PartitionEntry, type PartitionRange
sim/parts/partition-map:
  sim/systems/dynamodb/request-path/partition-map.ts: coversAll, emptyPartitionMap, entriesOfTable, floor, type PartitionMap, whyNotCovered, withEntries, withTable
sim/parts/places:
  sim/parts/places.ts: leavePlace, noPlaces, type Places, takePlace
sim/parts/prices:
  sim/parts/prices.ts: type Bill, type BillLine, billOf, binaryGigabyte, breakEvenUtilisation, type Chargeable, type Commitment, commitments, type Consumption, gigabytesOf, northVirginia, type Price, type PriceList, toDollars
sim/parts/primary-key:
  sim/parts/primary-key.ts: type Bounds, boundsOf, collectionOf, type EntryKey, entryKey, itemKey, next, parseEntryKey, parseItemKey, type PrimaryKey, type SortKey, type SortRange
sim/parts/quorum:
  sim/parts/quorum.ts: majority, positionReachedBy
sim/parts/readable-keys:
  properties/recorders/readable-keys.ts: readableKeys
sim/parts/recent-map:
  sim/parts/recent-map.ts: RecentMap, remembered
sim/parts/region:
  sim/parts/region.ts: region
sim/parts/replay-window:
  sim/parts/replay-window.ts: admitOnce, emptyWindow, type ReplayWindow
sim/parts/replicated-log:
  sim/parts/replicated-log.ts: append, emptyLog, type Lsn, overwrite, type Positioned, recordAt, recordsBetween, type ReplicatedLog, trimBefore, truncateAfter
sim/parts/ring-layout:
  sim/parts/ring-layout.ts: type LayoutAsked, layRing, ownersOf, rangeEnd, type RingLayout, type RingStrategy
sim/parts/setting:
  sim/parts/setting.ts: choice, count, defaults, duration, onOff, type Setting, type Settings, type SettingShown, share, shownSettings, type Values
sim/parts/setting-texts:
  sim/parts/setting-texts.ts: type Mistakes, type SettingTexts, settingTexts
sim/parts/skewed-delay:
  sim/systems/dynamodb/index-propagation/skewed-delay.ts: type Skew, skewed
sim/parts/sort-range:
  sim/parts/sort-range.ts: sortRange
sim/parts/stored-list:
  sim/parts/stored-list.ts: type Piece, piecesOf, type Rows, storedList
sim/parts/throughput-window:
  sim/systems/dynamodb/admission/throughput-window.ts: aboveFor, consume, isSilent, meanOver, throughputWindow, type ThroughputWindow, type WindowSettings
sim/parts/token-bucket:
  sim/systems/dynamodb/admission/token-bucket.ts: available, changeRate, charge, emptyBucket, fullBucket, giveBack, holds, refill, take, type TokenBucket
sim/parts/utf8:
  sim/parts/utf8.ts: utf8Length, utf8Of
sim/parts/vector-clock:
  sim/parts/vector-clock.ts: type ClockEntry, clockName, counted, countOf, descends, merged, type VectorClock
sim/systems/cassandra/batch-log-nodes:
  sim/systems/cassandra/batches.ts: batchLogNodes
sim/systems/cassandra/batches:
  sim/systems/cassandra/batches.ts: coordinateBatch, isBatch, onBatchLogged, onBatchTimeOut, onForgetBatch, onLogBatch, onPartWritten, replayBatches, watchBatches
sim/systems/cassandra/bugs:
  sim/systems/cassandra/bugs.ts: type Bug, bugs
sim/systems/cassandra/client-driver:
  sim/systems/cassandra/client-driver.ts: clientDriver
sim/systems/cassandra/counters:
  sim/systems/cassandra/counters.ts: coordinateCount, onCount, onCounted, onCountTimeOut
sim/systems/cassandra/describe:
  sim/systems/cassandra/describe.ts: describe
sim/systems/cassandra/driver:
  sim/systems/cassandra/driver.ts: cassandraDriver
sim/systems/cassandra/errors:
  sim/systems/cassandra/errors.ts: type Refusal, type TimedOut
sim/systems/cassandra/gossip:
  sim/systems/cassandra/gossip.ts: gossip, noteAlive, onGossip, phiOf
sim/systems/cassandra/hints:
  sim/systems/cassandra/hints.ts: deliverHints, keepHint, onHint, onHinted
sim/systems/cassandra/index-tombstones:
  sim/systems/cassandra/index-tombstones.ts: noteIndexed, tombstonesOf
sim/systems/cassandra/indexed-rows:
  sim/systems/cassandra/indexed-rows.ts: having, matching, onCompare, onSearch
sim/systems/cassandra/latencies:
  sim/systems/cassandra/latencies.ts: noteLatency, noteSlowest
sim/systems/cassandra/levels:
  sim/systems/cassandra/levels.ts: areMet, countAnswer, type Need, needMore, needsOf, type ReadLevel, readLevels, type Replication, type SerialLevel, serialLevels, type WriteLevel, writeLevels
sim/systems/cassandra/membership:
  sim/systems/cassandra/membership.ts: awaitChange, join, leave, onStreamed, onTakeOver
sim/systems/cassandra/messages:
  sim/systems/cassandra/messages.ts: type Accept, type Ask, type CassandraEffects, type CassandraMessage, type CassandraRecord, type Compare, type Found, type Gossip, type Heartbeat, type Hint, type Hinted, type KeyedAcceptor, type Leaves, type Matching, type NodeMessage, type Ping, type Prepare, type PromiseGiven, type Propose, type Read, type Rows, type Search, type Stream, type Streamed, type Synchronise, type TakeOver, type Told, type Tree, type Validate, type Write, type Written
sim/systems/cassandra/node:
  sim/systems/cassandra/node.ts: node
sim/systems/cassandra/paxos/acceptor:
  sim/systems/cassandra/paxos/acceptor.ts: accept, acceptOf, bytesOfProposal, prepare, promiseOf
sim/systems/cassandra/paxos/ballots:
  sim/systems/cassandra/paxos/ballots.ts: nextBallot, noBallot, timestampOf
sim/systems/cassandra/paxos/outcomes:
  sim/systems/cassandra/paxos/outcomes.ts: answer, backOff, fail, giveUp, refuse, watchPaxos
sim/systems/cassandra/paxos/proposal:
  sim/systems/cassandra/paxos/proposal.ts: type Ballot, type Known, type Proposal
sim/systems/cassandra/paxos/proposer:
  sim/systems/cassandra/paxos/proposer.ts: coordinatePaxos, onAccept, onPaxosFound, onPaxosTimer, onPaxosWritten, onPromise
sim/systems/cassandra/paxos/remembered:
  sim/systems/cassandra/paxos/remembered.ts: acceptorOf, noteAccepted, noteCommitted, notePromise, noteTakenOver
sim/systems/cassandra/paxos/rounds:
  sim/systems/cassandra/paxos/rounds.ts: aliveOf, beginStage, heardBy, isAnyUnderWay, isChangingTwice, isMet, latest, v2, votersOf
sim/systems/cassandra/placement:
  sim/systems/cassandra/placement.ts: allRanges, areEnough, dataCentreOf, heirsOf, isIn, nearestFirst, needsHere, rangeOf, rangesOf, replicasAt, replicasOf, type Ring
sim/systems/cassandra/reading:
  sim/systems/cassandra/reading.ts: chosenFor, coordinateRead, onFound, onRead, onReadTimeOut, onRepaired, onSlowReads
sim/systems/cassandra/repair:
  sim/systems/cassandra/repair.ts: awaitRepair, onLeaves, onSynchronise, onTree, onValidate, startRepair
sim/systems/cassandra/requests:
  sim/systems/cassandra/requests.ts: onAsk
sim/systems/cassandra/ring-status:
  sim/systems/cassandra/ring-status.ts: noteStatus, statusOf
sim/systems/cassandra/rows:
  sim/systems/cassandra/rows.ts: bytesOf, type Cell, counterCell, digestOf, itemValue, type KeyedRow, merged, noRow, restamped, type Row, type Share, type Shares, type Tombstone, valueIn, winner, withoutExpired
sim/systems/cassandra/searching:
  sim/systems/cassandra/searching.ts: coordinateSearch, type IndexQuery, onMatching, onSearchRepaired, onSearchTimeOut
sim/systems/cassandra/settings:
  sim/systems/cassandra/settings.ts: type Config, configure, settings
sim/systems/cassandra/state:
  sim/systems/cassandra/state.ts: type Acceptor, type Answer, type BatchCall, buggy, type Cluster, isDown, type KeptHint, type NodePlace, type NodeSetup, type NodeState, type PaxosCall, type Peer, type ReadCall, type Repair, type RingStatus, type SearchCall, type WriteCall
sim/systems/cassandra/storage:
  sim/systems/cassandra/storage.ts: carryOut, compact, keep, rowFor
sim/systems/cassandra/streaming:
  sim/systems/cassandra/streaming.ts: isNews, onRows, sendRows
sim/systems/cassandra/system:
  sim/systems/cassandra/system.ts: cassandra
sim/systems/cassandra/timestamps:
  sim/systems/cassandra/timestamps.ts: nextStamp, type StampingClock, stampingClock
sim/systems/cassandra/write-messages:
  sim/systems/cassandra/write-messages.ts: type BatchLogged, type Count, type ForgetBatch, type LogBatch
sim/systems/cassandra/writing:
  sim/systems/cassandra/writing.ts: type Change, coordinateWrite, onHintKept, onWrite, onWriteTimeOut, onWritten, rowOf, spread
sim/systems/dns-2025/bugs:
  sim/systems/dns-2025/bugs.ts: type Bug, bugs
sim/systems/dns-2025/clean-up:
  sim/systems/dns-2025/enactor.ts: beginCleanUp, onListed
sim/systems/dns-2025/connection-pool:
  sim/systems/dns-2025/connection-pool.ts: connectionPool, type PoolSetup, type PoolState
sim/systems/dns-2025/describe:
  sim/systems/dns-2025/describe.ts: describe
sim/systems/dns-2025/dns-service:
  sim/systems/dns-2025/dns-service.ts: dnsService, type DnsSetup, type DnsState, type EmptySpell, type LateAct
sim/systems/dns-2025/enactor:
  sim/systems/dns-2025/enactor.ts: enactor
sim/systems/dns-2025/hosted-zone:
  sim/systems/dns-2025/hosted-zone.ts: addressesOf, type HostedZone, newZone, point, remove, restore, store
sim/systems/dns-2025/load-balancer:
  sim/systems/dns-2025/load-balancer.ts: type BalancerSetup, type BalancerState, loadBalancer
sim/systems/dns-2025/messages:
  sim/systems/dns-2025/messages.ts: type Beat, type Change, type Deleted, type DeletePlans, type DnsEffects, type DnsMessage, type Fetch, type Fetched, type Forward, type Halt, type List, type Listed, type Logged, type LookedUp, type LookUp, type Outcome, type OwnMessage, type Point, type Pointed, type Reply, type Restore, type Store, type Stored
sim/systems/dns-2025/operator:
  sim/systems/dns-2025/operator.ts: operator, type OperatorSetup, type OperatorState
sim/systems/dns-2025/planner:
  sim/systems/dns-2025/planner.ts: planner, type PlannerSetup, type PlannerState
sim/systems/dns-2025/questions:
  sim/systems/dns-2025/questions.ts: ask, type EnactorSetup, type EnactorState, nextNumber, sendAgain
sim/systems/dns-2025/setting-texts:
  sim/systems/dns-2025/system.ts: changed, shown
sim/systems/dns-2025/settings:
  sim/systems/dns-2025/settings.ts: type Config, configure, regionalOf, settings
sim/systems/dns-2025/system:
  scenarios/systems/dns-2025.ts: dns2025
  sim/systems/dns-2025/system.ts: dnsMachine, enactorMachine
sim/systems/dns-2025/table: sim/former
sim/systems/dynamo/anti-entropy:
  sim/systems/dynamo/anti-entropy.ts: compareWithOne, onCompare, onLeaves, onRepair
sim/systems/dynamo/bugs:
  sim/systems/dynamo/bugs.ts: type Bug, bugs
sim/systems/dynamo/coordination:
  sim/systems/dynamo/coordination.ts: answeredBy, answersOf, askAll, askOthers, beginCall, endCall, isOpen, timerOf
sim/systems/dynamo/describe:
  sim/systems/dynamo/describe.ts: describe
sim/systems/dynamo/detection:
  sim/systems/dynamo/detection.ts: noteSign, noteSilence, probe
sim/systems/dynamo/driver:
  sim/systems/dynamo/driver.ts: dynamoDriver
sim/systems/dynamo/hand-off:
  sim/systems/dynamo/hand-off.ts: handOff, onHandedOff, onHandOff
sim/systems/dynamo/load-balancer:
  sim/systems/dynamo/load-balancer.ts: loadBalancer
sim/systems/dynamo/membership:
  sim/systems/dynamo/membership.ts: gossip, join, onGossip
sim/systems/dynamo/messages:
  sim/systems/dynamo/messages.ts: type Compare, type DynamoEffects, type DynamoMessage, type DynamoRecord, type Forward, type Found, type Gossip, type HandedOff, type HandOff, type Item, type Leaves, type Ping, type Read, type Repair, type Store, type Stored, type Taken
sim/systems/dynamo/naming:
  sim/systems/dynamo/naming.ts: nextName, recallVersions
sim/systems/dynamo/node:
  sim/systems/dynamo/node.ts: node
sim/systems/dynamo/preference-list:
  sim/systems/dynamo/preference-list.ts: homesOf, preferenceList, rangeOf, targetsFor, targetsOf
sim/systems/dynamo/reading:
  sim/systems/dynamo/reading.ts: coordinateRead, onFound, onSilentRead, type ReadAsked
sim/systems/dynamo/requests:
  sim/systems/dynamo/requests.ts: onNotTaken, onRequest, onTaken, type Supported
sim/systems/dynamo/settings:
  sim/systems/dynamo/settings.ts: type Config, configure, settings
sim/systems/dynamo/state:
  sim/systems/dynamo/state.ts: type Asked, buggy, type Coordinated, type KeptKey, type NodeSetup, type NodeState, type PassedOn, type Target
sim/systems/dynamo/storage:
  sim/systems/dynamo/storage.ts: carryOut, forget, heldOf, keep, treeDepth
sim/systems/dynamo/system:
  sim/systems/dynamo/system.ts: dynamo
sim/systems/dynamo/versions:
  sim/systems/dynamo/versions.ts: type Context, contextOf, contextText, fastestOf, hashOf, isNews, isSame, nameOf, reconciled, together, type Version, type Versions
sim/systems/dynamo/writing:
  sim/systems/dynamo/writing.ts: coordinateWrite, onSilentWrite, onStored, type WriteAsked
sim/systems/dynamodb/admission/adaptive-capacity:
  sim/systems/dynamodb/admission/adaptive-capacity.ts: capacityReport, nextAllocations, onCapacitySet, type TableUse
sim/systems/dynamodb/admission/adaptive-share:
  sim/systems/dynamodb/admission/adaptive-share.ts: adaptiveShares, type ControllerSettings, equalShare, type PartitionPeriod, partitionsFor, staticShares
sim/systems/dynamodb/admission/allocation: sim/former
sim/systems/dynamodb/admission/awaiting-tokens:
  sim/systems/dynamodb/admission/awaiting-tokens.ts: account, decide, type Decided, mayWait
sim/systems/dynamodb/admission/bugs:
  sim/systems/dynamodb/admission/bugs.ts: type AdmissionBug, admissionBugs
sim/systems/dynamodb/admission/burst-bucket:
  sim/systems/dynamodb/admission/burst-bucket.ts: admit, burstBucket, type BurstBucket, type BurstSettings, chargeMore, type PaidBy, reallocate, returnUnused, type Surroundings, tokensOf
sim/systems/dynamodb/admission/demand:
  sim/systems/dynamodb/admission/demand.ts: costOf, type Demand, demandOf, type Direction, directionOf, estimateOf, isPaid, type Rates
sim/systems/dynamodb/admission/describe-admission:
  sim/systems/dynamodb/admission/describe-admission.ts: describeAdmission
sim/systems/dynamodb/admission/division:
  sim/systems/dynamodb/admission/division.ts: noteNewcomer, noteSplits, takeRates
sim/systems/dynamodb/admission/global-admission-control:
  sim/systems/dynamodb/admission/global-admission-control.ts: capacityOf, globalAdmissionControl, type GlobalAdmissionSetup, type GlobalAdmissionState, onAskTokens, onRatesChanged
sim/systems/dynamodb/admission/local-tokens:
  sim/systems/dynamodb/admission/local-tokens.ts: expire, freshTable, type LocalTokens, reportOf, type RouterTable, takeTokens, vendItself, type Waiting
sim/systems/dynamodb/admission/messages:
  sim/systems/dynamodb/admission/messages.ts: type AdmissionMessage, type AskTokens, type CapacityReport, type CapacitySet, type NodeRoom, type PartitionUse, type RatesChanged, type TableRates, type TokenGrant, type TokenReport, type Tokens
sim/systems/dynamodb/admission/node-admission:
  sim/systems/dynamodb/admission/node-admission.ts: bucketsOf, closePartition, evenShare, nodeAdmission, type NodeAdmission, openPartition, type PartitionBuckets, setAllocation, watchOf
sim/systems/dynamodb/admission/on-demand-growth:
  sim/systems/dynamodb/admission/on-demand-growth.ts: grow, growthLimit, type OnDemandGrowth, onDemandGrowth
sim/systems/dynamodb/admission/partition-admission:
  sim/systems/dynamodb/admission/partition-admission.ts: admit, chargeNode, observe, type PartitionDemand, roomOf, settle
sim/systems/dynamodb/admission/partition-watch:
  sim/systems/dynamodb/admission/partition-watch.ts: isForgotten, noteConsumed, noteRefused, type PartitionWatch, partitionWatch, useOf, type Watched
sim/systems/dynamodb/admission/router-admission:
  sim/systems/dynamodb/admission/router-admission.ts: admitAtRouter, onTokens, reportConsumed, type RouterAdmission, routerAdmission, type RouterAdmissionEffects, settleAtRouter, stopWaiting
sim/systems/dynamodb/admission/settings:
  sim/systems/dynamodb/admission/settings.ts: type AdmissionConfig, admissionSettings, hasBug
sim/systems/dynamodb/admission/table-tokens:
  sim/systems/dynamodb/admission/table-tokens.ts: changeTableRate, forgetHolder, type Holder, tableTokens, type TableTokens, vend, type Vended
sim/systems/dynamodb/admission/throttles:
  sim/systems/dynamodb/admission/throttles.ts: type Limit, throttle, type Throttled
sim/systems/dynamodb/admission/throughput-window:
  sim/systems/dynamodb/admission/throughput-window.ts: aboveFor, consume, isSilent, meanOver, throughputWindow, type ThroughputWindow, type WindowSettings
sim/systems/dynamodb/admission/token-bucket:
  sim/systems/dynamodb/admission/token-bucket.ts: available, changeRate, charge, emptyBucket, fullBucket, giveBack, holds, refill, take, type TokenBucket
sim/systems/dynamodb/admission/token-server:
  sim/systems/dynamodb/admission/token-server.ts: tokenServerOf
sim/systems/dynamodb/archive/archive:
  sim/systems/dynamodb/archive/archive.ts: archive, type ArchiveState, type Stored
sim/systems/dynamodb/auto-scaling/auto-scaling:
  sim/systems/dynamodb/auto-scaling/auto-scaling.ts: autoScaling, type AutoScalingSetup
sim/systems/dynamodb/auto-scaling/messages:
  sim/systems/dynamodb/auto-scaling/messages.ts: type AskConsumed, type Consumed, describeScaling, type ScalingMessage, type UpdateRefused, type UpdateTable
sim/systems/dynamodb/auto-scaling/settings:
  sim/systems/dynamodb/auto-scaling/settings.ts: scalingSettings
sim/systems/dynamodb/auto-scaling/target-tracking:
  sim/systems/dynamodb/auto-scaling/target-tracking.ts: type ScalingPolicy, tracked
sim/systems/dynamodb/bugs:
  sim/systems/dynamodb/bugs.ts: type Bug, bugs, type FleetBug, fleetBugs, type GroupBug, groupBugs
sim/systems/dynamodb/charge:
  sim/systems/dynamodb/charge.ts: type Charge, isAlone, sumOf
sim/systems/dynamodb/config:
  sim/systems/dynamodb/config.ts: type Config, configure, settings
sim/systems/dynamodb/control-plane/balancing:
  sim/systems/dynamodb/control-plane/balancing.ts: chooseMove, type Fleet, type Move
sim/systems/dynamodb/control-plane/boosts:
  sim/systems/dynamodb/control-plane/boosts.ts: onBoostsTimer, onCapacityReport
sim/systems/dynamodb/control-plane/changing-tables:
  sim/systems/dynamodb/control-plane/changing-tables.ts: judged, onAccepted, onChangeTimer, onUpdateTable, planChanges, tellRates
sim/systems/dynamodb/control-plane/control-plane:
  sim/systems/dynamodb/control-plane/control-plane.ts: controlPlane
sim/systems/dynamodb/control-plane/control-state:
  sim/systems/dynamodb/control-plane/control-state.ts: type CapacityState, type ControlEffects, type ControlRecord, type ControlSetup, type ControlState, type DrainOrder, type FleetSetup, freshControl, hasFleet, type NodeSpec, type Repair, type UpdatesState
sim/systems/dynamodb/control-plane/decreases:
  sim/systems/dynamodb/control-plane/decreases.ts: decreasedAgain, type Decreases, decreasesToday, nextDecrease
sim/systems/dynamodb/control-plane/describe-healing:
  sim/systems/dynamodb/control-plane/describe-healing.ts: describeHealing
sim/systems/dynamodb/control-plane/healing-bugs:
  sim/systems/dynamodb/control-plane/healing-bugs.ts: healingBugs
sim/systems/dynamodb/control-plane/health:
  sim/systems/dynamodb/control-plane/health.ts: isWell, onHealthTimer, onNodeHealth
sim/systems/dynamodb/control-plane/index-modes:
  sim/systems/dynamodb/control-plane/index-modes.ts: unlikeTheirTables
sim/systems/dynamodb/control-plane/index-quotas:
  sim/systems/dynamodb/control-plane/index-quotas.ts: beyondIndexQuotas
sim/systems/dynamodb/control-plane/move-under-way:
  sim/systems/dynamodb/control-plane/move-under-way.ts: type MoveUnderWay
sim/systems/dynamodb/control-plane/moves:
  sim/systems/dynamodb/control-plane/moves.ts: movedTo, onNodeLoad, onReplicaMoved, relieve, seeMovesThrough
sim/systems/dynamodb/control-plane/pending-split:
  sim/systems/dynamodb/control-plane/control-state.ts: type PendingSplit
sim/systems/dynamodb/control-plane/quotas:
  sim/systems/dynamodb/control-plane/quotas.ts: checkQuotas, provisionedRates, quotaExceeded, type QuotaExceeded
sim/systems/dynamodb/control-plane/repairs:
  sim/systems/dynamodb/control-plane/repairs.ts: onAskReplica
sim/systems/dynamodb/control-plane/settings:
  sim/systems/dynamodb/control-plane/settings.ts: healingSettings
sim/systems/dynamodb/control-plane/split-bugs:
  sim/systems/dynamodb/control-plane/split-bugs.ts: splitBugs
sim/systems/dynamodb/control-plane/split-settings:
  sim/systems/dynamodb/control-plane/split-settings.ts: splitSettings
sim/systems/dynamodb/control-plane/splits:
  sim/systems/dynamodb/control-plane/splits.ts: onSplitTimer, onSplitWanted
sim/systems/dynamodb/control-plane/table-changes:
  sim/systems/dynamodb/control-plane/table-changes.ts: judgeChanges, type JudgedChange, type TableChange
sim/systems/dynamodb/control-plane/updates:
  sim/systems/dynamodb/control-plane/updates.ts: drainAt, isUpdated, planDrains
sim/systems/dynamodb/deploying/control:
  sim/systems/dynamodb/deployment/control.ts: controlMachines, controlPlacements
sim/systems/dynamodb/deploying/front:
  sim/systems/dynamodb/deployment/front.ts: frontMachines, frontPlacements
sim/systems/dynamodb/deploying/region:
  sim/systems/dynamodb/deployment/region.ts: deployRegions
sim/systems/dynamodb/deploying/replicators:
  sim/systems/dynamodb/deployment/replicators.ts: replicatorMachines, replicatorPlacements
sim/systems/dynamodb/deploying/router-setup:
  sim/systems/dynamodb/deployment/router-setup.ts: routerSetup
sim/systems/dynamodb/deploying/size:
  sim/systems/dynamodb/deployment/size.ts: addressOf, archiveAddress, controlAddress, derivedIn, helpersIn, ofRegion, routerName, routersFrom, type Size, specsOf, streamServers, type Transacting, upTo
sim/systems/dynamodb/deploying/storage:
  sim/systems/dynamodb/deployment/storage.ts: storageMachines, storagePlacements
sim/systems/dynamodb/deploying/streams:
  sim/systems/dynamodb/deployment/streams.ts: streamMachines, streamPlacements
sim/systems/dynamodb/deploying/transactions:
  sim/systems/dynamodb/deployment/transactions.ts: allRouters, coordinatorsFrom, managersFrom, transactionMachines, transactionPlacements
sim/systems/dynamodb/deployment/control:
  sim/systems/dynamodb/deployment/control.ts: controlMachines, controlPlacements
sim/systems/dynamodb/deployment/front:
  sim/systems/dynamodb/deployment/front.ts: frontMachines, frontPlacements
sim/systems/dynamodb/deployment/region:
  sim/systems/dynamodb/deployment/region.ts: deployRegions
sim/systems/dynamodb/deployment/replicators:
  sim/systems/dynamodb/deployment/replicators.ts: replicatorMachines, replicatorPlacements
sim/systems/dynamodb/deployment/router-setup:
  sim/systems/dynamodb/deployment/router-setup.ts: routerSetup
sim/systems/dynamodb/deployment/size:
  sim/systems/dynamodb/deployment/size.ts: addressOf, archiveAddress, controlAddress, derivedIn, helpersIn, ofRegion, routerName, routersFrom, type Size, specsOf, streamServers, type Transacting, upTo
sim/systems/dynamodb/deployment/storage:
  sim/systems/dynamodb/deployment/storage.ts: storageMachines, storagePlacements
sim/systems/dynamodb/deployment/stored:
  sim/systems/dynamodb/deployment/stored.ts: checkpointOf, storable, storedAt, storedBy, type StoredItems
sim/systems/dynamodb/deployment/streams:
  sim/systems/dynamodb/deployment/streams.ts: streamMachines, streamPlacements
sim/systems/dynamodb/deployment/transactions:
  sim/systems/dynamodb/deployment/transactions.ts: allRouters, coordinatorsFrom, managersFrom, transactionMachines, transactionPlacements
sim/systems/dynamodb/derived:
  sim/systems/dynamodb/derived.ts: type Derived, derivedOf, streamName, streamSince
sim/systems/dynamodb/describe:
  sim/systems/dynamodb/describe.ts: describe
sim/systems/dynamodb/documents/binary:
  sim/systems/dynamodb/documents/binary.ts: bytesOf, hexOf
sim/systems/dynamodb/documents/change:
  sim/systems/dynamodb/documents/change.ts: type Changed, changeDocument, type DocumentChange
sim/systems/dynamodb/documents/comparing:
  sim/systems/dynamodb/documents/comparing.ts: areEqual, compareValues, elementsOf, typeOf, type ValueType
sim/systems/dynamodb/documents/condition:
  sim/systems/dynamodb/documents/condition.ts: satisfies
sim/systems/dynamodb/documents/document:
  sim/systems/dynamodb/documents/document.ts: type AttributeValue, type Document
sim/systems/dynamodb/documents/expression:
  sim/systems/dynamodb/documents/expression.ts: type Comparator, type Condition, type NewValue, type Operand, type Path, type UpdateAction
sim/systems/dynamodb/documents/expression-reader:
  sim/systems/dynamodb/documents/expression-reader.ts: ExpressionReader, pathText, type Problem
sim/systems/dynamodb/documents/item-size:
  sim/systems/dynamodb/documents/item-size.ts: documentSize, valueSize
sim/systems/dynamodb/documents/key-text:
  sim/systems/dynamodb/documents/key-text.ts: keyText, keyTexts
sim/systems/dynamodb/documents/number:
  sim/systems/dynamodb/documents/number.ts: addNumbers, compareNumbers, negated, type Spelled, spelledNumber
sim/systems/dynamodb/documents/operand-checks:
  sim/systems/dynamodb/documents/operand-checks.ts: checkBounds, checkDistinct, checkOrdered, functionCondition, hasCount, isConditionFunction, noOperand, notePathWanted, noteType, sizeOperand
sim/systems/dynamodb/documents/parse-condition:
  sim/systems/dynamodb/documents/parse-condition.ts: parseCondition
sim/systems/dynamodb/documents/parse-projection:
  sim/systems/dynamodb/documents/read-expressions.ts: parseProjection
sim/systems/dynamodb/documents/parse-update:
  sim/systems/dynamodb/documents/parse-update.ts: parseUpdate
sim/systems/dynamodb/documents/partiql/parse-statement:
  sim/systems/dynamodb/documents/partiql/parse-statement.ts: parseStatement
sim/systems/dynamodb/documents/partiql/read-operand:
  sim/systems/dynamodb/documents/partiql/read-operand.ts: members, readGiven, readPath
sim/systems/dynamodb/documents/partiql/read-set:
  sim/systems/dynamodb/documents/partiql/read-set.ts: readSet
sim/systems/dynamodb/documents/partiql/read-where:
  sim/systems/dynamodb/documents/partiql/read-where.ts: readCondition
sim/systems/dynamodb/documents/partiql/statement:
  sim/systems/dynamodb/documents/partiql/statement.ts: type Delete, type Exists, type Insert, type Order, type Returning, type Select, type Statement, type Update
sim/systems/dynamodb/documents/partiql/statement-reader:
  sim/systems/dynamodb/documents/partiql/statement-reader.ts: StatementReader
sim/systems/dynamodb/documents/partiql/statement-requests:
  sim/systems/dynamodb/documents/partiql/statement-requests.ts: itemNamed, type KeyNames, selected, type Selection, selectionOf, writeOf
sim/systems/dynamodb/documents/path:
  sim/systems/dynamodb/documents/path.ts: attributeOf, byStep, elementOf, setAttribute, valueAt
sim/systems/dynamodb/documents/paths-apart:
  sim/systems/dynamodb/documents/paths-apart.ts: clashOf
sim/systems/dynamodb/documents/paths-in:
  sim/systems/dynamodb/documents/paths-in.ts: pathsInCondition, pathsInUpdate
sim/systems/dynamodb/documents/project:
  sim/systems/dynamodb/documents/project.ts: projected
sim/systems/dynamodb/documents/read-expressions:
  sim/systems/dynamodb/documents/read-expressions.ts: type ExpressionParameter, type ExpressionParameters, type Expressions, readExpressions
sim/systems/dynamodb/documents/read-value:
  sim/systems/dynamodb/documents/read-value.ts: mapOf, readDocument, readValue, textOf
sim/systems/dynamodb/documents/reserved-words:
  sim/systems/dynamodb/documents/reserved-words.ts: isReserved
sim/systems/dynamodb/documents/substitutions:
  sim/systems/dynamodb/documents/substitutions.ts: definedName, definedValue, type Substitutions, substitutions
sim/systems/dynamodb/documents/tokens:
  sim/systems/dynamodb/documents/tokens.ts: type TokenKind, Tokens
sim/systems/dynamodb/documents/update:
  sim/systems/dynamodb/documents/update.ts: updated
sim/systems/dynamodb/documents/validation-error:
  sim/systems/dynamodb/documents/validation-error.ts: BareValidationError, SerializationError, ValidationError
sim/systems/dynamodb/driver:
  sim/systems/dynamodb/driver.ts: dynamodbDriver
sim/systems/dynamodb/errors:
  sim/systems/dynamodb/errors.ts: type CancellationReason, type Refusal, type Throttle, type ThrottlingReason
sim/systems/dynamodb/fleet:
  scenarios/systems/dynamodb.ts: dynamodb, fleet
  sim/systems/dynamodb/system.ts: type DynamoOptions
  sim/systems/dynamodb/fleet.ts: type FleetOptions
sim/systems/dynamodb/former:
  sim/systems/dynamodb/storage-node/node-state.ts: type Asked, type DelegatedLease as Cover, type DelegatedLease, freshNode, hosts, type NodeEffects, type NodeState, type Peer, peerOf, routeOf
  sim/systems/dynamodb/request-path/state.ts: type BatchUnderWay, type LeaderHint as Belief, buggy, bytesRead, forget, hasMetadata, type LeaderHint, type PageWalk, type PassedTransaction, type Pending, pendingFor, type RouterEffects, type RouterSetup, type RouterState, tablesOf, withTables
  sim/systems/dynamodb/messages/nodes.ts: type Heartbeat as Beat, type HeartbeatReply as BeatReply, type Covered, type Follow, type Heartbeat, type HeartbeatReply, type NodeHealth, type NodeLoad, type Offered, type PartitionSize, type SplitWanted, type Uncover, type Unfollow
  sim/systems/dynamodb/request-path/leader-hints.ts: leaderHintOf as beliefOf, believeIn, isSilent, lastHeard, nextMember, noteLastHeard as noteVoice, pickReplica
  sim/systems/dynamodb/messages/transactions.ts: type CancelPart, type CommitPart, type FinishTransaction, type PartAction, type PreparedPart, type PreparePart, type ReadPart, type Stalled, type Timestamp as Stamp, type Timestamp, type TransactionId, type TransactionMessage, type TransactionPart, type WritePart, type WriteTogether
  sim/systems/dynamodb/index-propagation/index-queues.ts: type IndexQueue as Feed, type Propagating, type Sending
  sim/systems/dynamodb/storage-node/delegated-leases.ts: forgetFollower, giveUpLeader, leaseFor, loseDelegatedLease as loseCover, onCovered, onFollow, onUncover, onUnfollow
  sim/systems/dynamodb/streams/partition-shards.ts: freshPartitionShards as freshShelf, isOld, shardsOn, takeIn, trim
  sim/systems/dynamodb/transactions/timestamps.ts: isOfTransaction, singleAfter, timestampAfter as stampAfter, timestampAt as stampAt, takenAt, timestampAfter, timestampAt
  sim/systems/dynamodb/storage-node/heartbeats.ts: onHeartbeat as onBeat, onHeartbeatReply as onBeatReply, onHeartbeatTimer as onBeatTimer
  sim/systems/dynamodb/streams/shards.ts: type Shard, type PartitionShards as Shelf
sim/systems/dynamodb/global-tables/bugs:
  sim/systems/dynamodb/global-tables/bugs.ts: globalTableBugs
sim/systems/dynamodb/global-tables/conflicts:
  sim/systems/dynamodb/global-tables/conflicts.ts: meetsAnotherRegion, noteOrigin
sim/systems/dynamodb/global-tables/reading-here:
  sim/systems/dynamodb/global-tables/reading-here.ts: answerHere, onAskLogPosition, onLogPosition, onPageHere, onReadsHereTimer, readHere, takesTheirWord
sim/systems/dynamodb/global-tables/regional-replica:
  sim/systems/dynamodb/global-tables/regional-replica.ts: type RegionalReplica
sim/systems/dynamodb/global-tables/regions:
  sim/systems/dynamodb/global-tables/regions.ts: globalTable, isIn, otherRegionsOf, regionalTable, regionOf, regionsOf, type RegionZones, withReplicas
sim/systems/dynamodb/global-tables/replica-here:
  sim/systems/dynamodb/global-tables/replica-here.ts: nearReplica, passOver, replicaHere
sim/systems/dynamodb/global-tables/replicating:
  sim/systems/dynamodb/global-tables/replicating.ts: freshReplicating, isReplicateTimer, onReplicated, onReplicateTimer, replicate
sim/systems/dynamodb/global-tables/replication:
  sim/systems/dynamodb/global-tables/replication.ts: type Replicating, type Replication
sim/systems/dynamodb/global-tables/settings:
  sim/systems/dynamodb/global-tables/settings.ts: globalTableSettings
sim/systems/dynamodb/global-tables/stream-readers:
  sim/systems/dynamodb/global-tables/stream-readers.ts: besideReplication
sim/systems/dynamodb/global-tables/strong-tables:
  sim/systems/dynamodb/global-tables/strong-tables.ts: byTurns, patientOverRegions, refuseUnlikely
sim/systems/dynamodb/global-tables/tombstones:
  sim/systems/dynamodb/global-tables/tombstones.ts: comesTooLate, forgottenBefore, isOfRegions, mayForget
sim/systems/dynamodb/global-tables/versioning:
  sim/systems/dynamodb/global-tables/versioning.ts: forgetsVersion, replicatedOutcome, versioned
sim/systems/dynamodb/global-tables/versions:
  sim/systems/dynamodb/global-tables/versions.ts: isNewer, nextVersion, type Version
sim/systems/dynamodb/hardware:
  sim/systems/dynamodb/hardware.ts: betweenRegions, overRegions, storageDisk
  sim/parts/region.ts: region
sim/systems/dynamodb/index-propagation/back-pressure:
  sim/systems/dynamodb/index-propagation/back-pressure.ts: fullIndex, mostWaiting
sim/systems/dynamodb/index-propagation/backfill:
  sim/systems/dynamodb/index-propagation/backfill.ts: creating, logOnce, scanOn
sim/systems/dynamodb/index-propagation/bugs:
  sim/systems/dynamodb/index-propagation/bugs.ts: indexBugs
sim/systems/dynamodb/index-propagation/collection-limit:
  sim/systems/dynamodb/index-propagation/collection-limit.ts: cutFor, growthBy, isCollectionFull
sim/systems/dynamodb/index-propagation/creation:
  sim/systems/dynamodb/index-propagation/creation.ts: begun, deleted, isBegun, isDeleted, isPassedOn, scanned
sim/systems/dynamodb/index-propagation/deletion:
  sim/systems/dynamodb/index-propagation/deletion.ts: isOver
sim/systems/dynamodb/index-propagation/document-entries:
  sim/systems/dynamodb/index-propagation/document-entries.ts: shownOfDocument, whyNotIndexed
sim/systems/dynamodb/index-propagation/entries:
  sim/systems/dynamodb/index-propagation/entries.ts: countOf, entryChange, type EntryChange, type Image, keyOfEntry, shownBy, unitsOf
  sim/systems/dynamodb/index-propagation/shown.ts: type Shown
sim/systems/dynamodb/index-propagation/feeds: sim/systems/dynamodb/former
sim/systems/dynamodb/index-propagation/follow-indexes:
  sim/systems/dynamodb/index-propagation/follow-indexes.ts: followIndexes, onIndexAnswer
sim/systems/dynamodb/index-propagation/gone-entries:
  sim/systems/dynamodb/index-propagation/gone-entries.ts: applyPurge, countGone, isGone
sim/systems/dynamodb/index-propagation/index-keys:
  sim/systems/dynamodb/index-propagation/index-keys.ts: keyBytes, keyIn, namesIn
sim/systems/dynamodb/index-propagation/index-queues:
  sim/systems/dynamodb/index-propagation/index-queues.ts: type IndexQueue, type Propagating, type Sending
sim/systems/dynamodb/index-propagation/local-indexes:
  sim/systems/dynamodb/index-propagation/local-indexes.ts: collectionBytes, hasLocals, keepLocals, localEntries, weightOf
sim/systems/dynamodb/index-propagation/locals:
  sim/systems/dynamodb/index-propagation/locals.ts: type Locals
sim/systems/dynamodb/index-propagation/propagation:
  sim/systems/dynamodb/index-propagation/propagation.ts: beginPropagating, confirmedUpTo, fedUpTo, isFedFirst
sim/systems/dynamodb/index-propagation/purging:
  sim/systems/dynamodb/index-propagation/purging.ts: armPurge, onPurgeTimer
sim/systems/dynamodb/index-propagation/purging-state:
  sim/systems/dynamodb/index-propagation/purging-state.ts: type Purging
sim/systems/dynamodb/index-propagation/sending-entries:
  sim/systems/dynamodb/index-propagation/sending-entries.ts: begin, dropSendings, onSendingTimer, sendingOf, stopPropagating, takeAnswer
sim/systems/dynamodb/index-propagation/settings:
  sim/systems/dynamodb/index-propagation/settings.ts: indexSettings
sim/systems/dynamodb/index-propagation/shown:
  sim/systems/dynamodb/index-propagation/shown.ts: type Shown
sim/systems/dynamodb/index-propagation/skewed-delay:
  sim/systems/dynamodb/index-propagation/skewed-delay.ts: type Skew, skewed
sim/systems/dynamodb/index-propagation/units-on-indexes:
  sim/systems/dynamodb/index-propagation/units-on-indexes.ts: unitsOnIndexes, unitsOnLocal
sim/systems/dynamodb/layout:
  sim/systems/dynamodb/layout.ts: layOut, type Layout, nodeName, type StorageNodeAt
sim/systems/dynamodb/leading-node:
  sim/systems/dynamodb/leading-node.ts: leadingNode
sim/systems/dynamodb/messages:
  sim/systems/dynamodb/messages.ts: type DynamoMessage, type NodeMessage, type ReplicaEffects, type ReplicaMessage
sim/systems/dynamodb/messages/group: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/messages/healing:
  sim/systems/dynamodb/messages/healing.ts: type Archived, type ArchiveMessage, type ArchiveSegment, type AskArchived, type AskReplica, type CalledOff, type GiveUp, type HealingMessage, type HostReplica, type Join, type JoinPart, type MoveReplica, type Removed, type ReplicaMoved, type Scrubbed, type Segment
sim/systems/dynamodb/messages/nodes: sim/systems/dynamodb/former
sim/systems/dynamodb/messages/own:
  sim/systems/dynamodb/messages/own.ts: type AnyRequest, type AnyTransaction, type ChangeDocument, type IndexWrite, type OwnRequest, type PagePart, type Replicate, type TransactDocuments
sim/systems/dynamodb/messages/path:
  sim/systems/dynamodb/messages/path.ts: type AllRoutes, type AskRoutes, type Forward, type LookUp, type MetadataMessage, type NodeLease, type Origin, type PassRoute, type Route, type RouteChanged, type RoutePassed, type RoutesFound, type WrongPartition
sim/systems/dynamodb/messages/records:
  sim/systems/dynamodb/messages/records.ts: type ChildGroup, type DiskRecord, type Extras, type GroupState, type Item, type LogRecord, type NodeRecord, type Order, orderKey, type TableNow
sim/systems/dynamodb/messages/tables:
  sim/systems/dynamodb/messages/tables.ts: type AskTableSteps, type SetTable, type TableIs, type TableRecord, type TableSet, type TablesMessage, type TableStep, type TableSteps
sim/systems/dynamodb/messages/transactions: sim/systems/dynamodb/former
sim/systems/dynamodb/own-request-ids:
  sim/systems/dynamodb/own-request-ids.ts: ownRequestId
sim/systems/dynamodb/partitions:
  sim/systems/dynamodb/partitions.ts: firstPeaks, partitionServes, partitionsOf, partitionsToBeginWith, peakOf, splitBytes, withPeaks
sim/systems/dynamodb/replication-group/acceptor: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/announce:
  sim/systems/dynamodb/replication-group/announce.ts: announceRoute, tellNode
sim/systems/dynamodb/replication-group/answers:
  sim/systems/dynamodb/replication-group/answers.ts: answerPending
sim/systems/dynamodb/replication-group/apply: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/archiving:
  sim/systems/dynamodb/replication-group/healing/archiving.ts: archiveIfLarge, armArchiving, onArchived, onArchiveTimer
sim/systems/dynamodb/replication-group/arm-detection: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/checksum:
  sim/systems/dynamodb/replication-group/healing/checksum.ts: checksumOf, sumOf
sim/systems/dynamodb/replication-group/commit: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/copying: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/delegation: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/detection: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/document-writes:
  sim/systems/dynamodb/replication-group/document-writes.ts: documentOutcome, isBlindChange, sizeLeft
sim/systems/dynamodb/replication-group/election: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/followed:
  sim/systems/dynamodb/replication-group/followed.ts: applyFollowed, followedBy, followedByAll
sim/systems/dynamodb/replication-group/following-the-log:
  sim/systems/dynamodb/replication-group/following-the-log.ts: followLog
sim/systems/dynamodb/replication-group/former:
  sim/parts/consensus/follower.ts: acknowledge
  sim/systems/dynamodb/replication-group/membership.ts: adoptGroup, groupOf, noteDelete
  sim/systems/dynamodb/replication-group/answers.ts: answerPending
  api/compat/replication-group.ts: type Append, applyUpTo, beginHandOver, type Candidacy, canvass, commit, handOverIfReady, indexOf, onAppend, onAppendAck, onAppendRefused, onAskCopy, onAskLeaderHealth, onAskTimeout, onCommitNotice, onDetect, onElectionTimeout, onHandOver, onHeartbeat, onHeartbeatAck, onHeartbeatTimer, onLeaderHealth, onOutdated, onPrepare, onPromised, promise, type Promised, rewind, sendBatch, sendCommitNotice, sendHeartbeats, sendPromise, stand, stepDown, takeOver, tryToServe
  sim/parts/consensus/messages.ts: type AppendAck, type AppendRefused, type AskCopy, type AskLeaderHealth, type CommitNotice, type HandOver, type Heartbeat, type HeartbeatAck, type LeaderHealth, type Outdated, type Prepare, type Recover, type RecoverAnswer
  sim/systems/dynamodb/replication-group/apply.ts: applyRecord, checkpointIfDue, writeCheckpoint
  sim/parts/consensus/step-down.ts: armDetection, runningLeases, servesOn
  sim/systems/dynamodb/messages/group.ts: type AskLogPosition, type Copy, type Drain, type LeaderNodeSilent, type LogPosition, type NotLeader, type OutOfRange, type SplitAt, type Uncovered
  sim/parts/consensus/state.ts: ballotAt, isLeading, mayStand, memberOf, type Membership, nextLsn, type Progress, type MemberRole as ReplicaRole
  sim/systems/dynamodb/replication-group/state.ts: buggy, type ReplicaState
  sim/systems/dynamodb/replication-group/transactions/read-timestamps.ts: closeBefore, isFromTheFuture, noteReading, readsLeaveTimestamps as readsLeaveStamps, readsLeaveTimestamps, readTimestampOf as readStampOf, readTimestampOf
  sim/parts/consensus/membership.ts: committedMembership, noteLogged, settleMembership, syncProgress, whyNotChange
  sim/systems/dynamodb/replication-group/delegation.ts: endDelegatedLease as endCover, endDelegatedLease, isQuiet, leaveToNodes, mayDelegate, noteCovered, noteNodeLease, onLeaderNodeSilent, onUncovered, renewDelegatedLease as renewCover, renewDelegatedLease, takeBack
  sim/parts/consensus/recovery.ts: finishRecovery, onRecover, onRecoverAnswer, recover
  sim/systems/dynamodb/replication-group/lease.ts: isLeaving, isLeavingFrom, refuse
  sim/systems/dynamodb/replication-group/parts-of-state.ts: type Joining, type Maintenance, type Moving, type PendingAnswer, type PendingPage, type PendingRead, type ReadHere, type ReadTimestamps as ReadStamps, type ReadTimestamps, type Maintenance as Upkeep, type WaitingWrite, type Weighed
  sim/systems/dynamodb/replication-group/transactions/stamping.ts: lastTimestamp as lastStamp, lastTimestamp, madeOf, nextTimestamp as nextStamp, nextTimestamp, stamped, type Stamping, stampingOf
  sim/parts/consensus/sending.ts: noteProgress, progressOf, sendNew
  sim/systems/dynamodb/replication-group/healing/copying.ts: onCopy, sendCopy
  sim/systems/dynamodb/replication-group/hand-over.ts: onDrain
  sim/parts/consensus/lease.ts: onGrant, servesUntil, wakeHeartbeats, whyRefuse
  sim/parts/consensus/hand-over.ts: onHandOverTimeout
  sim/parts/consensus/log.ts: persistRecords, putRecord
sim/systems/dynamodb/replication-group/fresh-state:
  sim/systems/dynamodb/replication-group/fresh-state.ts: freshState
sim/systems/dynamodb/replication-group/from-peers:
  sim/systems/dynamodb/replication-group/from-peers.ts: onPeer
sim/systems/dynamodb/replication-group/giving:
  sim/systems/dynamodb/replication-group/healing/snapshot-sender.ts: givePart
sim/systems/dynamodb/replication-group/group:
  sim/systems/dynamodb/replication-group/group.ts: inGroup
sim/systems/dynamodb/replication-group/hand-over: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/housekeeping:
  sim/systems/dynamodb/replication-group/housekeeping.ts: keepHouse
sim/systems/dynamodb/replication-group/join:
  sim/systems/dynamodb/replication-group/healing/join.ts: beginJoining, beReady, endJoining, giveUp, onCalledOff, onJoinPart, onJoinTimer
sim/systems/dynamodb/replication-group/leader:
  sim/systems/dynamodb/replication-group/leader.ts: onWrite
sim/systems/dynamodb/replication-group/lease: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/log-replica:
  sim/systems/dynamodb/replication-group/healing/log-replica.ts: armHealing, mayLack, onHealTimer, onJoin, unresponsive
sim/systems/dynamodb/replication-group/log-write:
  sim/systems/dynamodb/replication-group/log-write.ts: answerOnceCommitted, logAll, logWrite, newest, recordOf
sim/systems/dynamodb/replication-group/membership: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/moving:
  sim/systems/dynamodb/replication-group/healing/moving.ts: movingNow, onMoveReplica, surplusOf
sim/systems/dynamodb/replication-group/note-followed:
  sim/systems/dynamodb/replication-group/note-followed.ts: noteFollowed, onFollowedTimer
sim/systems/dynamodb/replication-group/orders:
  sim/systems/dynamodb/replication-group/orders.ts: logOrder
sim/systems/dynamodb/replication-group/outcome:
  sim/systems/dynamodb/replication-group/outcome.ts: type AnyWrite, type Found, isSingleWrite, type Outcome, type SingleWrite
sim/systems/dynamodb/replication-group/outcomes:
  sim/systems/dynamodb/replication-group/outcomes.ts: outcomeOf
sim/systems/dynamodb/replication-group/pages:
  sim/systems/dynamodb/replication-group/pages.ts: answerPage, onPage
sim/systems/dynamodb/replication-group/partition-size:
  sim/systems/dynamodb/replication-group/partition-size.ts: middleOf, reportSize, sizeOf
sim/systems/dynamodb/replication-group/parts-of-state: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/persisted:
  sim/systems/dynamodb/replication-group/replica.ts: onPersisted
sim/systems/dynamodb/replication-group/read-stamps: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/read-timestamps:
  sim/systems/dynamodb/replication-group/transactions/read-timestamps.ts: closeBefore, isFromTheFuture, noteReading, readsLeaveTimestamps, readTimestampOf
sim/systems/dynamodb/replication-group/reads:
  sim/systems/dynamodb/replication-group/reads.ts: answerRead, onFetched, onRead, onReadPart
sim/systems/dynamodb/replication-group/relaxations:
  sim/systems/dynamodb/replication-group/transactions/relaxations.ts: isOvertaken, lookedAt, mayBeOlder, mayWaitTogether, passingWrite
sim/systems/dynamodb/replication-group/replica:
  sim/systems/dynamodb/replication-group/replica.ts: replica
sim/systems/dynamodb/replication-group/replies: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/restart:
  sim/systems/dynamodb/replication-group/restart.ts: onStandFirst, startReplica
sim/systems/dynamodb/replication-group/scrub:
  sim/systems/dynamodb/replication-group/healing/scrub.ts: armScrub, onScrubbed, onScrubTimer
sim/systems/dynamodb/replication-group/sending: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/setup:
  sim/systems/dynamodb/replication-group/setup.ts: type MemberKind, type ReplicaSetup
sim/systems/dynamodb/replication-group/split:
  sim/systems/dynamodb/replication-group/split.ts: onSplitAt
sim/systems/dynamodb/replication-group/split-off:
  sim/systems/dynamodb/replication-group/split-off.ts: applySplit, hostMissed, type Split
sim/systems/dynamodb/replication-group/stalled:
  sim/systems/dynamodb/replication-group/transactions/stalled.ts: noteStalled
sim/systems/dynamodb/replication-group/stamping: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/state: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/step-down: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/stop-leading:
  sim/systems/dynamodb/replication-group/group.ts: stopLeading
sim/systems/dynamodb/replication-group/strangers:
  sim/systems/dynamodb/replication-group/healing/non-members.ts: onRemoved, turnedAway
sim/systems/dynamodb/replication-group/table-features:
  sim/systems/dynamodb/replication-group/table-features.ts: asFound, type Asked, hasFeatures, holdsBack, letGoBy, outcomeIn, turnsAway
sim/systems/dynamodb/replication-group/take-sum:
  sim/systems/dynamodb/replication-group/apply.ts: takeSum
sim/systems/dynamodb/replication-group/taking-over: sim/systems/dynamodb/replication-group/former
sim/systems/dynamodb/replication-group/timers:
  sim/systems/dynamodb/replication-group/timers.ts: onTimer
sim/systems/dynamodb/replication-group/together:
  sim/systems/dynamodb/replication-group/transactions/single-partition-transaction.ts: onWriteTogether, unfinished
sim/systems/dynamodb/replication-group/transaction-parts:
  sim/systems/dynamodb/replication-group/transactions/transaction-parts.ts: partOutcome
sim/systems/dynamodb/replication-group/waiting-parts:
  sim/systems/dynamodb/replication-group/transactions/waiting-parts.ts: isBlind, waitingFor, waitingParts
sim/systems/dynamodb/replication-group/waiting-writes:
  sim/systems/dynamodb/replication-group/transactions/waiting-writes.ts: letWait, mayWait, noLongerWaiting, sendBackWaiting
sim/systems/dynamodb/replication-group/write-units:
  sim/systems/dynamodb/replication-group/write-units.ts: chargeOf, unitsOf, unitsOfRefusal
sim/systems/dynamodb/request-path/answers:
  sim/systems/dynamodb/request-path/answers.ts: onNotLeader, onResponse
sim/systems/dynamodb/request-path/awaiting-tokens:
  sim/systems/dynamodb/request-path/awaiting-tokens.ts: awaitTokens, noLongerWaiting, watchTokens
sim/systems/dynamodb/request-path/batches:
  sim/systems/dynamodb/request-path/batches.ts: answerInBatch, batchOf, openBatch, withinAnswer
sim/systems/dynamodb/request-path/beliefs: sim/systems/dynamodb/former
sim/systems/dynamodb/request-path/by-index:
  sim/systems/dynamodb/request-path/request-router.ts: byIndex
sim/systems/dynamodb/request-path/conclude:
  sim/systems/dynamodb/request-path/conclude.ts: answerClient, conclude
sim/systems/dynamodb/request-path/entry-chunks:
  sim/systems/dynamodb/request-path/entry-chunks.ts: chunked, overlapping, type Place, spliced, startingAtOrBefore
sim/systems/dynamodb/request-path/forwarding:
  sim/systems/dynamodb/request-path/forwarding.ts: forward, forwardToPartition, hold, watch
sim/systems/dynamodb/request-path/leader-hints:
  sim/systems/dynamodb/request-path/leader-hints.ts: believeIn, isSilent, lastHeard, leaderHintOf, nextMember, noteLastHeard, pickReplica
sim/systems/dynamodb/request-path/load-balancer:
  sim/systems/dynamodb/request-path/load-balancer.ts: type BalancerSetup, type BalancerState, loadBalancer
sim/systems/dynamodb/request-path/looking-up:
  sim/systems/dynamodb/request-path/looking-up.ts: hedge, lookUp, refresh
sim/systems/dynamodb/request-path/metadata-service:
  sim/systems/dynamodb/request-path/metadata-service.ts: metadataServer
sim/systems/dynamodb/request-path/metadata-state:
  sim/systems/dynamodb/request-path/metadata-state.ts: type MetadataEffects, type MetadataSetup, type MetadataState, onTableSteps, type Passing, takeRoute
sim/systems/dynamodb/request-path/overlay-entry:
  sim/systems/dynamodb/request-path/overlay-entry.ts: overlay
sim/systems/dynamodb/request-path/paging:
  sim/systems/dynamodb/request-path/paging.ts: cursorOf, onPage, walkOf
sim/systems/dynamodb/request-path/partition-entry:
  sim/systems/dynamodb/request-path/partition-entry.ts: type EntryChunk, type PartitionEntry, type PartitionRange
sim/systems/dynamodb/request-path/partition-map:
  sim/systems/dynamodb/request-path/partition-map.ts: coversAll, emptyPartitionMap, entriesOfTable, floor, type PartitionMap, whyNotCovered, withEntries, withTable
sim/systems/dynamodb/request-path/pass-routes:
  sim/systems/dynamodb/request-path/pass-routes.ts: onConfirmed, passOn, repeat, sendOn
sim/systems/dynamodb/request-path/passing-transactions:
  sim/systems/dynamodb/request-path/passing-transactions.ts: onTransaction, onTransactionAnswer, sweepTransactions
sim/systems/dynamodb/request-path/patience:
  sim/systems/dynamodb/request-path/patience.ts: retry, sweep
sim/systems/dynamodb/request-path/request-router:
  sim/systems/dynamodb/request-path/request-router.ts: requestRouter
sim/systems/dynamodb/request-path/requests: sim/former
sim/systems/dynamodb/request-path/route-cache:
  sim/systems/dynamodb/request-path/route-cache.ts: filledCache, learn, routeOf, routesOf, soleRoute
sim/systems/dynamodb/request-path/routing:
  sim/systems/dynamodb/request-path/routing.ts: knownRoute, onRoutesFound, onWrongPartition, route
sim/systems/dynamodb/request-path/state: sim/systems/dynamodb/former
sim/systems/dynamodb/request-path/tables:
  sim/systems/dynamodb/request-path/tables.ts: onTableSteps
sim/systems/dynamodb/request-path/validation:
  sim/systems/dynamodb/request-path/validation.ts: faultOf, leavesTooMuch, refuseFaulty
sim/systems/dynamodb/sdks:
  sim/systems/dynamodb/sdks.ts: sdks
sim/systems/dynamodb/service-time:
  sim/systems/dynamodb/service-time.ts: serviceOf
sim/systems/dynamodb/settings:
  sim/systems/dynamodb/settings.ts: changed, shown, shownWithoutTables
sim/systems/dynamodb/storage-node/beats: sim/systems/dynamodb/former
sim/systems/dynamodb/storage-node/capacity:
  sim/systems/dynamodb/storage-node/capacity.ts: armCapacityReports, onAllocations, onCapacityTimer, onRatesChanged, wantSplitsForThroughput
sim/systems/dynamodb/storage-node/covers: sim/systems/dynamodb/former
sim/systems/dynamodb/storage-node/delegated-leases:
  sim/systems/dynamodb/storage-node/delegated-leases.ts: forgetFollower, giveUpLeader, leaseFor, loseDelegatedLease, onCovered, onFollow, onUncover, onUnfollow
sim/systems/dynamodb/storage-node/health:
  sim/systems/dynamodb/storage-node/storage-node.ts: reportHealth
sim/systems/dynamodb/storage-node/heartbeats:
  sim/systems/dynamodb/storage-node/heartbeats.ts: onHeartbeat, onHeartbeatReply, onHeartbeatTimer
sim/systems/dynamodb/storage-node/heavy-hitters:
  sim/systems/dynamodb/storage-node/heavy-hitters.ts: count, halve, type HeavyHitters, heavyHitters, hottest
sim/systems/dynamodb/storage-node/hosting:
  sim/systems/dynamodb/storage-node/hosting.ts: hosted, hostReplica, onDrainNode, onGiveUp, onHostingPersisted, onHostReplica, readHosting
sim/systems/dynamodb/storage-node/key-sample:
  sim/systems/dynamodb/storage-node/key-sample.ts: defaultSplitRules, emptySample, hottestShare, isolatingPoint, type KeySample, type KeySpan, movingShare, observe, type SampledAccess, splitPoint, type SplitRules, whyNotSplit
sim/systems/dynamodb/storage-node/longest-rise:
  sim/systems/dynamodb/storage-node/longest-rise.ts: longestRise
sim/systems/dynamodb/storage-node/node-setup:
  sim/systems/dynamodb/storage-node/node-setup.ts: type NodeSetup
sim/systems/dynamodb/storage-node/node-state: sim/systems/dynamodb/former
sim/systems/dynamodb/storage-node/places:
  sim/systems/dynamodb/storage-node/places.ts: placeOf, replicaHere
sim/systems/dynamodb/storage-node/requests:
  sim/systems/dynamodb/storage-node/requests.ts: onAnswer, onForward
sim/systems/dynamodb/storage-node/rooms:
  sim/systems/dynamodb/storage-node/rooms.ts: armRooms, noteLed, onNodeRoom, onRoomTimer
sim/systems/dynamodb/storage-node/routes:
  sim/systems/dynamodb/storage-node/routes.ts: newerRoutes, onRouteChanged, onRoutePassed, onTellRoutes
sim/systems/dynamodb/storage-node/split-watch:
  sim/systems/dynamodb/storage-node/split-watch.ts: armSplitWatch, onPartitionSize, onSplitWatch
sim/systems/dynamodb/storage-node/storage-node:
  sim/systems/dynamodb/storage-node/storage-node.ts: storageNode
sim/systems/dynamodb/storage-node/tables:
  sim/systems/dynamodb/storage-node/tables.ts: onTableSteps, tellReplica
sim/systems/dynamodb/streams/bugs:
  sim/systems/dynamodb/streams/bugs.ts: streamBugs
sim/systems/dynamodb/streams/change-of:
  sim/systems/dynamodb/streams/change-of.ts: changeOf, isChange
sim/systems/dynamodb/streams/consumer/apply:
  sim/systems/dynamodb/streams/consumer/apply.ts: applyRecords, failsOn, throughWith
sim/systems/dynamodb/streams/consumer/consumer:
  sim/systems/dynamodb/streams/consumer/consumer.ts: streamConsumer
sim/systems/dynamodb/streams/consumer/gathering:
  sim/systems/dynamodb/streams/consumer/gathering.ts: mayGather, wantedBy
sim/systems/dynamodb/streams/consumer/lanes:
  sim/systems/dynamodb/streams/consumer/lanes.ts: dealOut, onLaneDone, usualBatch, workInLanes
sim/systems/dynamodb/streams/consumer/polling:
  sim/systems/dynamodb/streams/consumer/polling.ts: onIterator, onRecords, onRefused, poll
sim/systems/dynamodb/streams/consumer/spec:
  sim/systems/dynamodb/streams/consumer/spec.ts: type ConsumerMistake, type ConsumerSpec
sim/systems/dynamodb/streams/consumer/state:
  sim/systems/dynamodb/streams/consumer/state.ts: type Batch, type ConsumerEffects, type ConsumerRecord, type ConsumerSetup, type ConsumerState, type Lane, progressOf, type Reading, type Totals
sim/systems/dynamodb/streams/consumer/working:
  sim/systems/dynamodb/streams/consumer/working.ts: beginBatch, finishShard, onBatchReplicated, onWorkDone
sim/systems/dynamodb/streams/describe-streams:
  sim/systems/dynamodb/streams/describe-streams.ts: describeStream
sim/systems/dynamodb/streams/facts:
  sim/systems/dynamodb/streams/facts.ts: type StreamApplied, type StreamReadRefused
sim/systems/dynamodb/streams/follow-stream:
  sim/systems/dynamodb/streams/follow-stream.ts: followStream, onStreamKept, onStreamTimer
sim/systems/dynamodb/streams/homes:
  sim/systems/dynamodb/streams/homes.ts: homeOf, isRoot, partitionOf, shardId
sim/systems/dynamodb/streams/messages:
  sim/systems/dynamodb/streams/messages.ts: type GetIterator, type GetRecords, type Image, type IteratorGiven, type IteratorType, type ListShards, type ShardInfo, type ShardIterator, type Shards, type ShardSplit, type StreamAppend, type StreamKept, type StreamMessage, type StreamRecord, type StreamRecords, type StreamRefused
sim/systems/dynamodb/streams/packed:
  sim/systems/dynamodb/streams/packed.ts: copyOf, type Held, heldBehind, type Packing, packOld
sim/systems/dynamodb/streams/partition-shards:
  sim/systems/dynamodb/streams/partition-shards.ts: freshPartitionShards, isOld, shardsOn, takeIn, trim
sim/systems/dynamodb/streams/publishing:
  sim/systems/dynamodb/replication-group/state.ts: type Publishing
sim/systems/dynamodb/streams/readers:
  sim/systems/dynamodb/streams/readers.ts: admitReader, type Readers
sim/systems/dynamodb/streams/reading:
  sim/systems/dynamodb/streams/reading.ts: giveIterator, giveRecords, numberOf
sim/systems/dynamodb/streams/server-state:
  sim/systems/dynamodb/streams/server-state.ts: type StreamDiskRecord, type StreamServerEffects, type StreamServerSetup, type StreamServerState
sim/systems/dynamodb/streams/settings:
  sim/systems/dynamodb/streams/settings.ts: streamSettings
sim/systems/dynamodb/streams/shards:
  sim/systems/dynamodb/streams/shards.ts: type Packed, type PartitionShards, type Shard, type StreamCheckpoint
sim/systems/dynamodb/streams/shelf: sim/systems/dynamodb/former
sim/systems/dynamodb/streams/stream-server:
  sim/systems/dynamodb/streams/stream-server.ts: streamServer
sim/systems/dynamodb/system:
  scenarios/systems/dynamodb.ts: dynamodb, fleet
  sim/systems/dynamodb/system.ts: type DynamoOptions
  sim/systems/dynamodb/fleet.ts: type FleetOptions
sim/systems/dynamodb/table-life/at-replicas:
  sim/systems/dynamodb/table-life/at-replicas.ts: adoptTable, applyTable, onTableIs
sim/systems/dynamodb/table-life/changed-capacity:
  sim/systems/dynamodb/table-life/changed-capacity.ts: changedRates
sim/systems/dynamodb/table-life/changed-indexes:
  sim/systems/dynamodb/table-life/changed-indexes.ts: withIndexesOf
sim/systems/dynamodb/table-life/decided-tables:
  sim/systems/dynamodb/table-life/decided-tables.ts: type DecidedTables
sim/systems/dynamodb/table-life/deciding:
  sim/systems/dynamodb/table-life/deciding.ts: onAskTableSteps, onSetTable, onTablePersisted, readTables, tellHowMany
sim/systems/dynamodb/table-life/following:
  sim/systems/dynamodb/table-life/following.ts: askForTables, type FollowedTables, followTables
sim/systems/dynamodb/tables:
  sim/systems/dynamodb/tables.ts: type Capacity, type DocumentKeys, doorOf, type ExpirySpec, holdsAll, type IndexSpec, indexTable, isGlobal, isIndexTable, type KeyAttribute, replicaOn, soleTable, type StreamSpec, type StrongSpec, type TableSpec, withIndexTables
sim/systems/dynamodb/time-to-live/bugs:
  sim/systems/dynamodb/time-to-live/bugs.ts: expiryBugs
sim/systems/dynamodb/time-to-live/expiry:
  sim/systems/dynamodb/time-to-live/expiry.ts: delayOf, expiryOf, expiryOfDocument, hasExpired
sim/systems/dynamodb/time-to-live/facts:
  sim/client/facts.ts: type ItemExpired
sim/systems/dynamodb/time-to-live/removing:
  sim/systems/dynamodb/time-to-live/removing.ts: armExpiry, onExpiryTimer
sim/systems/dynamodb/time-to-live/settings:
  sim/systems/dynamodb/time-to-live/settings.ts: expirySettings
sim/systems/dynamodb/transactions/asking:
  sim/systems/dynamodb/transactions/asking.ts: answered, ask, sweepAsks
sim/systems/dynamodb/transactions/at-once:
  sim/systems/dynamodb/transactions/at-once.ts: askAtOnce, mayGoAtOnce, toldAtOnce
sim/systems/dynamodb/transactions/bugs:
  sim/systems/dynamodb/transactions/bugs.ts: transactionBugs
sim/systems/dynamodb/transactions/coordinator:
  sim/systems/dynamodb/transactions/coordinator.ts: transactionCoordinator
sim/systems/dynamodb/transactions/coordinator-state:
  sim/systems/dynamodb/transactions/coordinator-state.ts: type About, type Ask, type Asker, buggy, type CoordinatorEffects, type CoordinatorSetup, type CoordinatorState, type Detail, type PartAnswer, type Reading, type Running
sim/systems/dynamodb/transactions/describe-transactions:
  sim/systems/dynamodb/describe.ts: describeTransactions
sim/systems/dynamodb/transactions/finishing:
  sim/systems/dynamodb/transactions/finishing.ts: onFinish, release
sim/systems/dynamodb/transactions/following:
  sim/systems/dynamodb/transactions/following.ts: follow
sim/systems/dynamodb/transactions/ledger:
  sim/systems/dynamodb/transactions/ledger.ts: entryOf, entryText, isLedger, isSameBody, type LedgerAction, type LedgerEntry, ledgerGet, ledgerOf, ledgerPut, ledgerSpec, ledgerTable, unnumbered
sim/systems/dynamodb/transactions/ledger-answers:
  sim/systems/dynamodb/transactions/ledger-answers.ts: onLedgerAnswer
sim/systems/dynamodb/transactions/part-answers:
  sim/systems/dynamodb/transactions/part-answers.ts: detailOf, detailsOf, isComplete, partAnswerOf, reasonOf, reasonsOf
sim/systems/dynamodb/transactions/reading:
  sim/systems/dynamodb/transactions/reading.ts: dropOld, onReadAnswer, onTransactGet
sim/systems/dynamodb/transactions/recording:
  sim/systems/dynamodb/transactions/recording.ts: complete, create, decide, write
sim/systems/dynamodb/transactions/recovery-manager:
  sim/systems/dynamodb/transactions/recovery-manager.ts: type ManagerSetup, recoveryManager
sim/systems/dynamodb/transactions/settings:
  sim/systems/dynamodb/transactions/settings.ts: transactionSettings
sim/systems/dynamodb/transactions/stamps: sim/systems/dynamodb/former
sim/systems/dynamodb/transactions/telling: sim/former
sim/systems/dynamodb/transactions/timestamps:
  sim/systems/dynamodb/transactions/timestamps.ts: isOfTransaction, singleAfter, takenAt, timestampAfter, timestampAt
sim/systems/dynamodb/transactions/writing:
  sim/systems/dynamodb/transactions/writing.ts: mostBytes, mostItems, onAnswerAtOnce, onPartAnswer, onTransactWrite
sim/systems/metadata-2015/bugs:
  sim/systems/metadata-2015/bugs.ts: type Bug, bugs
sim/systems/metadata-2015/costs:
  sim/systems/metadata-2015/costs.ts: listTime, ordinaryLoad, partitionsPerServer, pushTime
sim/systems/metadata-2015/describe:
  sim/systems/metadata-2015/describe.ts: describe
sim/systems/metadata-2015/former:
  sim/systems/metadata-2015/state.ts: type Absence, buggy, newServer, type ServerSetup, type ServerState, tally
  sim/parts/item-store.ts: type StoredItem as Item
sim/systems/metadata-2015/items:
  sim/systems/metadata-2015/items.ts: answerRequest
sim/systems/metadata-2015/membership:
  sim/systems/metadata-2015/membership.ts: ask, beginMembership, onAnswer, onBeat, onLeaseEnd, onLimit, onPush, onSilence
sim/systems/metadata-2015/messages:
  sim/systems/metadata-2015/messages.ts: type Answer, type Ask, type Beat, type FleetEffects, type FleetMessage, type Forward, type Prepare, type Push, type PushAck, type Reply
sim/systems/metadata-2015/metadata-service:
  sim/systems/metadata-2015/metadata-service.ts: metadataService, type ServiceSetup, type ServiceState
sim/systems/metadata-2015/request-router:
  sim/systems/metadata-2015/request-router.ts: hashOf, requestRouter, type RouterSetup, type RouterState
sim/systems/metadata-2015/setting-texts:
  sim/systems/metadata-2015/system.ts: changed, shown
sim/systems/metadata-2015/settings:
  sim/systems/metadata-2015/settings.ts: type Config, configure, settings
sim/systems/metadata-2015/state:
  sim/systems/metadata-2015/state.ts: type Absence, buggy, newServer, type ServerSetup, type ServerState, tally
  sim/parts/item-store.ts: type StoredItem as Item
sim/systems/metadata-2015/storage-server:
  sim/systems/metadata-2015/storage-server.ts: storageServer
sim/systems/metadata-2015/system:
  scenarios/systems/metadata-2015.ts: metadata2015
  sim/systems/metadata-2015/system.ts: metadataMachine
sim/systems/mongodb/answers:
  sim/systems/mongodb/answers.ts: answer, type Recipient, recipientOf
sim/systems/mongodb/bugs:
  sim/systems/mongodb/bugs.ts: type Bug, bugs
sim/systems/mongodb/changing:
  sim/systems/mongodb/changing.ts: type Action, type Before, changeBy, whyNot
sim/systems/mongodb/client-driver:
  sim/systems/mongodb/client-driver.ts: clientDriver
sim/systems/mongodb/concerns:
  sim/systems/mongodb/concerns.ts: copiesOf, implicitWriteConcern, type ReadConcern, readConcerns, type WriteConcern, writeConcerns
sim/systems/mongodb/copying:
  sim/systems/mongodb/copying.ts: askForCopy, beginInitialSync, onAskCopy, onCheckpointed, onCopy
sim/systems/mongodb/describe:
  sim/systems/mongodb/describe.ts: describe
sim/systems/mongodb/documents:
  sim/systems/mongodb/documents.ts: change, type Change, type Content, type Documents, newest, takeBack, type Version, versionAt
sim/systems/mongodb/driver:
  sim/systems/mongodb/driver.ts: mongodbDriver
sim/systems/mongodb/elections:
  sim/systems/mongodb/elections.ts: onElectionTimer, onRequestVote, onVote, onVoted, stand
sim/systems/mongodb/entry:
  sim/systems/mongodb/entry.ts: type Entry, type TermStart, timeOf
sim/systems/mongodb/flow-control:
  sim/systems/mongodb/flow-control.ts: mayWrite, unlimited, writesToGoOn
sim/systems/mongodb/following:
  sim/systems/mongodb/following.ts: follow, followLater, learnCommitted, onBatch, readFrom, report, stopReading
sim/systems/mongodb/hand-over:
  sim/systems/mongodb/hand-over.ts: handOver, onStepDownAsked
sim/systems/mongodb/heartbeats:
  sim/systems/mongodb/heartbeats.ts: onHeartbeat, sendHeartbeats
sim/systems/mongodb/journal:
  sim/systems/mongodb/journal.ts: beginWith, bytesOf, bytesOfCopy, checkpoint, copyOfData, countedAs, countsOnlyDisks, flush, flushSoon, noteJournaled, readBack
sim/systems/mongodb/kept-back:
  sim/systems/mongodb/kept-back.ts: forgetOlder, giveUp, goOn, isCopy, keepBack, type KeptBack, type Waiting, watch
sim/systems/mongodb/leading:
  sim/systems/mongodb/leading.ts: becomePrimary, beginToWrite, catchUp, onMajorityTimer
sim/systems/mongodb/member:
  sim/systems/mongodb/member.ts: member
sim/systems/mongodb/messages:
  sim/systems/mongodb/messages.ts: type Answer, type Ask, type AskCopy, type Asked, type Batch, type CannotTail, type Copy, type DataCopy, type Heartbeat, type Hello, type HelloReply, type LastVote, type MemberMessage, type MongoEffects, type MongoMessage, type MongoRecord, type NotPrimary, type Position, type PrimarySeen, type RequestVote, type StaleConfig, type StandNow, type Status, type StopTailing, type Tail, type Undone, type Vote
sim/systems/mongodb/naming:
  sim/systems/mongodb/naming.ts: type DocumentKey, keyOf, nameOf
sim/systems/mongodb/one-request:
  sim/systems/mongodb/one-request.ts: readAll, writeAll
sim/systems/mongodb/oplog:
  sim/systems/mongodb/oplog.ts: addEntry, applyUpTo, commonPoint, hasEntry, termAt, undoAfter
sim/systems/mongodb/optime:
  sim/systems/mongodb/optime.ts: beginning, lsnOf, type OpTime, opTime, opTimeText, termOf
sim/systems/mongodb/reading:
  sim/systems/mongodb/reading.ts: onRead, readConcernOf, readyReads
sim/systems/mongodb/requests:
  sim/systems/mongodb/requests.ts: answerParked, onAsk, onFlowTimer
sim/systems/mongodb/rollback:
  sim/systems/mongodb/rollback.ts: onCannotTail, onUndone
sim/systems/mongodb/searching:
  sim/systems/mongodb/searching.ts: canFind, type Found, matching, pageOf
sim/systems/mongodb/servers:
  sim/systems/mongodb/servers.ts: askHow, forgetSilent, isPlainRead, lookEvery, memberFor, noteHello, noteNoPrimary, preferenceOf, type Server, type ServersSeen
sim/systems/mongodb/settings:
  sim/systems/mongodb/settings.ts: type Config, configure, type ReadPreference, readPreferences, settings
sim/systems/mongodb/sharding/balancing:
  sim/systems/mongodb/sharding/balancing.ts: balance, onSizeTold, planMoves
sim/systems/mongodb/sharding/cluster-map:
  sim/systems/mongodb/sharding/cluster-map.ts: type Chunk, type ClusterMap, firstMap, mapName, type Move, rangesOf, shardAt, type ShardSeen, shardsWithChunks, versionOf, withMoves, withoutMove, withPrimary
sim/systems/mongodb/sharding/config-servers:
  sim/systems/mongodb/sharding/config-servers.ts: announce, changeTo, onAskMap, onMoveOver, tellShards
sim/systems/mongodb/sharding/donating:
  sim/systems/mongodb/sharding/donating.ts: donate, onMoveTimer, onPartKept
sim/systems/mongodb/sharding/map-here:
  sim/systems/mongodb/sharding/map-here.ts: mapHere
sim/systems/mongodb/sharding/messages:
  sim/systems/mongodb/sharding/messages.ts: type AskMap, type AskSize, type ClusterMessage, type MapTold, type MoveOver, type MovePart, type NewerMap, type PartKept, type SizeTold
sim/systems/mongodb/sharding/on-the-way:
  sim/systems/mongodb/sharding/on-the-way.ts: hasToWait, isWithin, noteChanged, rangeOf
sim/systems/mongodb/sharding/ownership:
  sim/systems/mongodb/sharding/ownership.ts: askForMap, isAnswerable, isOwn, onMapTold, onMovePart, onNewerMap, shardOf, takeReady, tellSize
sim/systems/mongodb/sharding/receiving:
  sim/systems/mongodb/sharding/receiving.ts: deleteLeftovers, noteLeftovers, receive
sim/systems/mongodb/sharding/router:
  sim/systems/mongodb/sharding/router.ts: router
sim/systems/mongodb/state:
  sim/systems/mongodb/state.ts: buggy, type Cluster, type ClusterState, type Confirmation, type CountingWaiter, type Donation, type FlowControl, isAwaited, isCatchingUp, isUp, type Journal, type KeptWrite, type Leading, type LeadingShard, type Leftover, type MemberSetup, type MemberSpec, type MemberState, type OpenTransaction, otherMembers, type ParkedRead, type Peer, primarySeenBy, type ShardSpec, type Standing, type Tailer, type Waiter
sim/systems/mongodb/system:
  sim/systems/mongodb/system.ts: type Members, mongodb, type Options
sim/systems/mongodb/tailing:
  sim/systems/mongodb/tailing.ts: keepAlive, noteTailed, onResend, onTail, sendBatch, sendNew, tellCommitted
sim/systems/mongodb/takeovers:
  sim/systems/mongodb/takeovers.ts: onTakeoverTimer, planTakeover
sim/systems/mongodb/terms:
  sim/systems/mongodb/terms.ts: expectPrimary, helloReply, mayStand, notePrimary, noteTerm, stepDown, tellDrivers
sim/systems/mongodb/transactions:
  sim/systems/mongodb/transactions.ts: endOldTransactions, isTaken, onTransactional
sim/systems/mongodb/writing:
  sim/systems/mongodb/writing.ts: advance, answerOnce, confirmOnce, keepOplogMoving, needsDisk, onPosition, usualWriteConcern, writeEntry
sim/systems/raft-election/closed-forms:
  sim/systems/raft-election/closed-forms.ts: firstTimerUpWithin, meanElection, meanFirstTimer, meanTerms, splitVoteShare
sim/systems/raft-election/cluster:
  sim/systems/raft-election/cluster.ts: cluster, type ClusterOptions
sim/systems/raft-election/election:
  sim/systems/raft-election/election.ts: onHeartbeat, onHeartbeatTimer, onNewerTerm, onRequestVote, onVote, onVoted, restartElectionTimer, stand
sim/systems/raft-election/messages:
  sim/systems/raft-election/messages.ts: type Heartbeat, type NewerTerm, type PreVote, type PreVoteGiven, type RequestVote, type ServerEffects, type ServerMessage, type Term, termAfter, type Vote, type VoteRecord
sim/systems/raft-election/pre-vote:
  sim/systems/raft-election/pre-vote.ts: askFirst, onPreVote, onPreVoteGiven
sim/systems/raft-election/server:
  sim/systems/raft-election/server.ts: server
sim/systems/raft-election/state:
  sim/systems/raft-election/state.ts: freshState, isElected, type ServerSetup, type ServerState
sim/systems/relational/answers:
  sim/systems/relational/answers.ts: answerTo, levelOf
sim/systems/relational/bugs:
  sim/systems/relational/bugs.ts: type Bug, bugs
sim/systems/relational/commits:
  sim/systems/relational/commits.ts: type Answer, commit, type CommitAsked, confirmedBy, onEnoughStandbys, showCommit, stopWaiting, takeConfirmed, takeShown
sim/systems/relational/conflicts:
  sim/systems/relational/conflicts.ts: decide, everything, follow, forgetAborted, isDoomed, noteRead, noteShown, noteSingleRead, noteWrite
sim/systems/relational/database:
  sim/systems/relational/database.ts: begin, type Committed, type Database, emptyDatabase, end, oldestSnapshot, type RunningScan, show, type Statement, type Tracked, type Transaction, type Waiting
sim/systems/relational/deadlocks:
  sim/systems/relational/deadlocks.ts: findCircle, lightest
sim/systems/relational/describe:
  sim/systems/relational/describe.ts: describe
sim/systems/relational/disk:
  sim/systems/relational/disk.ts: apply, flush, flushSoon, noteFlushed, readBack, rebuild, rewind
sim/systems/relational/driver:
  sim/systems/relational/driver.ts: relationalDriver
sim/systems/relational/errors:
  sim/systems/relational/errors.ts: type Refusal
sim/systems/relational/failover:
  sim/systems/relational/failover.ts: demote, hearOf, onLoop, onRenew, onRenewed, onRequestVote, onVote, onVoted, openIfReady, standIfFree
sim/systems/relational/indexes:
  sim/systems/relational/indexes.ts: answerByIndex, changeEntries, emptyIndexes, type Index, type IndexSpec
sim/systems/relational/isolation:
  sim/systems/relational/isolation.ts: type Engine, engines, type Isolation, isolationOf, levels, mistaken, single
sim/systems/relational/jobs:
  sim/systems/relational/jobs.ts: isJobTimer, onJobAnswer, onJobTimer, planJobs
sim/systems/relational/locks:
  sim/systems/relational/locks.ts: awaitedAt, type Gap, heldByOthers, isHeldByOther, leaveQueue, lockGap, type LockMode, lockRow, type LockTable, mayInsert, noLocks, unlock
sim/systems/relational/log:
  sim/systems/relational/log.ts: addRecord, bytesOf, cutAfter, endOf, hasPlace, lastCommon, lsnOf, type Place, positionOf, timelineAt, type TimelineStart, type Wal, type WalRecord
sim/systems/relational/messages:
  sim/systems/relational/messages.ts: type Ask, type Asked, type Cancel, type ChangeWhere, type Checked, type DiskRecord, type Misfit, type Received, type RelationalMessage, type Renew, type Renewed, type RequestVote, type ScanWithin, type ServerEffects, type ServerMessage, type Stream, type Vote
sim/systems/relational/proxy:
  sim/systems/relational/proxy.ts: proxy
sim/systems/relational/reads:
  sim/systems/relational/reads.ts: answerRead, answerScan, type PlainRead
sim/systems/relational/replay:
  sim/systems/relational/replay.ts: onReplayTimer, replay
sim/systems/relational/replication:
  sim/systems/relational/replication.ts: newStandbys, onMisfit, onReceived, onResend, onStream, report, streamNew
sim/systems/relational/rows:
  sim/systems/relational/rows.ts: type Change, nameOf, type Row, rowAt, type RowKey, rowKeyOf, type Rows, showChange
sim/systems/relational/scans:
  sim/systems/relational/scans.ts: beginScan, cancelScans, cleanedBy, firstConflict, neededByScans, onScanTimer
sim/systems/relational/semi-sync:
  sim/systems/relational/semi-sync.ts: awaitStandbys, noteOnStandbys, onSemiSyncTimer
sim/systems/relational/server:
  sim/systems/relational/server.ts: server
sim/systems/relational/sessions:
  sim/systems/relational/sessions.ts: answerConfirmed, onCancel, onIdleTimer, onStatement, onWaitsTimer, type SessionAsked
sim/systems/relational/settings:
  sim/systems/relational/settings.ts: type CommitLevel, commitLevels, type Config, configure, settings, type WaitPoint, waitPoints
sim/systems/relational/state:
  sim/systems/relational/state.ts: buggy, type Committing, isFenced, isServing, type Job, type KeptLock, type Leading, others, type SemiSync, type ServerSetup, type ServerSpec, type ServerState, type Standby
sim/systems/relational/statements:
  sim/systems/relational/statements.ts: type AllRows, carryOut, hasFailed, lockForUpdate, read, readAll, type Result, seen, write, writeAll
sim/systems/relational/system:
  sim/systems/relational/system.ts: type Layout, type Options, relational
sim/systems/relational/vacuum:
  sim/systems/relational/vacuum.ts: noteNumber, onVacuumTimer
sim/systems/single-copy/bugs:
  sim/systems/single-copy/bugs.ts: type Bug, bugs
sim/systems/single-copy/system:
  sim/systems/single-copy/system.ts: type Config, singleCopy, store
