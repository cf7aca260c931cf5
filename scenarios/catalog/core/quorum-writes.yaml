question: Why does a write wait for two of three replicas?
source: DynamoDB's paper (ATC '22), §3 (write quorum of two of three)

systems: [dynamodb]
workload: { rate: 20/s, writes: 80%, reads: strong, keys: 20 }
faults: [{ at: 1s, crash: follower, for: 3s }]
duration: 5s

cases:
  - name: W=2, one down
    label: W={quorum}, one down
    expect: { holds: [acknowledged-writes-survive], maxOutage: 500ms }
  - name: W=2, two down
    label: W={quorum}, two down
    faults: [{ at: 1s, crash: followers, for: 3s }]
    expect: &unavailable
      holds: [acknowledged-writes-survive]
      metrics: { longestOutage: { min: 2s } }
  - name: W=3, one down
    label: W={writeQuorum}, one down
    settings: { writeQuorum: 3 }
    expect: *unavailable
  - name: W=1, failover
    label: W={writeQuorum}, failover
    settings: { writeQuorum: 1 }
    # The partitioned leader keeps acknowledging writes until its lease expires.
    faults: &failover [{ at: 1s, partition: [leader, followers], for: 3s }]
    expect: { metrics: { lost: { min: 1 } } }
  - name: W=2, failover
    label: W={quorum}, failover
    faults: *failover
    # The database guarantees that acknowledged writes survive, except at W=1.
    expect: { metrics: { failovers: { min: 1 } } }

controls:
  quorum:
    label: Replicas that a write waits for (W)
    set: [cases.0.settings.writeQuorum, cases.1.settings.writeQuorum, cases.4.settings.writeQuorum]
    values: [1, 2, 3]
    note: &alone DynamoDB always uses W=2. At W=1, a leader that is cut off acknowledges writes alone until its lease expires.
  lease:
    label: Leader lease
    set: leaderLease
    values: [1s, 2s, 3s]
    note: *alone

# The control can make two cases equal. Their texts are then equal too, and appear once.
answer:
  outcome:
    - at W=1, a failover left {loss of W=1, failover}
    - at W={quorum}, a failover left {loss of W=2, failover}
    - at W=3, one crash left {outage of W=3, one down}
  result:
    - At W=1, a failover lost {lost of W=1, failover as acknowledged write}.
    - At W=3, one crash left {outage of W=3, one down}.
    - At W={quorum}, one crash left {outage of W=2, one down}.
  cause:
    case: W=2, one down
    text: Majority writes survive failovers.
headline: ["W=2, one down", "W=1, failover"]
picture: animation
metrics: [lost, longestOutage]
demonstration:
  comparedQuestion: Does a failover lose acknowledged writes?
  # Several databases do not fail over in 3 s, so their leader is partitioned briefly and then crashes.
  compared:
    faults:
      - { at: 1s, partition: [leader, followers], for: 600ms }
      - { at: 1.5s, crash: leader, for: 3.5s }

catalog: { topic: core, seeds: 50, metrics: [lost, longestOutage] }
