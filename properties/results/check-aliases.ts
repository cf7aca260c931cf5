/** The old names of checks. Input is translated where it is read, and no other code knows them. */

import { createTranslator, parseAliases, toStandardMetric } from "./metric-aliases.ts";

export const checkAliases = parseAliases(`
added-things-stay-in=set-additions-survive archive-is-whole=log-archive-is-complete
boosts-are-lowered=adaptive-capacity-boosts-end
boosts-follow-demand=adaptive-capacity-follows-demand bursts-have-room=bursts-use-spare-capacity
cassandra-agreed-writes-are-seen=cassandra-lwts-see-earlier-commits
cassandra-counters-are-bounded=cassandra-counter-reads-are-correct
cassandra-keeps-acknowledged=cassandra-writes-keep-their-replicas
cassandra-rows-are-as-written=cassandra-rows-come-from-one-write
cassandra-writes-reach-their-level=cassandra-writes-meet-consistency-level
collections-stay-whole=item-collections-are-never-split
collections-within-limit=item-collections-within-size-limit
committed-never-regresses=commit-index-never-regresses
consumers-agree-with-tables=stream-consumers-match-tables dns-clients-return=dns-clients-recover
dns-records-never-go-back=dns-plans-apply-in-order
dynamo-keeps-acknowledged=dynamo-acknowledged-versions-survive
dynamo-names-versions-once=dynamo-version-ids-are-unique
dynamo-ring-is-known=dynamo-ring-membership-converges
dynamo-writes-descend-from-what-was-read=dynamo-vector-clocks-match-context
eventual-reads-never-go-back=eventual-reads-are-monotonic
groups-are-whole=replication-groups-cover-all-keys
index-reads-never-go-back=index-reads-are-monotonic
index-shows-what-was-written=gsi-entries-match-writes judges-agree=linearizability-checkers-agree
leases-are-granted=followers-honor-leases linearizable-in-the-log=log-order-is-linearizable
metadata-nobody-serves-without-a-lease=metadata-serving-requires-a-lease
money-moves-once=transfers-apply-once mongodb-majority-stays=mongodb-majority-writes-survive
mongodb-one-primary-a-term=mongodb-one-primary-per-term
mongodb-primary-reaches-a-majority=mongodb-isolated-primaries-step-down
mongodb-writes-reach-their-concern=mongodb-writes-meet-write-concern
one-change-at-a-time=one-membership-change-at-a-time
partitions-get-their-shares=partitions-get-their-allocations queries-agree=queries-are-correct
reads-match-the-items=reads-return-committed-items
records-follow-their-predecessors=records-commit-in-ballot-order
refused-by-name=throttling-errors-are-correct
relational-commits-reach-their-level=relational-commits-meet-durability-level
relational-indexes-whole=relational-indexes-match-tables
relational-newest-primary-answers=relational-old-primaries-are-fenced
relational-one-primary-a-timeline=relational-one-primary-per-timeline
relational-synchronous-commits-stay=relational-synchronous-commits-survive
removed-things-stay-out=set-removals-survive reorganization-ends=splits-and-repairs-finish
scans-are-whole=scans-are-complete
serial-reads-settle=serial-reads-resolve-timed-out-writes
shards-serve-two-readers=stream-shards-limit-readers
shares-within-table=partition-allocations-fit-table splits-help=splits-raise-throughput
stamps-rise=timestamps-increase
stream-is-exact=stream-has-each-change-once strong-reads-never-go-back=strong-reads-are-monotonic
sums-are-constant=total-balance-is-constant tokens-within-capacity=tables-within-capacity
unanswered-writes-vanish=timed-out-writes-are-absent
units-counted-equal-units-computed=consumed-capacity-is-correct
writes-follow-readers=write-timestamps-follow-reads writes-in-order=writes-keep-session-order
*-customers-never-go-back=*-customers-reads-are-monotonic
*-customers-writes-stay=*-customers-writes-survive`);

const translate = createTranslator(checkAliases);

/** Also translates metrics, because the name of a limit has one, as in "throttledByGsi at least 10". */
export const toStandardCheck = (name: string): string =>
  `${name}`.replace(/[\w.-]+/g, (word) => toStandardMetric(translate(word)));

/**
 * Translates the name of a metric or a check, or each one in "a|b". A user's own metric or check
 * may be named like an old one, so a name that the run has stays as it is.
 */
export const resolveName = (names: string, known: readonly string[]): string =>
  `${names}`.replace(/[^|]+/g, (name) => (known.includes(name) ? name : toStandardCheck(name)));
