# The consumer fails on every change to one item, which receives 2% of the writes and is on one of the two shards.
question: Does a poison record block a stream consumer, and how can the consumer get past it?
source: Lambda developer guide, with DynamoDB (retries, bisection, destination of failures)

systems: [dynamodb]
settings: { consumerInitialBackoff: 100ms }
table: { name: orders, partitions: 2, stream: new-and-old-images }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { rate: 100/s, writes: 100%, keys: hot:0.02:100, hotKey: key-poison, valueBytes: 900, items: 0 }
duration: 8s
ending: { drain: 0s, settle: 8s, read: popular }
expect: { holds: [consumers-caught-up] }

cases:
  - name: retry limit, batch bisection
    table:
      consumers: [{ name: mail, zone: a, kind: archive, function: { retries: 2, bisect: true, fails-on: key-poison } }]
    expect: { events: { records-discarded: 3 } }
  - name: retry limit, whole batch set aside
    table: { consumers: [{ name: mail, zone: a, kind: archive, function: { retries: 2, fails-on: key-poison } }] }
    expect: { events: { records-discarded: 1 } }
  - name: unlimited retries
    table: { consumers: [{ name: mail, zone: a, kind: archive, function: { fails-on: key-poison } }] }
    expect:
      events: { batch-failed: 5 }
      violated:
        consumers-caught-up: a failing batch blocks its shard

answer:
  outcome:
    - case: unlimited retries
      text: "{consumers-caught-up as the consumer caught up} with unlimited retries ({streamBacklogAtEnd as change} waiting)"
    - case: retry limit, batch bisection
      text: with a retry limit and batch bisection, {consumers-caught-up as the consumer caught up}
  result:
    - { case: unlimited retries, text: "With unlimited retries, the poison record blocked its shard." }
    - case: ["retry limit, batch bisection", "retry limit, whole batch set aside"]
      text: With a retry limit, the consumer set the failing changes aside and continued.
  cause:
    case: retry limit, batch bisection
    text: A shard is processed in order, so a failing batch blocks all later records. Bisection isolates the record that fails.
headline: [unlimited retries, "retry limit, batch bisection"]
picture: metrics
metrics: [consumers-caught-up, streamRecordsApplied, streamRecordsDiscarded|streamBacklogAtEnd]
labels:
  consumers-caught-up: the consumer caught up
  streamRecordsDiscarded|streamBacklogAtEnd: changes set aside or waiting
demonstration: true

catalog:
  topic: streams
  seeds: 20
  claims: { S2: [] }
