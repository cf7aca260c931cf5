# A correct consumer stores its results atomically with its stream checkpoint.
question: Does an aggregate built from a stream still match the table after the consumer crashes and replays?
source: developer guide, Streams; Lambda developer guide (at least once)

systems: [dynamodb]
# A batch takes half of the polling interval, so a crash often interrupts one.
settings: { consumerProcessingTime: 120ms }
table: { name: accounts, partitions: 3, stream: new-and-old-images }
topology: { zones: { a: 1, b: 1, c: 1 }, placement: fixed }
client: { maxConnections: 0 }
workload: { rate: 120/s, requests: { put: 0.3, add-one: 0.5, delete: 0.2 }, keys: 90, valueBytes: 900, items: 0 }
# Both consumers crash repeatedly, each time at a different point in their work.
faults:
  - { at: 1s, crash: totals, for: 100ms }
  - { at: 2.27s, crash: totals, for: 137ms }
  - { at: 3.54s, crash: copies, for: 174ms }
  - { at: 4.81s, crash: totals, for: 211ms }
  - { at: 6.08s, crash: totals, for: 248ms }
  - { at: 7.35s, crash: copies, for: 285ms }
  - { at: 8.62s, crash: totals, for: 322ms }
  - { at: 9.89s, crash: totals, for: 359ms }
  - { at: 11.16s, crash: copies, for: 396ms }
  - { at: 4s, crash: storage-b-1, for: 2s }
duration: 12s
ending: { drain: 0s, settle: 6s, read: popular }
expect: { holds: [stream-consumers-match-tables] }

cases:
  - name: apply and checkpoint atomically
    table:
      consumers:
        - { name: totals, zone: a, kind: aggregate, function: { batch: 20 } }
        - { name: copies, zone: b, kind: archive, function: { batch: 20 } }
    expect: { events: { consumer-resumed: 6 } }
  - name: checkpoint first, then apply
    table:
      consumers:
        - { name: totals, zone: a, kind: aggregate, function: { batch: 20 }, bug: checkpoint-first }
        - { name: copies, zone: b, kind: archive, function: { batch: 20 } }
    expect:
      violated:
        stream-consumers-match-tables: changes that were checkpointed but not yet applied are skipped
  - name: apply first, then checkpoint
    table:
      consumers:
        - { name: totals, zone: a, kind: aggregate, function: { batch: 20 }, bug: apply-first }
        - { name: copies, zone: b, kind: archive, function: { batch: 20 } }
    expect:
      violated:
        stream-consumers-match-tables: changes that were applied but not yet checkpointed are counted twice

answer:
  outcome:
    - case: apply and checkpoint atomically
      text: "{stream-consumers-match-tables as the aggregate matches the table} with atomic checkpoints"
    - case: apply first, then checkpoint
      text: "{streamRecordsAppliedTwice as change} counted twice when checkpointing afterward"
  result:
    - case: apply and checkpoint atomically
      text: The aggregate stayed correct when each change was applied and checkpointed atomically.
    - case: ["apply first, then checkpoint", "checkpoint first, then apply"]
      text: With two separate steps, in either order, it did not.
  cause:
    case: ["checkpoint first, then apply", "apply first, then checkpoint"]
    text: >-
      A consumer that crashes between applying a change and saving its checkpoint repeats or skips that change after the
      restart.
headline: [apply and checkpoint atomically, "apply first, then checkpoint"]
picture: metrics
metrics: [stream-consumers-match-tables, streamRecordsAppliedTwice]
labels: { stream-consumers-match-tables: the aggregate matches the table }
demonstration: true

catalog:
  topic: streams
  seeds: 20
  claims: { S2: [streamRecordsApplied, streamRecordsAppliedTwice, streamLagP50, streamLagP99] }
