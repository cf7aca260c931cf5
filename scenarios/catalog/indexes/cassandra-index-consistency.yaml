# A replica that missed a write still indexes the order under its old customer. At QUORUM, the coordinator fetches from
# the other replicas every row that only some of them returned.
question: Can a Cassandra secondary index query return stale rows at ONE and at QUORUM?
source: Cassandra's manual, secondary indexes; CASSANDRA-8272

table: { name: orders, indexes: [{ name: customer, partitionKey: customer }] }
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
# Writes reassign orders between customers, and queries fetch all orders of one customer.
workload:
  rate: 150/s
  requests: { put: 0.5, query: 0.5 }
  keys: 100
  valueBytes: 900
  items: 0
  attributes: { customer: { values: 20 } }
  index: customer
faults:
  - at: 1s
    connection-reset: 4%
    between:
      - &storage [storage-a-1, storage-a-2, storage-b-1, storage-b-2, storage-c-1, storage-c-2]
      - *storage
    for: 3s
duration: 5s
ending: { settle: 10s }

cases:
  # Clocks are exact here, so that only the consistency level can cause stale rows.
  - name: Cassandra at ONE
    system: { system: cassandra, consistency: { writes: QUORUM, reads: ONE } }
    settings: { clockError: 0s }
    table: { prefixKeys: true }
    expect:
      violated:
        no-stale-rows-in-queries: the single replica that responds may have missed a write
  - name: Cassandra at QUORUM
    system: { system: cassandra, consistency: { writes: QUORUM, reads: QUORUM } }
    settings: { clockError: 0s }
    table: { prefixKeys: true }
    expect:
      holds: [no-stale-rows-in-queries]
      metrics:
        queryLatencyP50:
          relativeTo: Cassandra at ONE
          min: 1.2
          because: A QUORUM query is slower because it reads from more replicas, and from some twice.
          source: CASSANDRA-8273
      events: { index-results-compared: 5 }
  - name: DynamoDB GSI
    system: dynamodb
    table: { partitions: 2, indexes: [{ name: customer, partitionKey: customer, partitions: 2 }] }
    client: { maxConnections: 0 }
    faults: []
    duration: 2s
    ending: { drain: 0s, read: popular }
    expect:
      holds: [all-served]
      violated:
        no-stale-rows-in-queries: a GSI is updated asynchronously

answer:
  outcome:
    - { case: Cassandra at ONE, text: "{no-stale-rows-in-queries as no stale rows in index queries} at ONE" }
    - { case: Cassandra at QUORUM, text: "{no-stale-rows-in-queries as no stale rows in index queries} at QUORUM" }
  result:
    - { case: Cassandra at ONE, text: "At ONE, queries returned orders that had moved to other customers." }
    - { case: Cassandra at QUORUM, text: "At QUORUM, they returned only current rows." }
  cause:
    - { case: Cassandra at ONE, text: A single replica may have missed a write. }
    - { case: Cassandra at QUORUM, text: QUORUM waits for several replicas and compares their rows. }
headline: [Cassandra at ONE, Cassandra at QUORUM]
picture: metrics
metrics: [no-stale-rows-in-queries, queryLatencyP50, nodesPerQuery]
labels: { no-stale-rows-in-queries: queries returned only current rows }
demonstration: true

catalog:
  topic: indexes
  seeds: 200
  metrics: [queryLatencyP50, nodesPerQuery, readRepairs]
