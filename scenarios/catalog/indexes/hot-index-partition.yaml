# Every order is new. If nine in ten orders share one status, 99 writes per second go to one GSI partition.
question: What happens when a low-cardinality key creates a hot GSI partition?
source: developer guide, GSI throttling (a hot partition of the index)

systems: [dynamodb]
# The partition's write limit is scaled down so that 100 writes per second make it hot. The GSI backlog is scaled down
# too.
settings: { partitionWriteLimit: 50, burstSeconds: 0, gsiMinQueueSize: 50, gsiQueueDuration: 10ms }
table:
  name: orders
  partitions: 4
  indexes: [{ name: by-status, partitionKey: status, projection: keys-only, partitions: 4 }]
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { rate: 110/s, writes: 100%, keys: 1000000, valueBytes: 200, items: 0, retries: false }
duration: 10s
ending: { drain: 0s, settle: 12s, read: popular }
expect:
  holds: [indexes-converge]
  metrics:
    throttledByGsi:
      min: 10
      because: The table throttles writes although both the table and the GSI have spare capacity overall.

cases:
  - name: 90 % of items share one GSI key
    workload: { attributes: { status: { values: hot:0.9:10000, hotValue: open } } }
    expect:
      throttlingErrors: { exception: ThrottlingException, write: IndexWriteKeyRangeThroughputExceeded, within: 50ms }
  - name: high-cardinality GSI key
    workload: { attributes: { status: { values: 10000 } } }
    expect:
      violated:
        throttledByGsi: each GSI partition receives a quarter of the writes

answer:
  outcome:
    - case: 90 % of items share one GSI key
      text: "{throttledShare} of table writes were throttled with a hot GSI key"
    - { case: high-cardinality GSI key, text: "{throttledByGsi as write} throttled with many distinct keys" }
  cause:
    - case: 90 % of items share one GSI key
      text: All entries with the same key go to one GSI partition, and its full backlog throttles the table.
    - { case: high-cardinality GSI key, text: A high-cardinality key spreads the entries over all GSI partitions. }
    - { case: 90 % of items share one GSI key, text: The table itself had spare capacity. }
picture: throttling
metrics: [throttledByGsi, requestsServed, indexBacklogMax]
demonstration: true

catalog:
  topic: indexes
  seeds: 50
  claims: { K5: [throttledByGsi, indexBacklogMax] }
