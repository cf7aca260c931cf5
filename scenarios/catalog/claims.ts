/**
 * Common claims about DynamoDB and the systems it is compared with, one sentence each. A scenario
 * lists the claims that it demonstrates, and `quorate run --claims` checks them.
 */

/** Maps the first letter of a claim ID to the subject of that group of claims. */
export const claimGroups: Readonly<Record<string, string>> = {
  W: "write path",
  R: "read path",
  K: "keys and indexes",
  H: "hot partitions and predictability",
  D: "Dynamo and DynamoDB",
  U: "concurrent updates",
  F: "leader failure, CAP and PACELC",
  T: "transactions",
  S: "change data capture",
  O: "operations",
};

/** Claims by ID, grouped by letter and sorted by number. */
export const claims: Readonly<Record<string, string>> = {
  W1: "A request goes through a load balancer and a router to the leader that owns its partition key's hash.",
  W2: "With a replica in each of three zones, a zone outage costs one failover and no acknowledged write.",
  W3: "No two replicas ever serve writes and strong reads of one partition at the same time.",
  W4: "A write waits for two of three replicas, so the slowest replica does not delay it.",
  W5: "A partition splits before it exceeds 10 GB and keeps serving requests during the split.",
  W6: "Auto-increment IDs need one coordinator and create a hot partition, while random IDs spread the load.",
  W7: "Callers can choose the consistency of a read, but not the number of replicas that respond.",

  R1: "A default read costs half as much, goes to any of three replicas, and may return a stale value.",
  R2: "Under normal conditions, the slowest replica lags by about two milliseconds.",
  R3: "Strong reads are served by the leader and are linearizable, even during failovers.",

  K1: "A query matches the partition key exactly. Its items are ordered by sort key, which supports ranges.",
  K2: "With time-sortable IDs, one query returns a customer's orders for a period.",
  K3: "A GSI has its own keys and partitions, is updated asynchronously, and does not slow down writes.",
  K4: "A GSI lags further behind its table than a replica lags behind its leader.",
  K5: "A table throttles writes when one of its GSIs falls too far behind.",
  K6: "A write consumes capacity for the item and for every index entry that it changes.",
  K7: "A query on a local index in a partitioned cluster contacts every partition and waits for the slowest.",
  K8: "A relational index points to its row. It is never stale, but each match needs a second lookup.",

  H1: "A partition throttles traffic above 3,000 RCU or 1,000 WCU, and admitted requests stay fast.",
  H2: "One tenant's hot partition does not affect other tenants on the same storage node.",
  H3: "A burst can use capacity that was left unused in the last 300 seconds.",
  H4: "A skewed workload can use all of a table's capacity until a partition reaches its own limit.",
  H5: "Splitting a hot partition by traffic helps, except for a single hot item or a sequential key.",
  H6: "Latency is the same for large and small tables, whether busy or idle.",
  H7: "The bill is predictable: it is proportional to traffic, in units of 4 KB read and 1 KB written.",

  D1: "In a network partition, every Dynamo node accepts writes, but DynamoDB's minority side rejects them.",
  D2: "Dynamo keeps conflicting versions for the application to merge, so deleted cart items can reappear.",
  D3: "All Dynamo nodes do the same work, while DynamoDB nodes have specialized roles.",
  D4: "Dynamo stores values by key. DynamoDB adds sort keys, indexes, conditions, transactions and streams.",

  U1: "A single leader orders all writes to a key by arrival.",
  U2: "Conditional writes and slower lightweight transactions prevent lost updates, unlike last-writer-wins.",
  U3: "With conditional writes or a transaction, money is transferred exactly once despite retries.",
  U4: "Reads from replicas and indexes may go back in time, but strong reads never do.",

  F1: "When a leader fails, its successor has every committed write.",
  F2: "Losing a leader stops a partition's writes for seconds, while a leaderless store is barely affected.",
  F3: "A pre-vote, in which a follower polls the others before an election, avoids unnecessary elections.",
  F4: "In a network partition, DynamoDB rejects the minority side. Cassandra and Dynamo serve it and diverge.",
  F5: "Small partitions recover quickly: a log replica takes seconds, 10 GB minutes, and a large node hours.",
  F6: "Consistency costs latency even on a healthy network: writes need a quorum, reads can use any replica.",

  T1: "A transaction is atomic no matter when its coordinators fail.",
  T2: "A write transaction takes about as long as four writes, and a read transaction as long as two reads.",
  T3: "Conflicting transactions are canceled instead of waiting, and cancellations increase with load.",
  T4: "A relational transaction can hold locks during user think time, which reduces throughput.",

  S1: "Each change appears in the stream exactly once and in per-item order, across failovers and splits.",
  S2: "Each partition's shard is consumed on its own, and totals match the table even if consumers crash.",
  S3: "Stream consumers do not slow down writes, and a third reader of a shard is throttled.",

  O1: "A deployment hands over leadership, so no request waits for a lease to expire.",
  O2: "Routers that refresh cached routes in the background keep a cold cache from causing a request storm.",
  O3: "Growing membership lists and retries caused the 2015 retry storm. A constant-work design prevents it.",
  O4: "A stale check before an update emptied a DNS record in 2025. Compare-and-set prevents it.",
};
