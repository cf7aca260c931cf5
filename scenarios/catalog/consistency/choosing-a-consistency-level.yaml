# Clocks are exact here, so that only the consistency level can cause stale reads.
question: How do Cassandra's consistency levels (ONE, QUORUM, ALL) affect latency and stale reads?
source: Cassandra's manual, consistency levels; developer guide, read consistency (in contrast)

systems: [{ system: cassandra, settings: { clockError: 0s } }]
topology: { warmStart: false, placement: fixed }
workload: { clients: 12, rate: 400/s, writes: 50%, reads: strong, keys: 8, items: 0 }
duration: 5s
ending: { settle: 10s }
expect: { holds: [all-served] }

cases:
  - name: Cassandra, ONE
    settings: &settings { writeConsistency: ONE, strongReadLevel: ONE, eventualReadLevel: ONE }
    expect: { holds: [cassandra-replicas-converge], events: { write-acknowledged: 800 } }
  - name: Cassandra, QUORUM
    settings: { writeConsistency: QUORUM, eventualReadLevel: QUORUM }
    expect:
      holds: [cassandra-replicas-converge]
      metrics:
        staleReads: &staleReads
          max: 0%
          because: No read misses a write that was acknowledged before it began.
          source: any two majorities of three replicas overlap
        writeLatencyP50:
          relativeTo: Cassandra, ONE
          min: 1.2
          because: Waiting for more replicas increases latency.
          source: the write waits for two of three replicas
        eventualReadLatencyP50:
          relativeTo: Cassandra, ONE
          min: 1.5
          because: Waiting for more replicas increases latency.
          source: the read waits for a response from another zone
  - name: Cassandra, ALL
    settings: { writeConsistency: ALL, strongReadLevel: ALL, eventualReadLevel: ALL }
    expect:
      metrics:
        writeLatencyP50:
          relativeTo: Cassandra, QUORUM
          min: 1.05
          because: Waiting for more replicas increases latency.
          source: the write waits for all three replicas
  - name: DynamoDB, strong reads
    system: dynamodb-partition
    expect: { holds: [no-stale-reads] }
  # A read can be stale only if it arrives within a fraction of a millisecond after a write to its key. The main
  # workload averages less than one such read per run, and a single key has about 20.
  - name: Cassandra, ONE, hot key
    settings: *settings
    workload: { rate: 1500/s, keys: 1 }
    duration: 3s
    expect:
      violated:
        no-stale-reads: the single replica that responds may not have the write yet
  - name: Cassandra, QUORUM, hot key
    settings: { writeConsistency: QUORUM, eventualReadLevel: QUORUM }
    workload: { rate: 1500/s, keys: 1 }
    duration: 3s
    expect:
      metrics:
        staleReads: *staleReads

answer:
  outcome:
    - case: ["Cassandra, ONE", "Cassandra, QUORUM", "Cassandra, ALL"]
      text: >-
        median read latency was {eventualReadLatencyP50} at ONE, {eventualReadLatencyP50 of Cassandra, QUORUM} at QUORUM
        and {eventualReadLatencyP50 of Cassandra, ALL} at ALL
    - case: ["Cassandra, ONE, hot key", "Cassandra, QUORUM, hot key"]
      text: on a hot key, {staleReads} of reads were stale at ONE and {staleReads of Cassandra, QUORUM, hot key} at QUORUM
  cause:
    - case: Cassandra, QUORUM, hot key
      text: A QUORUM read waits for two of three replicas, so it overlaps every QUORUM write.
    - case: Cassandra, ONE, hot key
      text: A read at ONE waits for one replica, which may not have the newest write yet.
headline: ["Cassandra, ONE, hot key", "Cassandra, QUORUM, hot key"]
picture: metrics
metrics: [eventualReadLatencyP50|strongReadLatencyP50, writeLatencyP50, staleReads]
labels: { eventualReadLatencyP50|strongReadLatencyP50: median read latency, writeLatencyP50: median write latency }
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  claims: { W7: [eventualReadLatencyP50, writeLatencyP50, staleReads] }
