question: How long do writes stop when a replica fails?
source: DynamoDB's paper (ATC '22), §3 (leader election and leases), §6.2 (failure detection)

systems: [dynamodb]
workload: { rate: 60/s, writes: 80%, reads: strong, keys: 20 }
duration: 6s
expect: { holds: [linearizable, acknowledged-writes-survive] }

cases:
  - name: leader crash
    faults: [{ at: 1s, crash: leader, for: 4s }]
    expect: { metrics: { failovers: { min: 1 }, longestOutage: { min: 1s, max: 4s } } }
  - name: follower crash
    faults: [{ at: 1s, crash: follower, for: 4s }]
    expect: { metrics: { failovers: { max: 0 } } }
  - name: follower cut off
    faults: [{ at: 1s, partition: [leader, follower], for: 4s }]
    expect: { metrics: { failovers: { max: 0 }, electionsStarted: { max: 0 } } }

controls:
  lease: { label: Leader lease, set: leaderLease, values: [1s, 2s, 4s] }
  detection: { label: Failure detection, set: failureDetectionTimeout, values: [500ms, 1s, 3s] }
  preVote:
    label: Pre-vote
    set: preVote
    values: ["on", "off"]
    note: With pre-vote, a follower asks its peer first. Without it, a follower that is cut off starts elections.

answer:
  outcome: >-
    a leader's crash left {outage of leader crash}, and a follower's crash left {outage of follower crash}.
    Cutting a follower off from the leader caused {electionsStarted as election of follower cut off}
  result:
    - For {longestOutage of leader crash} when the leader crashes.
    - Cutting off a follower left {outage of follower cut off}.
  cause:
    case: leader crash
    text: A new leader waits for detection ({detection}) and the old lease ({lease}). These assumed waits overlap.
metrics: [longestOutage, failovers]
demonstration: { comparedQuestion: How long do writes stop when the leader crashes? }

catalog: { topic: core, seeds: 50, metrics: [longestOutage, failovers] }
