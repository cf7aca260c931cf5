# The name that each case has in results and JSON, by scenario and by its name in the source and in text.
# An empty name means that the case is named after its system.
admission-keeps-latency:
  twice the limits: twice the limits
  half the limits: half the limits
  at the limits: at the limits
  2.5 times the limits, no admission control: two and a half times the limits, no admission control
  4 times the limits, no admission control: four times the limits, no admission control
  relational server, half the limits: half the limits, one server
  relational server, 8 times the limits: eight times the limits, one server
auto-increment-ids:
  auto-increment counter: one counter
  counter, lower rate, its leader crashes: one counter, its leader dies
  UUIDs, lower rate, the same node crashes: UUIDs as partition key, the same node dies
batch-write-unprocessed-items:
  the application retries UnprocessedItems: the application asks for the rest again
  the application ignores UnprocessedItems: it takes a success for all of it
billing:
  steady traffic: 1x
  steady, twice the traffic: 2x
  steady, four times the traffic: 4x
  steady traffic moved into two bursts: 1x, in two bursts
burst-capacity:
  300 s of burst capacity: 300 s are kept
  60 s of burst capacity: 60 s are kept
  300 s per partition, as before 2018: 300 s are kept by the partition, as before 2018
  no burst capacity: nothing is kept
cassandra-index-consistency:
  Cassandra at ONE: ONE
  Cassandra at QUORUM: QUORUM
  DynamoDB GSI: global index
cassandra-long-node-outage:
  Cassandra, back within the hint window: back while its writes are kept
  Cassandra, back after the hint window: back after that
  Cassandra, after the hint window, repaired: back after that, and repaired
  Cassandra, back after gc_grace_seconds: back when deletes are forgotten
cassandra-network-partition:
  Cassandra, ONE: ONE
  Cassandra, QUORUM: QUORUM
cassandra-tombstones:
  tombstones kept for ten days: deletes remembered for ten days
  tombstones kept for two seconds: for two seconds
choosing-a-consistency-level:
  Cassandra, ONE: ONE
  Cassandra, QUORUM: QUORUM
  Cassandra, ALL: ALL
  DynamoDB, strong reads: ""
  Cassandra, ONE, hot key: ONE, hot key
  Cassandra, QUORUM, hot key: QUORUM, hot key
clock-drift-against-a-lease:
  leader's clock 1 % slow: 1 % slow, within the bound
  leader's clock 15 % slow: 15 % slow, beyond it
commits-lost-at-a-standby:
  crash, asynchronous: asynchronous
  crash, synchronous: one synchronous standby
  partition, asynchronous, no fencing: asynchronous, two primaries
  partition, asynchronous, fencing: asynchronous, fenced
  partition, synchronous, no fencing: synchronous, two primaries
conditional-writes:
  conditional puts: put if it is as it was read
  unconditional puts: put whatever came between
dns-outage-of-2025:
  plans applied with compare-and-set: compare-and-set
  cleanup keeps the active plan: clean-up keeps what is referenced
  both fixes: both
dynamo-key-value-api:
  Dynamo, only get, put and delete: get, put, delete
  Dynamo, all operations: conditions, counters, queries, transactions
  DynamoDB, all operations: the same
dynamo-resurrected-key:
  Dynamo, siblings are kept: versions side by side
  Dynamo, last writer wins: last writer wins
dynamo-shopping-cart:
  Dynamo, carts are merged: merged by the shop
  Dynamo, last writer wins: last writer wins
  DynamoDB, conditional writes: conditional writes
election-keeps-committed-writes:
  repeated crashes: eight deaths
  the leader loses its disk: the worst death
  "bug: the new leader skips the catch-up": the worst death, not catching up
eventual-reads:
  eventual reads: eventual
  strong reads: strong
expiring-items:
  TTL checks an item again before deleting it: looked at again before it is removed
  "bug: TTL ignores a renewal in progress": removed whatever is under way
github-outage-of-2018:
  failover to the West Coast: promoted across the country
  no failover: never promoted across the country
  failover with the old primary fenced: promoted, and the old primary fenced
global-table:
  the later timestamp wins (DynamoDB): the last writer wins
  "bug: the last arrival wins": the last arrival wins
global-table-sessions:
  eventually consistent, clock skew: eventually consistent, clocks apart
global-table-strong:
  strongly consistent, reads at the leader: strong reads at the leader
  strongly consistent, with a witness Region: with a witness
gray-failure-of-a-leader:
  with pre-vote: asking
  without pre-vote: asking off
healing-time-by-size:
  1 TB, slower detection: 1 TB
  1 TB, slower detection, no log replicas: 1 TB, no log replicas
hot-index-partition:
  90 % of items share one GSI key: nine in ten of one status
  high-cardinality GSI key: statuses without number
hot-partition:
  light traffic: quiet
  traffic spread over many keys: many keys
  many keys, splitting disabled: splitting off
  most traffic on one hot key: one hot item
  one hot key, not isolated by a split: one hot item, not isolated
  ever-increasing sort key: moving front
index-back-pressure:
  underprovisioned GSI: an index too small
  on-demand GSI with a low maximum: on demand, with a maximum
  GSI with the table's capacity: an index as large as the table
  underprovisioned GSI, no back pressure: no back-pressure
index-created-in-use:
  GSI added during writes: an ordinary day
  a leader crashes during the backfill: a leader dies at the scan
  "bug: the backfill overwrites newer entries": the scan overwrites
index-does-not-slow-writes:
  no GSI: no index
  one GSI: one index
  five GSIs: five indexes
  one GSI, updated synchronously: one index, synchronous
  five GSIs, updated synchronously: five indexes, synchronous
index-lag:
  normal conditions: an ordinary day
  GSI updates sent without queueing: a propagator that never waits
index-over-all-shards:
  64 shards, query includes the shard key: 64 shards, by the shard key
index-over-the-whole-ring:
  Cassandra, 64 nodes: 64 nodes
  Cassandra, 16 nodes: 16 nodes
  Cassandra, 4 nodes: 4 nodes
  Cassandra, 1 node: 1 node
  DynamoDB GSI: global index
index-under-random-faults:
  leaders crash and partitions split: partitions split
  leaders pause: leaders stand still
  "bug: the GSI accepts outdated updates": sources forgotten
index-units:
  new item, one GSI: new, one index
  new item, five GSIs: new, five indexes
  changed item, one GSI: changed, one index
  changed item, five GSIs: changed, five indexes
  changed GSI key, one GSI: moved, one index
  changed GSI key, five GSIs: moved, five indexes
  item outside the index, one GSI: untouched, one index
  item outside the index, five GSIs: untouched, five indexes
lagging-standby-failover:
  promoting the standby: who lacks up to 1 MiB is promoted
  waiting for the primary: up to 1 kB
last-write-wins-in-riak:
  last write wins, concurrent clients: last writer wins, healthy network
  last write wins, network partition: last writer wins, network split
  sets are merged, network partition: sets are merged, network split
latency-flat-in-size-and-rate:
  1 GB, 50 requests/s, 50 % reads: A, 1 GB, 50/s
  1 GB, 500 requests/s, 50 % reads: A, 1 GB, 500/s
  80 GB, 1,000 requests/s, 50 % reads: A, 80 GB, 1000/s
  800 GB, 50 requests/s, 50 % reads: A, 800 GB, 50/s
  800 GB, 4,000 requests/s, 50 % reads: A, 800 GB, 4000/s
  one undersized partition, 500 requests/s: A, one partition of a tenth of the limits, 500/s
  1 GB, 50 requests/s, 95 % reads: B, 1 GB, 50/s
  800 GB, 4,000 requests/s, 95 % reads: B, 800 GB, 4000/s
latency-or-consistency:
  DynamoDB, strong reads: strong reads
  DynamoDB, write quorum of three: writes that wait for all three
  DynamoDB, strong reads, slow leader disk: strong reads, leader with a slow disk
  DynamoDB, eventual reads, slow leader disk: eventual reads, leader with a slow disk
  Dynamo, one replica responds (R = W = 1): R = W = 1
  Dynamo, a quorum responds (R = W = 2): R = W = 2
lightweight-transactions:
  Cassandra, plain writes at QUORUM: QUORUM
  Cassandra, plain writes, exact clocks: QUORUM, exact clocks
  Cassandra, lightweight transactions: lightweight transactions
  Cassandra, lightweight transactions, v2: lightweight transactions, v2
  Cassandra, plain and conditional writes: conditions for every other write
  Cassandra, counters: counters
  Cassandra, counters, responses lost: counters, answers lost
  DynamoDB, conditional writes: ""
local-index-reads:
  a leader crashes: a leader dies
  item collections limited to 40 KB: collections of 40 KB at most
  "bug: the size limit is not enforced": the limit forgotten
long-running-transactions:
  MySQL, 1 s of think time: 1 s before each step
  MySQL, 100 ms of think time: 100 ms
  MySQL, 1 ms of think time: 1 ms
  DynamoDB, one request: all at once, after thinking
metadata-load-is-constant:
  warm caches, lookup on every request: warm
  cold caches, lookup on every request: cold
  warm caches, lookup on a miss: warm, refreshed on a miss
  cold caches, lookup on a miss: cold, refreshed on a miss
  cold caches, lookup on a miss, small service: cold, refreshed on a miss, service sized for eighty times the warm load
metadata-storm-of-2015:
  2015 design: as in 2015
  smaller membership lists (no GSIs): before there were indexes
  longer timeout, fewer renewals: longer time limit, lower rate
  backoff and jitter: back-off with jitter
  constant-work design: constant work
money-moves-once:
  transaction with a token: by a transaction
  conditional writes: by conditions
  unconditional writes: by unconditional writes
  transaction without a token: by a transaction, sent again without a token
mongodb-arbiter:
  no arbiter, w:majority, secondary fails: three copies
  arbiter, w:majority, secondary fails: an arbiter, and writes wait for a majority
  arbiter, w:1, secondary fails: an arbiter, and writes wait for the primary
  arbiter, w:1, primary fails: the primary is lost, and the other copy may follow
  arbiter, w:1, primary fails, none electable: the primary is lost, and the other copy has priority 0
mongodb-failover:
  power loss: it crashes
  power loss, 2 s election timeout: it crashes, and is missed after 2 s
  planned stepdown: it is told to step down
  process crash: it is killed
mongodb-range-migration:
  normal migration: the balancer at work
  "bug: final changes not transferred": the last changes forgotten
  "bug: stale routing tables accepted": old maps accepted
mongodb-rollback:
  write concern w:1: w:1
  write concern w:majority: majority
mongodb-snapshot-rollback:
  w:majority: commits wait for a majority
  w:1, commits wait only for the primary: commits wait for the primary alone
mongodb-write-concerns:
  w:0, no acknowledgment: nobody acknowledges
  w:1, the primary: the primary acknowledges
  w:2, two of five members: two members acknowledge
  w:majority: a majority acknowledges
mongodb-write-conflicts:
  MongoDB: the second fails
  MySQL, serializable: the second waits for a lock
  MongoDB, w:1, network partition: commits wait for the primary alone, which is cut off
mongodb-write-timeout:
  primary isolated for 4 s: cut off for 4 s
  primary isolated for 26 s: cut off for 26 s
noisy-neighbours:
  with a noisy neighbor: beside a hot tenant
  without a neighbor: alone
  with a noisy neighbor, no partition limits: beside a hot tenant, no limit of a partition
on-demand-doubling:
  scaling delay shortened to 25 s: growth after 25 s
  real scaling delay of 30 minutes: growth after 30 minutes
one-leader-at-a-time:
  "bug: the new leader skips the lease wait": not waiting
one-leader-orders-all-writes:
  with duplicate filtering: copies ignored
  "bug: no duplicate filtering": copies carried out
one-query-for-a-customers-orders:
  query, time-sortable ID as sort key: time-sortable id
  query, random ID as sort key: random id
  filtered scan, order ID as partition key: order id as partition key, scan with filter
outage-by-lease-length:
  planned handover before the crash: planned, handed over
own-writes-on-a-secondary:
  secondary, no session: reads from secondaries
  secondary, causally consistent session: reads from secondaries, in sessions
  primary: reads from the primary
path-of-a-request:
  cached routes: routers know the way
  initially empty route cache: routers begin cold
  leader crash, stale routes: leaders change
poison-record:
  retry limit, batch bisection: halved and put aside
  retry limit, whole batch set aside: put aside by the batch
  unlimited retries: tried again endlessly
queries-in-key-order:
  no faults: ordinary day
  a leader crashes: a leader dies
  "bug: queries ignore the sort direction": direction forgotten
  "bug: scans skip partitions": partitions forgotten
raising-a-tables-throughput:
  capacity divided evenly among partitions: static division
  capacity divided evenly, without splits: static division, nothing is split
read-consistency-options:
  no faults, write quorum of two (DynamoDB): strong and eventual reads
  zone outage, write quorum of two (DynamoDB): the leader's zone lost
  zone outage, write quorum of one: the leader's zone lost, if W were 1
  zone outage, write quorum of three: the leader's zone lost, if W were 3
relational-secondary-index:
  relational secondary index: ""
  DynamoDB GSI: global index
replica-lag:
  normal conditions: an ordinary day
rolling-deployment:
  leaders hand over: handing over
  leaders are killed: killed
serial-reads-through-failures:
  SERIAL, Paxos v2: SERIAL, v2
  LOCAL_SERIAL in one data center: LOCAL_SERIAL in one data centre
  LOCAL_SERIAL in three data centers: LOCAL_SERIAL in three data centres
session-guarantees:
  no faults: an ordinary day
  a lagging replica: a slow link to one zone
siblings-without-a-failure:
  one counter per node: a count for each machine
  a unique version per write: writes told apart
  a unique version per write, few reads: writes told apart, clients that seldom read
six-empty-servers-of-2019:
  six empty servers join: six empty servers
  six empty servers join, with read repair: six empty servers, read repair
  six join, then leave with a data handover: removed, their data handed over
  six join, then leave without a handover: removed at once
  one empty server joins: one empty server
  six servers join after copying their data: data copied first
skew-uses-the-whole-table:
  capacity divided evenly among partitions: static division
sloppy-quorum-is-no-quorum:
  Dynamo, sloppy quorum: sloppy quorum
  Dynamo, strict quorum: strict quorum
  DynamoDB, strong reads: ""
split-for-size:
  with splitting: ""
  splitting disabled: splitting off
standby-query-conflicts:
  replay delayed up to 1 s: the standby waits for 1 s
  replay delayed up to 30 s: the standby waits for 30 s
storage-node-failures:
  Dynamo (leaderless): ""
  DynamoDB (one leader): ""
stream-aggregate:
  apply and checkpoint atomically: applied and noted together
  checkpoint first, then apply: noted first
  apply first, then checkpoint: applied first
stream-readers:
  stream without readers: no reader
stream-through-failover-and-split:
  parent shards are read first: parents first
  parent and child shards are read in parallel: children beside their parents
strong-reads-through-failover:
  with a lease: inside the lease
  "bug: reads without a lease": without a lease
synchronous-commit-stall:
  PostgreSQL, clients keep waiting: PostgreSQL
  MySQL, 1 s semisynchronous timeout: MySQL, semi-synchronous for 1 s
transaction-contention:
  write transactions, 50 per second: writes alone, slow (A)
  write transactions, 200 per second: writes alone (A)
  half read transactions: half reads (B)
  half read transactions, in one round: half reads, in one round
  with single-item requests: single requests too (C)
transaction-cost:
  write transactions: writes
  read transactions: reads
  write transactions, optimized to one round: writes in one round
  read transactions, optimized to one round: reads in one round
transactions-with-dying-coordinators:
  coordinators crash: coordinators die
  "bug: commit without prepare": commit without prepare
  "bug: no recovery": no recovery
updating-a-fleet:
  leaders hand over: handing over
  leaders are killed: killed
vector-clock-truncation:
  vector clocks of two entries: two entries
  vector clocks of up to nine entries: up to nine entries
wiped-replica:
  the replica first recovers from its peers: asking what it promised
  "bug: the replica rejoins without recovery": taking part at once
write-quorum:
  quorum of two (DynamoDB): two of three
  quorum of one: one of three
  quorum of three: three of three
  quorum of two, one slow disk: two of three, a slow disk
  quorum of three, one slow disk: three of three, a slow disk
  quorum of two, zone outage: two of three, the leader's zone lost
  quorum of one, zone outage: one of three, the leader's zone lost
  Cassandra QUORUM: QUORUM
  Cassandra QUORUM, one distant replica: QUORUM, a replica far away
  Cassandra ALL, one distant replica: ALL, a replica far away
