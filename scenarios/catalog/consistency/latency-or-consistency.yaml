# `quorate compare latency-or-consistency --pacelc` runs this on every database, with and without a network partition.
question: On a healthy network, how much latency does a smaller quorum save, and what does it risk?
source: Abadi, IEEE Computer, February 2012 (PACELC); DynamoDB's paper (ATC '22), §3; DeCandia et al. 2007, §6

systems: [{ system: dynamodb-partition, settings: { firstLeader: a } }]
topology: { warmStart: false, placement: fixed }
# Each key is written 50 times per second, so that stale reads occur.
workload: { clients: 12, rate: 1000/s, writes: 50%, reads: strong, keys: 10, items: 0 }
duration: 3s

cases:
  - name: DynamoDB, strong reads
    expect: { holds: [all-served, strong-reads-linearizable], events: { write-acknowledged: 1000 } }
  - name: DynamoDB, write quorum of three
    settings: { writeQuorum: 3 }
    expect:
      holds: [strong-reads-linearizable]
      metrics:
        writeLatencyP50:
          relativeTo: DynamoDB, strong reads
          min: 1.05
          because: Waiting for more or slower replicas increases latency.
          source: the write waits for all three replicas instead of two
  - name: DynamoDB, strong reads, slow leader disk
    faults: [{ at: 0s, slow-disk: storage-a, for: 3s }]
    expect:
      holds: [strong-reads-linearizable]
      metrics:
        strongReadLatencyP50:
          relativeTo: DynamoDB, strong reads
          min: 1.5
          because: Waiting for more or slower replicas increases latency.
          source: only the leader can serve a strong read
  - name: DynamoDB, eventual reads, slow leader disk
    workload: { reads: eventual }
    faults: [{ at: 0s, slow-disk: storage-a, for: 3s }]
    expect:
      metrics:
        eventualReadLatencyP50:
          max: 2ms
          because: Two out of three eventual reads are unaffected by the leader's slow disk.
          source: "ATC '22, §3: any replica can serve the read"
      violated:
        no-stale-reads: a follower applies a write after the leader has acknowledged it
  # This case and the next have a single key. With ten, only some seeds have a stale read.
  - name: Dynamo, one replica responds (R = W = 1)
    system: dynamo
    settings: { readQuorumSize: 1, writeQuorumSize: 1 }
    workload: { keys: 1 }
    expect:
      holds: [all-served]
      violated:
        no-stale-reads: the single replica that responds may not have the write yet
  - name: Dynamo, a quorum responds (R = W = 2)
    system: dynamo
    workload: { keys: 1 }
    expect:
      metrics:
        staleReads:
          max: 0%
          because: No read misses a write that was acknowledged before it began.
          source: any two majorities of three replicas overlap
        writeLatencyP50:
          relativeTo: Dynamo, one replica responds (R = W = 1)
          min: 1.3
          because: Waiting for more or slower replicas increases latency.
          source: the write waits for a response from another zone
        eventualReadLatencyP50:
          relativeTo: Dynamo, one replica responds (R = W = 1)
          min: 1.2
          because: Waiting for more or slower replicas increases latency.
          source: the read waits for a response from another zone

answer:
  outcome:
    - case: Dynamo, one replica responds (R = W = 1)
      text: "at R = W = 1: median write {writeLatencyP50}, {staleReads} of reads stale"
    - case: Dynamo, a quorum responds (R = W = 2)
      text: "at R = W = 2: median write {writeLatencyP50}, {staleReads} of reads stale"
  cause:
    case: Dynamo, one replica responds (R = W = 1)
    text: The fastest replica responds sooner than a quorum, but it may not have the newest write.
headline: ["Dynamo, one replica responds (R = W = 1)", "Dynamo, a quorum responds (R = W = 2)"]
picture: metrics
metrics: [writeLatencyP50, eventualReadLatencyP50|strongReadLatencyP50, staleReads|staleEventualReadShare]
labels: { writeLatencyP50: median write latency, eventualReadLatencyP50|strongReadLatencyP50: median read latency }
demonstration:
  comparedQuestion: On a healthy network, what are the latency and the consistency of each configuration?

catalog:
  topic: consistency
  seeds: 200
  claims: { F6: [writeLatencyP50, strongReadLatencyP50, eventualReadLatencyP50, staleEventualReadShare] }
