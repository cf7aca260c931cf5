question: How many of three replicas can fail before writes stop?
source: DynamoDB's paper (ATC '22), §3 (write quorum of two of three)

systems: [dynamodb]
workload: { rate: 100/s, writes: 100%, keys: 100 }
faults: [{ at: 1s, crash: follower, for: 3s }]
duration: 8s
expect: { holds: [acknowledged-writes-survive] }

cases:
  - name: W=2, one down
    expect: { maxOutage: 500ms }
  - name: W=2, two down
    faults: [{ at: 1s, crash: followers, for: 3s }]
    expect: { metrics: { longestOutage: { min: 2s } } }
  - name: W=3, one down
    settings: { writeQuorum: 3 }
    expect: { metrics: { longestOutage: { min: 2s } } }

answer:
  outcome: >-
    with DynamoDB's quorum of two, one failed replica left {outage of W=2, one down}, and two left
    {outage of W=2, two down}
  cause:
    case: W=2, two down
    text: A write is acknowledged once W replicas have it on disk, so it tolerates 3 − W failed replicas.
headline: ["W=2, two down", "W=2, one down"]
metrics: [longestOutage, writeLatencyP50]
demonstration: true

catalog: { topic: core, seeds: 50, metrics: [longestOutage, writeLatencyP50] }
