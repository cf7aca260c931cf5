# Zone a is isolated with two of the six machines. That is enough for W = 2, because fallback nodes substitute for
# unreachable replicas. Both sides keep serving, so R + W > N does not guarantee fresh reads.
question: Can a sloppy quorum with R + W > N return stale reads during a network partition?
source: DeCandia et al., SOSP 2007, §4.6; DynamoDB's paper (ATC '22), §3

systems: [dynamo]
topology: { warmStart: false, placement: fixed }
workload: { clients: 12, rate: 200/s, writes: 50%, reads: strong, keys: 50, retries: false, items: 0 }
# A third of the clients are in zone a, which is isolated for six of ten seconds. That affects a fifth of all writes.
faults: [{ at: 2s, partition: [a, [b, c]], for: 6s }]
duration: 10s
expect: { holds: [acknowledged-writes-survive] }

cases:
  - name: Dynamo, sloppy quorum
    topology: { zones: { a: 2, b: 2, c: 2 } }
    expect:
      holds: [dynamo-replicas-converge]
      metrics:
        writesServed:
          min: 95%
          because: Both sides keep accepting writes, except those in flight when the network partition starts.
          source: each side still has at least W = 2 machines
      events: { hint-stored: 100 }
      violated:
        no-stale-reads: each side reads from fallback nodes that lack the other side's writes
  - name: Dynamo, strict quorum
    settings: { sloppyQuorum: off }
    topology: { zones: { a: 2, b: 2, c: 2 } }
    expect:
      holds: [dynamo-replicas-converge]
      metrics:
        staleReads:
          max: 0%
          because: No read misses a write that was acknowledged before it began.
          source: R + W > N, so at least one replica in a read quorum has the write
        writesServed:
          max: 90%
          because: A client that cannot reach two of a key's three replicas cannot write that key.
          source: quorums overlap, so one side of a network partition has no quorum
  - name: DynamoDB, strong reads
    system: dynamodb-partition
    settings: { firstLeader: b }
    expect: { holds: [strong-reads-linearizable, no-stale-reads] }

answer:
  outcome:
    - { case: "Dynamo, sloppy quorum", text: "with a sloppy quorum, {staleReads} of reads were stale" }
    - { case: "Dynamo, strict quorum", text: "with a strict quorum, {staleReads} of reads were stale" }
  result:
    - case: Dynamo, sloppy quorum
      text: With a sloppy quorum, both sides accepted writes, and reads missed them despite R + W > N.
    - { case: "Dynamo, strict quorum", text: A strict quorum prevented stale reads by failing requests. }
  cause:
    case: Dynamo, sloppy quorum
    text: Fallback nodes substitute for unreachable replicas, so two sloppy quorums may have no node in common.
headline: ["Dynamo, sloppy quorum", "Dynamo, strict quorum"]
picture: partition
metrics: [staleReads, writesServed, linearizable]
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  claims: { D1: [writesServed, hintsStored], F4: [requestsServed, staleReads, divergentKeysPeak, siblingReads] }
