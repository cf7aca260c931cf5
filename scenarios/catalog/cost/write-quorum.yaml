# Let X be the leader's disk latency (lognormal, median 0.10 ms, p99 0.8 ms) and Y a follower's round trip plus disk
# write (median 0.40 ms and p99 0.8 ms each way, median 0.95 ms in total). A quorum of one waits for min(X, Y, Y), a
# quorum of two for the middle value, and a quorum of three for the maximum. Numerical convolution gives medians of
# 0.10, 0.845 and 1.075 ms. Sending and writing 900 bytes adds about 5 µs, and disk queueing adds as much again.
question: Why does DynamoDB use a write quorum of two out of three replicas instead of one or all?
source: DynamoDB's paper (ATC '22), §3, §6.1 (write quorum of two of three)

systems: [{ system: dynamodb-partition, settings: { firstLeader: a } }]
topology: { zones: { a: { clients: 0 }, b: { clients: 6 }, c: { clients: 6 } }, warmStart: false, placement: fixed }
workload: { rate: 150/s, writes: 100%, keys: zipf:0.99:200, items: 0 }
duration: 8s
ending: { settle: 10s }

cases:
  - name: quorum of two (DynamoDB)
    expect:
      metrics:
        commitLatencyP50:
          min: 0.8ms
          max: 0.92ms
          because: The median time from log append to commit is 0.8 to 0.92 ms.
          source: order statistics of the disk and network latency distributions
      events: { write-acknowledged: 900 }
  - name: quorum of one
    settings: { writeQuorum: 1 }
    expect:
      metrics:
        commitLatencyP50:
          - min: 0.09ms
            max: 0.13ms
            because: The median time from log append to commit is 0.09 to 0.13 ms.
            source: order statistics of the disk and network latency distributions
          - min: 0.8ms
            max: 0.92ms
            because: The median time from log append to commit is 0.8 to 0.92 ms.
            source: order statistics of the disk and network latency distributions
            violated: the write does not wait for any follower
      violated:
        acknowledged-is-durable: a write on one disk is not on a majority
  - name: quorum of three
    settings: { writeQuorum: 3 }
    expect:
      metrics:
        commitLatencyP50:
          - min: 1.02ms
            max: 1.16ms
            because: The median time from log append to commit is 1.02 to 1.16 ms.
            source: order statistics of the disk and network latency distributions
          - min: 0.8ms
            max: 0.92ms
            because: The median time from log append to commit is 0.8 to 0.92 ms.
            source: order statistics of the disk and network latency distributions
            violated: the write waits for the slowest replica
  # The write waits for the slower of the leader's disk and the healthy follower, which has a median of 0.95 ms.
  - name: quorum of two, one slow disk
    faults: [{ at: 0s, slow-disk: storage-c, factor: 30, for: 8s }]
    expect:
      metrics:
        commitLatencyP50:
          relativeTo: quorum of two (DynamoDB)
          max: 1.25
          because: One slow follower disk barely increases median commit latency.
          source: a write does not wait for the slowest of three replicas
  # The slow disk has a median latency of 3 ms, plus queueing.
  - name: quorum of three, one slow disk
    settings: { writeQuorum: 3 }
    faults: [{ at: 0s, slow-disk: storage-c, factor: 30, for: 8s }]
    expect:
      metrics:
        commitLatencyP50:
          relativeTo: quorum of three
          max: 1.25
          because: One slow follower disk barely increases median commit latency.
          source: a write does not wait for the slowest of three replicas
      violated:
        commitLatencyP50: every write waits for the slow disk
  # The failing zone loses its links to the other storage nodes 0.3 s before it loses power.
  - name: quorum of two, zone outage
    faults: &faults
      - { at: 2.7s, one-way-cut: storage-a, receivers: [storage-b, storage-c], for: 300ms }
      - { at: 3s, outage: a, for: 5s }
    expect: { holds: [acknowledged-writes-survive], events: { election-won: 2 } }
  - name: quorum of one, zone outage
    settings: { writeQuorum: 1 }
    faults: *faults
    expect:
      violated:
        acknowledged-writes-survive: only the leader had the writes that it acknowledged in the last 0.3 s
        acknowledged-is-durable: a write on one disk is not on a majority
        logs-agree: the new leader has different records at positions that the old leader committed
        leader-has-all-committed: the new leader never received the writes that the old leader committed alone
  # In Cassandra, each request specifies how many replicas to wait for.
  - name: Cassandra QUORUM
    system: { system: cassandra, consistency: { writes: QUORUM } }
    settings: { eventualReadLevel: QUORUM }
    expect: { holds: [all-served] }
  # Cassandra's writes do not wait for the disk, so this fault slows the link to a replica instead.
  - name: Cassandra QUORUM, one distant replica
    system: { system: cassandra, consistency: { writes: QUORUM } }
    settings: { eventualReadLevel: QUORUM }
    faults: &faults2
      - { at: 0s, slow-link: 20ms, jitter: 1ms, between: [storage-a-1, [storage-b-1, storage-c-1]], for: 8s }
    expect:
      metrics:
        writeLatencyP50: &writeLatencyP50
          relativeTo: Cassandra QUORUM
          max: 1.25
          because: One distant replica barely increases median write latency.
          source: Cassandra's manual, consistency levels
  - name: Cassandra ALL, one distant replica
    system: cassandra
    settings: { writeConsistency: ALL, strongReadLevel: ALL, eventualReadLevel: ALL }
    faults: *faults2
    expect:
      metrics:
        writeLatencyP50: *writeLatencyP50
      violated:
        writeLatencyP50: every write waits for the slowest of three replicas

answer:
  outcome:
    - { case: "quorum of two, zone outage", text: "{loss} in a zone outage at a quorum of two" }
    - { case: "quorum of one, zone outage", text: "{loss} at one" }
    - case: ["quorum of two, one slow disk", "quorum of three, one slow disk"]
      text: >-
        with a slow disk, write p50 was {writeLatencyP50} at two and {writeLatencyP50 of quorum of three, one slow disk}
        at three
  cause:
    - case: quorum of one, zone outage
      text: With a quorum of one, an acknowledged write may exist only in the zone that fails.
    - case: ["quorum of two, zone outage", "quorum of two, one slow disk"]
      text: A quorum of two survives a zone outage and does not wait for the slowest replica.
headline: ["quorum of two, zone outage", "quorum of one, zone outage"]
picture: metrics
metrics: [writeLatencyP50, lost]
demonstration: true

catalog:
  topic: cost
  seeds: 200
  claims: { W4: [commitLatencyP50, commitLatencyP99, writeLatencyP50, writeLatencyP99] }
