question: How slow is a MongoDB scatter-gather query that does not include the shard key?
source: MongoDB's manual, mongos, targeted and broadcast operations; claim K7

systems: [mongodb]
# Each shard has one member, so that the cases differ only in the number of shards.
settings: { membersPerShard: 1 }
table: { name: orders, prefixKeys: true, indexes: [{ name: customer, partitionKey: customer }] }
# Latency is the same between all machines. One message in a hundred takes ten times the median, which models
# occasional machine pauses.
topology:
  zones: { a: 22, b: 21, c: 21 }
  roundTripInZone: 0.8ms
  p99Ratio: 10
  bandwidth: unlimited
  warmStart: false
  placement: fixed
workload:
  rate: 100/s
  requests: { put: 0.4, query: 0.6 }
  keys: 400
  valueBytes: 900
  items: 0
  attributes: { customer: { values: 100 } }
duration: 2s
ending: { settle: 1s }
expect: { holds: [all-served] }

cases:
  - name: 64 shards
    settings: { shards: 64 }
    workload: { index: customer }
    expect:
      metrics:
        shardsPerQuery:
          min: 64
          max: 64
          because: &everyShard A query goes to every shard that may hold a matching document.
  - name: 16 shards
    settings: { shards: 16 }
    workload: { index: customer }
    expect:
      metrics: { shardsPerQuery: { min: 16, max: 16, because: *everyShard } }
  - name: 4 shards
    settings: { shards: 4 }
    workload: { index: customer }
    expect:
      metrics:
        shardsPerQuery: { min: 4, max: 4, because: *everyShard }
        queryLatencyP50:
          relativeTo: 64 shards
          max: 0.9
          because: &slowestShard A query takes as long as the slowest shard that it contacts.
  - name: 1 shard
    settings: { shards: 1 }
    workload: { index: customer }
    expect:
      metrics:
        shardsPerQuery: { min: 1, max: 1, because: *everyShard }
        queryLatencyP50: { relativeTo: 64 shards, max: 0.8, because: *slowestShard }
  - name: 64 shards, query includes the shard key
    settings: { shards: 64 }
    workload: { reads: strong }
    expect:
      metrics:
        shardsPerQuery: { min: 1, max: 1, because: *everyShard }
        queryLatencyP50:
          relativeTo: 64 shards
          min: 1
          because: *slowestShard
          violated: the hash of the shard key identifies the one shard with the documents

answer:
  outcome:
    case: [64 shards, 1 shard]
    text: >-
      the median query without the shard key took {queryLatencyP50} on 64 shards and {queryLatencyP50 of 1 shard} on 1
      shard
  cause:
    - case: 64 shards
      text: Each shard indexes only its own documents, so only the shard key can limit a query to one shard.
    - { case: 64 shards, text: A query without the shard key waits for the slowest of all shards. }
headline: [64 shards, 1 shard]
picture: metrics
metrics: [shardsPerQuery, queryLatencyP50, queryLatencyP99]
demonstration: true

catalog:
  topic: indexes
  seeds: 50
  claims: { K7: [shardsPerQuery, queryLatencyP50, queryLatencyP99] }
