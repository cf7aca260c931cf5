# A partition accepts at most 1 MB per second, so filling 10 GB would take hours. The run starts just below the split
# threshold, which is just below the size limit, and the split takes seconds instead of minutes.
question: Does a partition split before it reaches 10 GB, and do clients notice?
source: DynamoDB's paper (ATC '22), §3, §4; developer guide (quotas)

systems: [dynamodb]
settings: { splitSizeThreshold: 9992000000, minSplitDuration: 2s, maxSplitDuration: 5s, splitCheckInterval: 1s }
table: { name: orders, partitions: 1, stored: 9.99e9B }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { clients: 12, rate: 300/s, writes: 60%, strongReads: 50%, keys: 100000, valueBytes: 4000, items: 0 }
duration: 20s
ending: { drain: 0s, settle: 5s, read: popular }
expect: { holds: [partitions-within-size, replication-groups-cover-all-keys] }

cases:
  - name: with splitting
    expect:
      holds: [all-served, strong-reads-linearizable, acknowledged-writes-survive, routes-converge]
      metrics:
        writeLatencyMax:
          max: 150ms
          because: No write takes longer than 150 ms, even during the cutover.
          source: ATC '22, §4.4, gives no pause; we assume 20 ms, plus an election and a router retry
      events: { split-applied: 3 }
  - name: splitting disabled
    settings: { splitting: off }
    expect:
      events: { split-started: { max: 0, because: No partition splits. } }
      violated:
        partitions-within-size: the partition keeps growing by 0.7 MB per second

answer:
  outcome:
    case: with splitting
    text: >-
      {partitions-within-size as every partition stayed within its size limit}, and the slowest write took
      {writeLatencyMax} (median {writeLatencyP50})
  result:
    - { case: with splitting, text: "The partition split before it reached 10 GB, and every request succeeded." }
    - { case: splitting disabled, text: "With splitting disabled, it grew past the limit." }
  cause:
    case: with splitting
    text: Data is copied while the partition keeps serving, and writes block only during the cutover to the two new partitions.
headline: [with splitting, splitting disabled]
picture: availability
metrics: [partitions-within-size, writeLatencyP50, writeLatencyMax, requestsServed]
labels: { writeLatencyMax: slowest write }
demonstration: true

catalog:
  topic: operations
  seeds: 20
  claims: { W5: [writeLatencyMax, requestsServed, lost] }
