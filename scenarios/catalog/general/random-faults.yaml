# Each seed selects a different mix of random faults. Whatever the faults, no acknowledged write is lost and strong
# reads are linearizable.
question: Do acknowledged writes survive a random mix of faults, and do strong reads stay linearizable?
source: swarm testing (Groce et al. 2012); DynamoDB's paper (ATC '22), §5.4, §6 (failure injection)

systems: [dynamodb-partition]
topology: { warmStart: false, placement: fixed }
# A few keys and some conditional writes give each key a history that constrains the checker tightly.
workload:
  clients: 9
  rate: 100/s
  requests: { get: 0.45, put: 0.35, add-one: 0.05, delete: 0.05, compare-and-set: 0.1 }
  strongReads: 80%
  keys: zipf:0.8:12
  items: 0
randomFaults: { intensity: 3 }
duration: 30s
expect:
  holds: [acknowledged-writes-survive, strong-reads-linearizable, replicas-converge]
  events: { write-acknowledged: 100 }

answer:
  outcome: "{loss}, and strong reads were {linearizable as linearizable}"
  result: The checks covered {strongReadAttemptsServed as strong read} and found no stale read or lost write.
  cause: Every acknowledged write is on two of three replicas, and only the lease holder serves strong reads.
picture: availability
metrics: []
demonstration:
  comparedQuestion: Do acknowledged writes survive a random mix of faults, and is the history linearizable?

catalog:
  topic: any
  seeds: 200
  claims:
    W2: [acknowledged, lost, longestOutage]
    W3: [leaderTerms, splitBrainDuration]
    R3: [strongReadAttemptsServed]
    F1: [failovers, lost]
