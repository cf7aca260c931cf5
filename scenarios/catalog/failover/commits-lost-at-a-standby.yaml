question: Are acknowledged writes lost when a relational database fails over to a standby?
source: PostgreSQL manual, synchronous replication; Patroni, replication modes

systems: [postgres]
# A sixth of Patroni's default timeouts keeps runs short.
settings: { leaderLockTtl: 5s, leaderLockRenewalInterval: 1s, lockService: shared, synchronousStandbys: 1 }
topology: { warmStart: false, placement: fixed }
# There are enough keys that few are written twice, because a second write would hide the loss of the first.
workload: { clients: 12, rate: 100/s, writes: 80%, reads: strong, keys: 1000, items: 0 }
# The primary's messages to the other servers are lost for the last 300 ms before it crashes.
faults:
  - { at: 2.7s, packet-loss: 100%, between: [storage-a-1, [storage-b-1, storage-c-1]], for: 400ms }
  - { at: 3s, crash: storage-a-1, for: 11s }
duration: 18s
ending: { settle: 10s }
expect: { holds: [acknowledged-writes-survive] }

cases:
  - name: crash, asynchronous
    settings: { synchronousStandbys: 0 }
    expect:
      holds: [relational-servers-converge]
      metrics:
        acknowledgedRolledBack:
          min: 5
          max: 50
          because: About 24 writes are lost, which is 300 ms at 80 writes per second.
      violated:
        acknowledged-writes-survive: no standby had received the writes when the primary crashed
  - name: crash, synchronous
    expect:
      holds: [strong-reads-linearizable, relational-servers-converge]
      metrics: { acknowledgedRolledBack: { max: 0, because: The promoted standby has every acknowledged commit. } }
  - name: partition, asynchronous, no fencing
    settings: { synchronousStandbys: 0, fencing: off }
    faults: [{ at: 3s, partition: [a, [b, c]], for: 13s }]
    expect:
      holds: [relational-servers-converge]
      metrics:
        acknowledgedRolledBack:
          min: 150
          because: The old primary accepts writes from its zone until the network partition ends.
      events: { rewound: 1 }
      violated:
        acknowledged-writes-survive: only one of the two diverged histories can be kept
  - name: partition, asynchronous, fencing
    settings: { synchronousStandbys: 0 }
    faults: [{ at: 3s, partition: [a, [b, c]], for: 13s }]
    expect:
      holds: [relational-servers-converge]
      metrics:
        acknowledgedRolledBack:
          relativeTo: partition, asynchronous, no fencing
          max: 0.6
          because: Fencing stops the old primary after 5 s of the 13 s network partition.
      violated:
        acknowledged-writes-survive: the isolated primary keeps accepting writes until its lock expires
  - name: partition, synchronous, no fencing
    settings: { fencing: off }
    faults: [{ at: 3s, partition: [a, [b, c]], for: 13s }]
    expect:
      metrics:
        staleEventualReadShare: { min: 0.2%, because: The old primary keeps serving stale reads. }
        acknowledgedRolledBack: { max: 0, because: A primary without a reachable standby acknowledges no writes. }

answer:
  outcome:
    - { case: "crash, asynchronous", text: "{loss} with asynchronous replication" }
    - { case: "crash, synchronous", text: "{loss} with a synchronous standby" }
  cause:
    case: crash, asynchronous
    text: An asynchronous primary acknowledges a commit before any standby has received it.
headline: ["crash, asynchronous", "crash, synchronous"]
picture: animation
metrics: [acknowledgedRolledBack, staleEventualReadShare]
labels: { acknowledgedRolledBack: acknowledged writes lost }
demonstration: true

catalog:
  topic: failover
  seeds: 50
  metrics: [acknowledgedRolledBack, failovers, longestOutage, staleEventualReadShare]
