question: Does a new leader have every committed write after repeated leader failures?
source: DynamoDB's paper (ATC '22), §3 (Multi-Paxos among the replicas); Lamport 2001, §2.2 (what to propose)

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 9, rate: 100/s, writes: 70%, reads: strong, keys: zipf:0.6:100, items: 0 }
# Eight crashes in turn, some of which hit the leader. For the last 0.1 s before each crash, one other replica receives
# nothing from that machine. That replica lacks the newest writes but may still be elected.
faults:
  - { at: 2.9s, one-way-cut: storage-a, receivers: storage-b, for: 100ms }
  - { at: 3s, crash: storage-a, for: 2.6s }
  - { at: 6.9s, one-way-cut: storage-b, receivers: storage-a, for: 100ms }
  - { at: 7s, crash: storage-b, for: 2.6s }
  - { at: 10.9s, one-way-cut: storage-c, receivers: storage-a, for: 100ms }
  - { at: 11s, crash: storage-c, for: 2.6s }
  - { at: 14.9s, one-way-cut: storage-a, receivers: storage-c, for: 100ms }
  - { at: 15s, crash: storage-a, for: 2.6s }
  - { at: 18.9s, one-way-cut: storage-b, receivers: storage-c, for: 100ms }
  - { at: 19s, crash: storage-b, for: 2.6s }
  - { at: 22.9s, one-way-cut: storage-c, receivers: storage-b, for: 100ms }
  - { at: 23s, crash: storage-c, for: 2.6s }
  - { at: 26.9s, one-way-cut: storage-a, receivers: storage-b, for: 100ms }
  - { at: 27s, crash: storage-a, for: 2.6s }
  - { at: 30.9s, one-way-cut: storage-b, receivers: storage-a, for: 100ms }
  - { at: 31s, crash: storage-b, for: 2.6s }
duration: 36s
expect: { holds: [acknowledged-writes-survive, strong-reads-linearizable] }

cases:
  # The lease lasts 2 s from its last renewal, and requests that time out are retried within 1 s.
  - name: repeated crashes
    expect:
      holds: [replicas-converge]
      maxOutage: 3s
      events: { election-won: 3 }
  # Zone b is 50 ms away, and c stops receiving from the leader 80 ms before b does. Writes in that interval are
  # acknowledged and stored at a and b, but b does not know that they are committed. Then a loses its disk, and c
  # detects the failure first. Without pre-vote, c starts the election. Many keys and few later writes keep most lost
  # writes from being overwritten.
  - name: the leader loses its disk
    settings: { preVote: off }
    workload: { rate: [100/s:8s, 0/s], keys: 400 }
    faults: &faults
      - { at: 3s, slow-link: 50ms, jitter: 0s, between: [storage-a, storage-b], for: 2.2s }
      - { at: 4.92s, one-way-cut: storage-a, receivers: storage-c, for: 280ms }
      - { at: 5s, one-way-cut: storage-a, receivers: storage-b, for: 200ms }
      - { at: 5.12s, wipe: storage-a, for: 3.88s }
    expect: { holds: [replicas-converge], events: { election-won: 2 } }
  - name: "bug: the new leader skips the catch-up"
    settings: { preVote: off, bug: elect-without-catching-up }
    workload: { rate: [100/s:8s, 0/s], keys: 400 }
    faults: *faults
    expect:
      violated:
        acknowledged-writes-survive: the new leader serves without the writes that it never received
        strong-reads-linearizable: reads return values from before the lost writes
        logs-agree: the new leader overwrites committed log positions with its own records
        leader-has-all-committed: the new leader starts serving before it has all committed records

answer:
  outcome:
    - { case: repeated crashes, text: "{loss} in {failovers as failover}" }
    - case: "bug: the new leader skips the catch-up"
      text: "{loss} with a bug that skips the new leader's catch-up"
  cause:
    case: repeated crashes
    text: A new leader first catches up from a majority, and every committed write is on at least one of those replicas.
headline: [repeated crashes, "bug: the new leader skips the catch-up"]
picture: availability
metrics: [failovers, acknowledged, lost, longestOutage]
demonstration: true

catalog:
  topic: failover
  seeds: 200
  claims: { F1: [failovers, acknowledged, lost, longestOutage] }
