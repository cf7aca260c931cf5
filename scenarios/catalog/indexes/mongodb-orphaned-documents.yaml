question: Are MongoDB counts correct while the balancer migrates documents between shards?
source: MongoDB's manual, read concern available, and orphaned documents; SERVER-3645, SERVER-8948

systems: [mongodb]
# A small collection with correspondingly small ranges. Orphaned documents are not cleaned up before the run ends.
settings:
  shards: 3
  initiallyPopulatedShards: 1
  rangeSize: 2000
  balancerInterval: 500ms
  readPreference: secondary
table: { name: orders, prefixKeys: true, indexes: [{ name: state, partitionKey: state }] }
topology: { zones: { a: 3, b: 3, c: 3 }, warmStart: false, placement: fixed }
workload:
  rate: 120/s
  requests: { put: 0.7, query: 0.3 }
  keys: 300
  valueBytes: 100
  items: 0
  attributes: { state: { values: 3 } }
  index: state
duration: 6s
ending: { settle: 10s }
expect:
  holds: [all-served]
  metrics: { documentsCountedTwice: { max: 0, because: A query returns each document only once. } }
  events: { range-migrated: 2 }

cases:
  - name: read concern local
  - name: read concern available
    settings: { eventualReadLevel: available }
    expect:
      violated:
        documentsCountedTwice: migrated documents remain on the old shard and are counted there too

answer:
  outcome:
    case: read concern local
    text: "{documentsCountedTwice as document} counted twice with read concern local"
  result:
    - { case: read concern local, text: "With read concern local, no document was counted twice." }
    - { case: read concern available, text: "With read concern available, counts were too high." }
  cause:
    - case: read concern local
      text: Migrated documents remain on the old shard as orphans for a while, and read concern local filters them out.
    - { case: read concern available, text: Read concern available does not. }
headline: [read concern available, read concern local]
picture: metrics
metrics: [documentsCountedTwice]
labels: { documentsCountedTwice: "documents counted twice, over all queries" }
demonstration: true

catalog:
  topic: indexes
  seeds: 100
  metrics: [documentsCountedTwice, shardsPerQuery, queryLatencyP50]
