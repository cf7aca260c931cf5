# Each zone in turn is isolated with its clients for 4 s. The first partition isolates the leader, and one of the next
# two isolates its successor.
#
# Clocks drift by up to 1%, which is 20 ms of a 2 s lease, so two clocks can differ by 40 ms. That is within the safety
# margin, because leaders stop serving 50 ms early.
question: Are strong reads still linearizable during failovers and clock drift?
source: DynamoDB's paper (ATC '22), §3 (only the leader serves consistent reads), §6.2; Herlihy and Wing 1990

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 12, rate: 100/s, writes: 50%, reads: strong, keys: zipf:0.8:10, items: 0 }
faults:
  - { at: 2s, partition: [a, [b, c]], for: 4s }
  - { at: 8s, partition: [b, [a, c]], for: 4s }
  - { at: 14s, partition: [c, [a, b]], for: 4s }
  - { at: 20s, partition: [a, [b, c]], for: 4s }
  - { at: 26s, partition: [b, [a, c]], for: 4s }
  - { at: 32s, partition: [c, [a, b]], for: 4s }
  - { at: 1s, clock-drift: storage-a, partsPerMillion: -10000, for: 37s }
  - { at: 1s, clock-drift: storage-b, partsPerMillion: 10000, for: 37s }
  - { at: 1s, clock-drift: storage-c, partsPerMillion: -5000, for: 37s }
duration: 38s
expect: { holds: [strong-reads-linearizable, no-stale-reads] }

cases:
  - name: with a lease
    expect: { events: { election-won: 3 } }
  - name: "bug: reads without a lease"
    settings: { bug: read-without-lease }
    expect:
      violated:
        strong-reads-linearizable: a leader that was deposed during a network partition returns old values
        no-stale-reads: the deposed leader lacks writes that its successor acknowledged

answer:
  outcome:
    - { case: with a lease, text: "strong reads were {linearizable as linearizable} through {failovers as failover}" }
    - { case: "bug: reads without a lease", text: "without a lease, they were {linearizable as linearizable}" }
  result:
    - { case: with a lease, text: "No strong read was stale, although clocks drifted by up to 1 %." }
    - { case: "bug: reads without a lease", text: "Without a lease, a deposed leader returned old values." }
  cause:
    case: with a lease
    text: A leader serves reads only while it holds its lease, with a safety margin for clock drift.
headline: [with a lease, "bug: reads without a lease"]
picture: availability
metrics: [linearizable, strongReadAttemptsServed, failovers]
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  claims: { R3: [strongReadAttemptsServed, acknowledged, failovers] }
