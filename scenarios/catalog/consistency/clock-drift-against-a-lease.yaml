# The leader measures its lease with its own clock. When the leader is isolated together with some clients, it keeps
# serving their strong reads until that clock says the lease has expired.
question: Do strong reads stay linearizable when an isolated leader measures its lease with a slow clock?
source: DynamoDB's paper (ATC '22), §6.2 (leader lease); Ongaro 2014, §6.4.1 (leases need bounded clock drift)

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 30, rate: 600/s, writes: 50%, reads: strong, keys: zipf:0.99:20, items: 0 }
duration: 14s
expect: { holds: [strong-reads-linearizable, acknowledged-writes-survive] }

cases:
  # A 1% drift extends the 2 s lease by 20 ms. That is safe, because the leader stops serving 50 ms early.
  - name: leader's clock 1 % slow
    faults:
      - { at: 1s, clock-drift: storage-a, partsPerMillion: -10000, for: 11s }
      - { at: 5s, partition: [a, [b, c]], for: 5s }
    expect: { events: { election-won: 2 } }
  # The leader serves for 1.95 s by its own clock, which is 2.29 s of real time. The lease lasts 2 s, so for 0.29 s two
  # replicas believe that they hold it.
  - name: leader's clock 15 % slow
    faults:
      - { at: 1s, clock-drift: storage-a, partsPerMillion: -150000, for: 11s }
      - { at: 5s, partition: [a, [b, c]], for: 5s }
    expect:
      violated:
        strong-reads-linearizable: the old leader returns values from before the new leader's writes
        lease-exclusion: a lease is not exclusive when clock drift exceeds the assumed bound

answer:
  outcome:
    - case: leader's clock 1 % slow
      text: reads were {linearizable as linearizable} with the leader's clock 1 % slow
    - { case: leader's clock 15 % slow, text: "{linearizable as linearizable} with it 15 % slow" }
  result:
    - { case: leader's clock 1 % slow, text: A drift of 1 % stayed within the lease's safety margin. }
    - case: leader's clock 15 % slow
      text: With a drift of 15 %, two replicas served as leader, and strong reads returned stale values.
  cause:
    - case: leader's clock 1 % slow
      text: A leader measures its lease with its own clock and stops serving slightly early.
    - { case: leader's clock 15 % slow, text: A larger drift keeps it serving after its successor has started. }
headline: [leader's clock 15 % slow, leader's clock 1 % slow]
picture: partition
metrics: [linearizable, splitBrainDuration]
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  claims: { R3: [strongReadAttemptsServed, acknowledged], W3: [leaderTerms, splitBrainDuration] }
