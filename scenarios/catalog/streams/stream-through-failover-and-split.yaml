# Two nearly full partitions split while leaders crash, and two consumers read the stream. There are few items, so each
# one changes before and after a split and under several leaders.
question: Does a stream deliver every change once and in order across failovers and partition splits?
source: developer guide, Streams

systems: [dynamodb]
settings: { splitSizeThreshold: 9990040000, minSplitDuration: 2s, maxSplitDuration: 4s, splitCheckInterval: 1s }
table: { name: orders, partitions: 2, stored: 1.998e10B, stream: new-and-old-images }
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  clients: 9
  rate: 150/s
  requests: { get: 0.15, put: 0.4, add-one: 0.3, delete: 0.15 }
  reads: strong
  keys: zipf:0.6:60
  valueBytes: 3000
  items: 0
# One consumer is down during the splits, so it resumes with unread records in both a parent shard and its children.
faults:
  - { at: 3s, crash: storage-a-1, for: 3s }
  - { at: 8s, crash: storage-b-1, for: 3s }
  - { at: 5s, crash: streams-a, for: 700ms }
  - { at: 12s, crash: streams-c, for: 500ms }
  - { at: 1s, crash: totals, for: 10s }
duration: 16s
ending: { drain: 0s, settle: 8s, read: popular }
expect:
  metrics:
    streamRecordsOutOfOrder:
      max: 0
      because: No consumer applies a change after a later change to the same item.
      source: developer guide, Streams (read a parent shard before its children)

cases:
  - name: parent shards are read first
    table: { consumers: [{ name: totals, zone: b, kind: aggregate }, { name: copies, zone: c, kind: archive }] }
    expect:
      holds: [stream-has-each-change-once, stream-consumers-match-tables]
      events: { split-applied: 3, election-won: 1, shard-finished: 2 }
  - name: parent and child shards are read in parallel
    settings: { consumerProcessingTime: 400ms }
    table:
      consumers:
        - { name: totals, zone: b, kind: aggregate, bug: no-lineage }
        - { name: copies, zone: c, kind: archive }
    expect:
      violated:
        streamRecordsOutOfOrder: a child shard is read before its parent shard is finished

answer:
  outcome:
    case: parent shards are read first
    text: >-
      {stream-has-each-change-once as the stream had every change exactly once}, and consumers that read parent shards
      first applied {streamRecordsOutOfOrder as change} out of order
  result:
    - case: parent shards are read first
      text: After {acknowledged as acknowledged write}, each of the two consumers had applied every change in order.
    - case: parent and child shards are read in parallel
      text: A consumer that read child shards in parallel with their parent applied changes out of order.
  cause:
    case: parent shards are read first
    text: After a split, an item's earlier changes are in the parent shard, so a consumer must finish that shard first.
picture: metrics
metrics: [stream-has-each-change-once, streamRecordsOutOfOrder, failovers]
demonstration: true

catalog:
  topic: streams
  seeds: 20
  claims: { S1: [streamRecordsApplied, streamRecordsOutOfOrder, streamRecordsAppliedTwice, streamLagP50] }
