# A leader announces a commit with its next append, or with a separate notification after 1 ms. The message takes 0.4 ms
# at the median and 0.8 ms at p99 to reach each follower, and 0.45 and 0.85 ms to reach the slower of the two. At 50
# writes per second, few appends come before the notification, so the expected median lag is 1.45 ms.
question: How large is replica lag under normal conditions and with a slow network link?
source: "DynamoDB's paper (ATC '22), §3; developer guide: consistent everywhere within a second or less"

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 12, rate: 100/s, writes: 50%, reads: eventual, keys: zipf:0.99:200, items: 0 }
duration: 15s
expect:
  holds: [replicas-converge]
  metrics:
    replicaLagP50:
      min: 1ms
      max: 3ms
      because: The median write reaches the slowest replica 1 to 3 ms after its commit.
      source: about 2 ms; 'a few ms' in AWS's own words

cases:
  - name: normal conditions
    expect:
      metrics:
        replicaLagMax:
          max: 20ms
          because: No write takes longer than 20 ms to reach the slowest replica.
          source: link latency stays below 2 ms under normal conditions
      events: { write-acknowledged: 500 }
  # Log records and commit notifications for zone c take 30 to 60 ms longer.
  - name: a slow link to one zone
    faults: [{ at: 1s, slow-link: 30ms, jitter: 30ms, between: [storage-a, storage-c], for: 14s }]
    expect:
      metrics:
        commitLatencyP50:
          max: 1.2ms
          because: Writes do not wait for the slow replica, because the other two form a quorum.
          source: "0.95 ms: the slower of the leader's disk write and the faster follower's response"
      violated:
        replicaLagP50: one replica is connected through the slow link

answer:
  outcome:
    - { case: normal conditions, text: "median replica lag was {replicaLagP50} (max {replicaLagMax}) normally" }
    - { case: a slow link to one zone, text: "{replicaLagP50} (max {replicaLagMax}) with a slow link" }
  cause:
    case: a slow link to one zone
    text: >-
      The leader commits as soon as the faster follower responds, and the other follower catches up as fast as its link
      allows.
headline: [normal conditions, a slow link to one zone]
picture: lag
metrics: [replicaLagP50, replicaLagP99, replicaLagMax, writeLatencyP50]
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  claims: { R2: [replicaLagP50, replicaLagP99, replicaLagMax] }
