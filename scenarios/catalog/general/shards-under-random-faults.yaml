# Injects random faults while a collection grows and the balancer continuously migrates documents between shards, one at
# a time.
question: Does MongoDB lose documents when machines and networks fail during shard migrations?
source: MongoDB's manual, range migration procedure; swarm testing (Groce et al. 2012)

systems: [mongodb]
settings:
  memberHeartbeatInterval: 200ms
  electionTimeout: 1s
  heartbeatTimeout: 1s
  oplogTimeoutBuffer: 500ms
  oplogRetryTimeout: 200ms
  shutdownTimeout: 1s
  shards: 3
  initiallyPopulatedShards: 1
  rangeSize: 250
  migrationBatchSize: 1
  balancerInterval: 200ms
  orphanCleanupDelay: 1s
  socketTimeout: 1s
  heartbeatFrequency: 500ms
  connectTimeout: 1s
topology: { zones: { a: 3, b: 3, c: 3 }, warmStart: false, placement: fixed }
workload:
  clients: 9
  rate: 100/s
  requests: { get: 0.4, put: 0.4, add-one: 0.1, compare-and-set: 0.1 }
  reads: strong
  keys: zipf:0.7:4000
  valueBytes: 100
  items: 0
randomFaults: { intensity: 6 }
duration: 15s
ending: { settle: 8s }
expect:
  holds: [strong-reads-linearizable, acknowledged-writes-survive, mongodb-members-converge]
  events: { range-migrated: 1 }

answer:
  outcome: "{loss} during shard migrations, and reads were {linearizable as linearizable}"
  result: The migrations kept every document despite the faults.
  cause: A shard releases documents only after a majority of the destination shard's members has them.
picture: availability
metrics: []
demonstration: true

catalog:
  topic: any
  metrics: [acknowledged, lost, failovers]
