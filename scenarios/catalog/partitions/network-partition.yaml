# Zone a is isolated with its clients, which can reach only one of three replicas. Those clients lose availability, but
# no client loses consistency, whichever side the leader is on.
question: Which side of a network partition keeps serving, and can split brain occur?
source: Gilbert and Lynch 2002 (CAP); DynamoDB's paper (ATC '22), §3 (quorum of two of three)

systems: [dynamodb-partition]
topology: { warmStart: false, placement: fixed }
workload: { clients: 20, rate: 200/s, writes: 50%, reads: strong, keys: zipf:0.99:100, items: 0 }
faults: [{ at: 5s, partition: [a, [b, c]], for: 10s }]
duration: 20s
expect:
  holds: [acknowledged-writes-survive, strong-reads-linearizable, replicas-converge]
  maxOutage: 500ms

cases:
  # As in a leader crash, the majority cannot reach the leader and must wait for its lease to expire.
  - name: leader in the minority
    settings: { firstLeader: a }
    expect:
      writesResumeWithin: 4s
      events: { election-won: 2 }
      violated:
        maxOutage: the majority waits for the 2 s lease to expire
  # Two of three replicas form a quorum and the leader does not change, so writes continue.
  - name: leader in the majority
    settings: { firstLeader: b }
    expect: { events: { write-acknowledged: 1000 } }

answer:
  outcome:
    - { case: leader in the minority, text: "with the leader in the minority, {outage}" }
    - { case: leader in the minority, text: "{splitBrainDuration as split brain}" }
  result:
    - case: leader in the minority
      text: The majority side replaced the isolated leader and resumed writes. The history is linearizable.
    - { case: leader in the majority, text: "With the leader in the majority, that side kept serving." }
  cause:
    case: leader in the minority
    text: A single replica cannot commit a write, and its lease expires before the new leader starts serving.
headline: [leader in the minority, leader in the majority]
picture: partition
metrics: [longestOutage, minorityOutage, failovers, splitBrainDuration]
labels: { longestOutage: "write outage, majority side", minorityOutage: "write outage, minority side" }
demonstration:
  comparedQuestion: Which side of a network partition keeps serving, and can split brain occur?
  # A comparison extends the partition to a minute. At this rate, it sends about as many requests as a single run.
  compared: { workload: { rate: 60/s } }

catalog:
  topic: zones
  seeds: 200
  claims:
    F4: [longestOutage, writeAttemptsRejected, writeAttemptsIndeterminate]
    W3: [failovers, splitBrainDuration]
