# Each zone is isolated, then each machine is paused, and then each machine crashes. The first partition isolates the
# initial leader, and later faults hit its successors.
question: Can split brain occur when leaders are partitioned, paused or powered off?
source: DynamoDB's paper (ATC '22), §3 (leader lease), §6.2 (a new leader waits for the old lease)

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 9, rate: 60/s, writes: 50%, reads: strong, keys: zipf:0.99:20, items: 0 }
faults:
  - { at: 2s, partition: [a, [b, c]], for: 3s }
  - { at: 17s, pause: storage-a, for: 2.5s }
  - { at: 32s, crash: storage-a, for: 2.5s }
  - { at: 7s, partition: [b, [a, c]], for: 3s }
  - { at: 22s, pause: storage-b, for: 2.5s }
  - { at: 37s, crash: storage-b, for: 2.5s }
  - { at: 12s, partition: [c, [a, b]], for: 3s }
  - { at: 27s, pause: storage-c, for: 2.5s }
  - { at: 42s, crash: storage-c, for: 2.5s }
duration: 47s
expect:
  holds: [acknowledged-writes-survive]
  metrics:
    splitBrainDuration:
      max: 0ms
      because: No two replicas ever serve at the same time, measured by the simulator's global clock.
      source: ATC '22, §3, §6.2

cases:
  - name: waiting for the old lease
    expect: { holds: [strong-reads-linearizable], events: { leader-serving: 3 } }
  # Failure detection can finish as early as 0.85 s after the partition starts, while the lease can last until 1.95 s.
  - name: "bug: the new leader skips the lease wait"
    settings: { bug: no-lease-wait }
    expect:
      violated:
        splitBrainDuration: the isolated leader keeps serving until its lease expires
        lease-exclusion: two leases are valid at the same time

answer:
  outcome:
    - { case: waiting for the old lease, text: "{splitBrainDuration as split brain} in {failovers as failover}" }
    - case: "bug: the new leader skips the lease wait"
      text: "{splitBrainDuration as split brain} with a bug that skips the lease wait"
  cause: { case: waiting for the old lease, text: A new leader waits until the old leader's lease has expired. }
headline: [waiting for the old lease, "bug: the new leader skips the lease wait"]
picture: animation
metrics: [failovers, splitBrainDuration, longestOutage]
demonstration: true

catalog:
  topic: failover
  seeds: 200
  claims: { W3: [failovers, splitBrainDuration] }
