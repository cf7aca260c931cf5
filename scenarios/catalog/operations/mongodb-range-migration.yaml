# Two of the three shards start empty. Ranges are scaled down with the collection, and are copied one document at a
# time.
question: Do writers notice when the MongoDB balancer migrates documents to new shards?
source: MongoDB's manual, sharded cluster balancer, and range migration procedure

systems: [mongodb]
settings: { shards: 3, initiallyPopulatedShards: 1, rangeSize: 1400, migrationBatchSize: 1, balancerInterval: 200ms }
topology: { zones: { a: 3, b: 3, c: 3 }, warmStart: false, placement: fixed }
workload:
  rate: 500/s
  requests: { get: 0.3, add-one: 0.7 }
  reads: strong
  keys: zipf:0.5:200
  valueBytes: 100
  items: 0
duration: 3s
ending: { settle: 10s }
expect: { holds: [strong-reads-linearizable] }

cases:
  - name: normal migration
    expect:
      holds: [all-served]
      metrics: { writeLatencyMax: { max: 100ms, because: Writes block only while the final changes are transferred. } }
      events: { range-migrated: 2 }
  - name: "bug: final changes not transferred"
    settings: { bug: moves-without-the-last-changes }
    expect:
      violated:
        strong-reads-linearizable: writes made during the migration stay on the old shard
        mongodb-migrations-are-complete: the destination shard lacks the final changes
  # After it restarts, this router loads a newer shard map than the others have.
  - name: "bug: stale routing tables accepted"
    settings: { bug: old-maps-are-good-enough }
    faults: [{ at: 1.5s, crash: router-b, for: 200ms }]
    expect:
      violated:
        strong-reads-linearizable: routers keep sending requests to the shard that used to own the range

answer:
  outcome:
    case: normal migration
    text: during normal migrations, the slowest write took {writeLatencyMax} (median {writeLatencyP50}), with {loss}
  result:
    case: normal migration
    text: Every request succeeded during the migrations, and the history is linearizable.
  cause:
    case: normal migration
    text: Documents are copied while they are in use, and writes block only while the final changes are transferred.
headline: [normal migration, "bug: final changes not transferred"]
picture: availability
metrics: [writeLatencyP50, writeLatencyMax, requestsServed, lost]
labels: { writeLatencyMax: slowest write }
demonstration: true

catalog:
  topic: operations
  seeds: 200
  metrics: [writeLatencyP50, writeLatencyP99, writeLatencyMax]
