# This is `random-faults` on a whole Region. Two storage nodes per zone host six partitions, so replication groups share
# machines, which tests the guarantees between nodes.
question: Do writes survive random faults across a whole Region, and do strong reads stay linearizable?
source: swarm testing (Groce et al. 2012); DynamoDB's paper (ATC '22), §5.4, §6 (failure injection)

systems: [dynamodb]
table: { name: orders, partitions: 6 }
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  clients: 9
  rate: 100/s
  requests: { get: 0.45, put: 0.35, add-one: 0.05, delete: 0.05, compare-and-set: 0.1 }
  strongReads: 80%
  keys: zipf:0.8:24
  valueBytes: 900
  items: 0
randomFaults: { intensity: 3 }
duration: 30s
ending: { drain: 0s, settle: 10s, read: popular }
expect:
  holds: [acknowledged-writes-survive, strong-reads-linearizable, replicas-converge]
  events: { write-acknowledged: 100 }

answer:
  outcome: "{loss}, and strong reads were {linearizable as linearizable}"
  result: The checks covered {strongReadAttemptsServed as strong read} and found no stale read or lost write.
  cause: >-
    Every acknowledged write is on two of its partition's three replicas, and only the partition's lease holder serves
    strong reads.
picture: availability
metrics: []
demonstration: true

catalog:
  topic: any
  seeds: 200
  claims:
    W2: [acknowledged, lost, longestOutage]
    W3: [leaderTerms, splitBrainDuration]
    R3: [strongReadAttemptsServed]
    F1: [failovers, lost]
