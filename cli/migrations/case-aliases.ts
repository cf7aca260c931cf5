/**
 * The present name of each renamed case, by scenario and by its name up to 0.9.0. A case without a
 * name is listed under its system.
 */

export const caseAliases: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "admission-keeps-latency": {
    "two and a half times the limits, no admission control":
      "2.5 times the limits, no admission control",
    "four times the limits, no admission control": "4 times the limits, no admission control",
    "half the limits, one server": "relational server, half the limits",
    "eight times the limits, one server": "relational server, 8 times the limits",
  },
  "auto-increment-ids": {
    "one counter": "auto-increment counter",
    "one counter, its leader dies": "counter, lower rate, its leader crashes",
    "UUIDs as partition key, the same node dies": "UUIDs, lower rate, the same node crashes",
  },
  "batch-write-unprocessed-items": {
    "the application asks for the rest again": "the application retries UnprocessedItems",
    "it takes a success for all of it": "the application ignores UnprocessedItems",
  },
  billing: {
    "1x": "steady traffic",
    "2x": "steady, twice the traffic",
    "4x": "steady, four times the traffic",
    "1x, in two bursts": "steady traffic moved into two bursts",
  },
  "burst-capacity": {
    "300 s are kept": "300 s of burst capacity",
    "60 s are kept": "60 s of burst capacity",
    "300 s are kept by the partition, as before 2018": "300 s per partition, as before 2018",
    "nothing is kept": "no burst capacity",
  },
  "cassandra-index-consistency": {
    ONE: "Cassandra at ONE",
    QUORUM: "Cassandra at QUORUM",
    "global index": "DynamoDB GSI",
  },
  "cassandra-long-node-outage": {
    "back while its writes are kept": "Cassandra, back within the hint window",
    "back after that": "Cassandra, back after the hint window",
    "back after that, and repaired": "Cassandra, after the hint window, repaired",
    "back when deletes are forgotten": "Cassandra, back after gc_grace_seconds",
  },
  "cassandra-network-partition": { ONE: "Cassandra, ONE", QUORUM: "Cassandra, QUORUM" },
  "cassandra-tombstones": {
    "deletes remembered for ten days": "tombstones kept for ten days",
    "for two seconds": "tombstones kept for two seconds",
  },
  "choosing-a-consistency-level": {
    ONE: "Cassandra, ONE",
    QUORUM: "Cassandra, QUORUM",
    ALL: "Cassandra, ALL",
    "ONE, hot key": "Cassandra, ONE, hot key",
    "QUORUM, hot key": "Cassandra, QUORUM, hot key",
    dynamodb: "DynamoDB, strong reads",
  },
  "clock-drift-against-a-lease": {
    "1 % slow, within the bound": "leader's clock 1 % slow",
    "15 % slow, beyond it": "leader's clock 15 % slow",
  },
  "commits-lost-at-a-standby": {
    asynchronous: "crash, asynchronous",
    "one synchronous standby": "crash, synchronous",
    "asynchronous, two primaries": "partition, asynchronous, no fencing",
    "asynchronous, fenced": "partition, asynchronous, fencing",
    "synchronous, two primaries": "partition, synchronous, no fencing",
  },
  "conditional-writes": {
    "put if it is as it was read": "conditional puts",
    "put whatever came between": "unconditional puts",
  },
  "dns-outage-of-2025": {
    "compare-and-set": "plans applied with compare-and-set",
    "clean-up keeps what is referenced": "cleanup keeps the active plan",
    both: "both fixes",
  },
  "dynamo-key-value-api": {
    "get, put, delete": "Dynamo, only get, put and delete",
    "conditions, counters, queries, transactions": "Dynamo, all operations",
    "the same": "DynamoDB, all operations",
  },
  "dynamo-resurrected-key": {
    "versions side by side": "Dynamo, siblings are kept",
    "last writer wins": "Dynamo, last writer wins",
  },
  "dynamo-shopping-cart": {
    "merged by the shop": "Dynamo, carts are merged",
    "last writer wins": "Dynamo, last writer wins",
    "conditional writes": "DynamoDB, conditional writes",
  },
  "election-keeps-committed-writes": {
    "eight deaths": "repeated crashes",
    "the worst death": "the leader loses its disk",
    "the worst death, not catching up": "bug: the new leader skips the catch-up",
  },
  "eventual-reads": { eventual: "eventual reads", strong: "strong reads" },
  "expiring-items": {
    "looked at again before it is removed": "TTL checks an item again before deleting it",
    "removed whatever is under way": "bug: TTL ignores a renewal in progress",
  },
  "github-outage-of-2018": {
    "promoted across the country": "failover to the West Coast",
    "never promoted across the country": "no failover",
    "promoted, and the old primary fenced": "failover with the old primary fenced",
  },
  "global-table": {
    "the last writer wins": "the later timestamp wins (DynamoDB)",
    "the last arrival wins": "bug: the last arrival wins",
  },
  "global-table-sessions": {
    "eventually consistent, clocks apart": "eventually consistent, clock skew",
  },
  "global-table-strong": {
    "strong reads at the leader": "strongly consistent, reads at the leader",
    "with a witness": "strongly consistent, with a witness Region",
  },
  "gray-failure-of-a-leader": { asking: "with pre-vote", "asking off": "without pre-vote" },
  "healing-time-by-size": {
    "1 TB": "1 TB, slower detection",
    "1 TB, no log replicas": "1 TB, slower detection, no log replicas",
  },
  "hot-index-partition": {
    "nine in ten of one status": "90 % of items share one GSI key",
    "statuses without number": "high-cardinality GSI key",
  },
  "hot-partition": {
    quiet: "light traffic",
    "many keys": "traffic spread over many keys",
    "splitting off": "many keys, splitting disabled",
    "one hot item": "most traffic on one hot key",
    "one hot item, not isolated": "one hot key, not isolated by a split",
    "moving front": "ever-increasing sort key",
  },
  "index-back-pressure": {
    "an index too small": "underprovisioned GSI",
    "on demand, with a maximum": "on-demand GSI with a low maximum",
    "an index as large as the table": "GSI with the table's capacity",
    "no back-pressure": "underprovisioned GSI, no back pressure",
  },
  "index-created-in-use": {
    "an ordinary day": "GSI added during writes",
    "a leader dies at the scan": "a leader crashes during the backfill",
    "the scan overwrites": "bug: the backfill overwrites newer entries",
  },
  "index-does-not-slow-writes": {
    "no index": "no GSI",
    "one index": "one GSI",
    "five indexes": "five GSIs",
    "one index, synchronous": "one GSI, updated synchronously",
    "five indexes, synchronous": "five GSIs, updated synchronously",
  },
  "index-lag": {
    "an ordinary day": "normal conditions",
    "a propagator that never waits": "GSI updates sent without queueing",
  },
  "index-over-all-shards": {
    "64 shards, by the shard key": "64 shards, query includes the shard key",
  },
  "index-over-the-whole-ring": {
    "64 nodes": "Cassandra, 64 nodes",
    "16 nodes": "Cassandra, 16 nodes",
    "4 nodes": "Cassandra, 4 nodes",
    "1 node": "Cassandra, 1 node",
    "global index": "DynamoDB GSI",
  },
  "index-under-random-faults": {
    "partitions split": "leaders crash and partitions split",
    "leaders stand still": "leaders pause",
    "sources forgotten": "bug: the GSI accepts outdated updates",
  },
  "index-units": {
    "new, one index": "new item, one GSI",
    "new, five indexes": "new item, five GSIs",
    "changed, one index": "changed item, one GSI",
    "changed, five indexes": "changed item, five GSIs",
    "moved, one index": "changed GSI key, one GSI",
    "moved, five indexes": "changed GSI key, five GSIs",
    "untouched, one index": "item outside the index, one GSI",
    "untouched, five indexes": "item outside the index, five GSIs",
  },
  "lagging-standby-failover": {
    "who lacks up to 1 MiB is promoted": "promoting the standby",
    "up to 1 kB": "waiting for the primary",
  },
  "last-write-wins-in-riak": {
    "last writer wins, healthy network": "last write wins, concurrent clients",
    "last writer wins, network split": "last write wins, network partition",
    "sets are merged, network split": "sets are merged, network partition",
  },
  "latency-flat-in-size-and-rate": {
    "A, 1 GB, 50/s": "1 GB, 50 requests/s, 50 % reads",
    "A, 1 GB, 500/s": "1 GB, 500 requests/s, 50 % reads",
    "A, 80 GB, 1000/s": "80 GB, 1,000 requests/s, 50 % reads",
    "A, 800 GB, 50/s": "800 GB, 50 requests/s, 50 % reads",
    "A, 800 GB, 4000/s": "800 GB, 4,000 requests/s, 50 % reads",
    "A, one partition of a tenth of the limits, 500/s": "one undersized partition, 500 requests/s",
    "B, 1 GB, 50/s": "1 GB, 50 requests/s, 95 % reads",
    "B, 800 GB, 4000/s": "800 GB, 4,000 requests/s, 95 % reads",
  },
  "latency-or-consistency": {
    "strong reads": "DynamoDB, strong reads",
    "writes that wait for all three": "DynamoDB, write quorum of three",
    "strong reads, leader with a slow disk": "DynamoDB, strong reads, slow leader disk",
    "eventual reads, leader with a slow disk": "DynamoDB, eventual reads, slow leader disk",
    "R = W = 1": "Dynamo, one replica responds (R = W = 1)",
    "R = W = 2": "Dynamo, a quorum responds (R = W = 2)",
  },
  "lightweight-transactions": {
    QUORUM: "Cassandra, plain writes at QUORUM",
    "QUORUM, exact clocks": "Cassandra, plain writes, exact clocks",
    "lightweight transactions": "Cassandra, lightweight transactions",
    "lightweight transactions, v2": "Cassandra, lightweight transactions, v2",
    "conditions for every other write": "Cassandra, plain and conditional writes",
    counters: "Cassandra, counters",
    "counters, answers lost": "Cassandra, counters, responses lost",
    dynamodb: "DynamoDB, conditional writes",
  },
  "local-index-reads": {
    "a leader dies": "a leader crashes",
    "collections of 40 KB at most": "item collections limited to 40 KB",
    "the limit forgotten": "bug: the size limit is not enforced",
  },
  "long-running-transactions": {
    "1 s before each step": "MySQL, 1 s of think time",
    "100 ms": "MySQL, 100 ms of think time",
    "1 ms": "MySQL, 1 ms of think time",
    "all at once, after thinking": "DynamoDB, one request",
  },
  "metadata-load-is-constant": {
    warm: "warm caches, lookup on every request",
    cold: "cold caches, lookup on every request",
    "warm, refreshed on a miss": "warm caches, lookup on a miss",
    "cold, refreshed on a miss": "cold caches, lookup on a miss",
    "cold, refreshed on a miss, service sized for eighty times the warm load":
      "cold caches, lookup on a miss, small service",
  },
  "metadata-storm-of-2015": {
    "as in 2015": "2015 design",
    "before there were indexes": "smaller membership lists (no GSIs)",
    "longer time limit, lower rate": "longer timeout, fewer renewals",
    "back-off with jitter": "backoff and jitter",
    "constant work": "constant-work design",
  },
  "money-moves-once": {
    "by a transaction": "transaction with a token",
    "by conditions": "conditional writes",
    "by unconditional writes": "unconditional writes",
    "by a transaction, sent again without a token": "transaction without a token",
  },
  "mongodb-arbiter": {
    "three copies": "no arbiter, w:majority, secondary fails",
    "an arbiter, and writes wait for a majority": "arbiter, w:majority, secondary fails",
    "an arbiter, and writes wait for the primary": "arbiter, w:1, secondary fails",
    "the primary is lost, and the other copy may follow": "arbiter, w:1, primary fails",
    "the primary is lost, and the other copy has priority 0":
      "arbiter, w:1, primary fails, none electable",
  },
  "mongodb-failover": {
    "it crashes": "power loss",
    "it crashes, and is missed after 2 s": "power loss, 2 s election timeout",
    "it is told to step down": "planned stepdown",
    "it is killed": "process crash",
  },
  "mongodb-range-migration": {
    "the balancer at work": "normal migration",
    "the last changes forgotten": "bug: final changes not transferred",
    "old maps accepted": "bug: stale routing tables accepted",
  },
  "mongodb-rollback": { "w:1": "write concern w:1", majority: "write concern w:majority" },
  "mongodb-snapshot-rollback": {
    "commits wait for a majority": "w:majority",
    "commits wait for the primary alone": "w:1, commits wait only for the primary",
  },
  "mongodb-write-concerns": {
    "nobody acknowledges": "w:0, no acknowledgment",
    "the primary acknowledges": "w:1, the primary",
    "two members acknowledge": "w:2, two of five members",
    "a majority acknowledges": "w:majority",
  },
  "mongodb-write-conflicts": {
    "the second fails": "MongoDB",
    "the second waits for a lock": "MySQL, serializable",
    "commits wait for the primary alone, which is cut off": "MongoDB, w:1, network partition",
  },
  "mongodb-write-timeout": {
    "cut off for 4 s": "primary isolated for 4 s",
    "cut off for 26 s": "primary isolated for 26 s",
  },
  "noisy-neighbours": {
    "beside a hot tenant": "with a noisy neighbor",
    alone: "without a neighbor",
    "beside a hot tenant, no limit of a partition": "with a noisy neighbor, no partition limits",
  },
  "on-demand-doubling": {
    "growth after 25 s": "scaling delay shortened to 25 s",
    "growth after 30 minutes": "real scaling delay of 30 minutes",
  },
  "one-leader-at-a-time": { "not waiting": "bug: the new leader skips the lease wait" },
  "one-leader-orders-all-writes": {
    "copies ignored": "with duplicate filtering",
    "copies carried out": "bug: no duplicate filtering",
  },
  "one-query-for-a-customers-orders": {
    "time-sortable id": "query, time-sortable ID as sort key",
    "random id": "query, random ID as sort key",
    "order id as partition key, scan with filter": "filtered scan, order ID as partition key",
  },
  "outage-by-lease-length": { "planned, handed over": "planned handover before the crash" },
  "own-writes-on-a-secondary": {
    "reads from secondaries": "secondary, no session",
    "reads from secondaries, in sessions": "secondary, causally consistent session",
    "reads from the primary": "primary",
  },
  "path-of-a-request": {
    "routers know the way": "cached routes",
    "routers begin cold": "initially empty route cache",
    "leaders change": "leader crash, stale routes",
  },
  "poison-record": {
    "halved and put aside": "retry limit, batch bisection",
    "put aside by the batch": "retry limit, whole batch set aside",
    "tried again endlessly": "unlimited retries",
  },
  "queries-in-key-order": {
    "ordinary day": "no faults",
    "a leader dies": "a leader crashes",
    "direction forgotten": "bug: queries ignore the sort direction",
    "partitions forgotten": "bug: scans skip partitions",
  },
  "raising-a-tables-throughput": {
    "static division": "capacity divided evenly among partitions",
    "static division, nothing is split": "capacity divided evenly, without splits",
  },
  "read-consistency-options": {
    "strong and eventual reads": "no faults, write quorum of two (DynamoDB)",
    "the leader's zone lost": "zone outage, write quorum of two (DynamoDB)",
    "the leader's zone lost, if W were 1": "zone outage, write quorum of one",
    "the leader's zone lost, if W were 3": "zone outage, write quorum of three",
  },
  "relational-secondary-index": {
    "global index": "DynamoDB GSI",
    relational: "relational secondary index",
  },
  "replica-lag": { "an ordinary day": "normal conditions" },
  "rolling-deployment": { "handing over": "leaders hand over", killed: "leaders are killed" },
  "serial-reads-through-failures": {
    "SERIAL, v2": "SERIAL, Paxos v2",
    "LOCAL_SERIAL in one data centre": "LOCAL_SERIAL in one data center",
    "LOCAL_SERIAL in three data centres": "LOCAL_SERIAL in three data centers",
  },
  "session-guarantees": {
    "an ordinary day": "no faults",
    "a slow link to one zone": "a lagging replica",
  },
  "siblings-without-a-failure": {
    "a count for each machine": "one counter per node",
    "writes told apart": "a unique version per write",
    "writes told apart, clients that seldom read": "a unique version per write, few reads",
  },
  "six-empty-servers-of-2019": {
    "six empty servers": "six empty servers join",
    "six empty servers, read repair": "six empty servers join, with read repair",
    "removed, their data handed over": "six join, then leave with a data handover",
    "removed at once": "six join, then leave without a handover",
    "one empty server": "one empty server joins",
    "data copied first": "six servers join after copying their data",
  },
  "skew-uses-the-whole-table": { "static division": "capacity divided evenly among partitions" },
  "sloppy-quorum-is-no-quorum": {
    "sloppy quorum": "Dynamo, sloppy quorum",
    "strict quorum": "Dynamo, strict quorum",
    dynamodb: "DynamoDB, strong reads",
  },
  "split-for-size": { "splitting off": "splitting disabled", dynamodb: "with splitting" },
  "standby-query-conflicts": {
    "the standby waits for 1 s": "replay delayed up to 1 s",
    "the standby waits for 30 s": "replay delayed up to 30 s",
  },
  "storage-node-failures": { dynamodb: "DynamoDB (one leader)", dynamo: "Dynamo (leaderless)" },
  "stream-aggregate": {
    "applied and noted together": "apply and checkpoint atomically",
    "noted first": "checkpoint first, then apply",
    "applied first": "apply first, then checkpoint",
  },
  "stream-readers": { "no reader": "stream without readers" },
  "stream-through-failover-and-split": {
    "parents first": "parent shards are read first",
    "children beside their parents": "parent and child shards are read in parallel",
  },
  "strong-reads-through-failover": {
    "inside the lease": "with a lease",
    "without a lease": "bug: reads without a lease",
  },
  "synchronous-commit-stall": {
    PostgreSQL: "PostgreSQL, clients keep waiting",
    "MySQL, semi-synchronous for 1 s": "MySQL, 1 s semisynchronous timeout",
  },
  "transaction-contention": {
    "writes alone, slow (A)": "write transactions, 50 per second",
    "writes alone (A)": "write transactions, 200 per second",
    "half reads (B)": "half read transactions",
    "half reads, in one round": "half read transactions, in one round",
    "single requests too (C)": "with single-item requests",
  },
  "transaction-cost": {
    writes: "write transactions",
    reads: "read transactions",
    "writes in one round": "write transactions, optimized to one round",
    "reads in one round": "read transactions, optimized to one round",
  },
  "transactions-with-dying-coordinators": {
    "coordinators die": "coordinators crash",
    "commit without prepare": "bug: commit without prepare",
    "no recovery": "bug: no recovery",
  },
  "updating-a-fleet": { "handing over": "leaders hand over", killed: "leaders are killed" },
  "vector-clock-truncation": {
    "two entries": "vector clocks of two entries",
    "up to nine entries": "vector clocks of up to nine entries",
  },
  "wiped-replica": {
    "asking what it promised": "the replica first recovers from its peers",
    "taking part at once": "bug: the replica rejoins without recovery",
  },
  "write-quorum": {
    "two of three": "quorum of two (DynamoDB)",
    "one of three": "quorum of one",
    "three of three": "quorum of three",
    "two of three, a slow disk": "quorum of two, one slow disk",
    "three of three, a slow disk": "quorum of three, one slow disk",
    "two of three, the leader's zone lost": "quorum of two, zone outage",
    "one of three, the leader's zone lost": "quorum of one, zone outage",
    QUORUM: "Cassandra QUORUM",
    "QUORUM, a replica far away": "Cassandra QUORUM, one distant replica",
    "ALL, a replica far away": "Cassandra ALL, one distant replica",
  },
};
