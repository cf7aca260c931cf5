question: How long do writes stop when a replica crashes?
source: DynamoDB's paper (ATC '22), §3 (leader election and leases)

systems: [dynamodb]
workload: { rate: 100/s, writes: 50%, reads: strong, keys: 100 }
duration: 8s
expect: { holds: [linearizable, acknowledged-writes-survive] }

cases:
  - name: leader crash
    faults: [{ at: 2s, crash: leader, for: 5s }]
    expect: { metrics: { failovers: { min: 1 }, longestOutage: { min: 1s, max: 4s } } }
  - name: follower crash
    faults: [{ at: 2s, crash: follower, for: 5s }]
    expect: { metrics: { failovers: { max: 0 } } }

answer:
  outcome: a leader's crash left {outage of leader crash}, and a follower's crash left {outage of follower crash}
  cause:
    case: leader crash
    text: The other replicas elect a leader, which must wait for the old leader's lease to expire.
metrics: [longestOutage, failovers]
demonstration: true

catalog: { topic: core, seeds: 50, metrics: [longestOutage, failovers] }
