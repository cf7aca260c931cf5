# The primary is isolated with the clients in its zone and keeps accepting their writes until it steps down ten seconds
# later. The other members elect a new primary, whose history prevails. The partition outlasts its catch-up, which would
# otherwise fetch the old primary's writes.
question: Are acknowledged writes rolled back when a network partition isolates the MongoDB primary?
source: MongoDB's manual, rollbacks during replica set failover, and write concern

systems: [mongodb]
topology: { warmStart: false, placement: fixed }
# There are enough keys that few are written twice, because a second write would hide the loss of the first.
workload: { clients: 12, rate: 100/s, writes: 80%, reads: strong, keys: 1000, items: 0 }
faults: [{ at: 3s, partition: [a, [b, c]], for: 25s }]
duration: 30s
ending: { settle: 10s }
expect:
  holds: [mongodb-members-converge, acknowledged-writes-survive]
  events: { rolled-back: 1 }

cases:
  - name: write concern w:1
    settings: { writeConcern: w:1 }
    expect:
      metrics:
        acknowledgedRolledBack:
          min: 50
          because: Acknowledged writes are rolled back only if they did not reach a majority.
          source: MongoDB's manual, rollbacks during replica set failover
      events: { stepped-down: 1 }
      violated:
        acknowledged-writes-survive: the other members never received the writes, so the old primary rolls them back
  - name: write concern w:majority
    expect:
      holds: [strong-reads-linearizable]
      metrics:
        acknowledgedRolledBack:
          max: 0
          because: Acknowledged writes are rolled back only if they did not reach a majority.
          source: MongoDB's manual, rollbacks during replica set failover

answer:
  outcome:
    - { case: write concern w:1, text: "{loss} with write concern w:1" }
    - { case: write concern w:majority, text: "{loss} with w:majority" }
  result:
    case: write concern w:1
    text: With w:1, the isolated primary kept acknowledging writes and rolled them back when it rejoined.
  cause:
    - case: write concern w:1
      text: The other members never received those writes, and the new primary's history prevails.
    - case: write concern w:majority
      text: With w:majority, the isolated primary cannot acknowledge a write, so clients wait instead.
headline: [write concern w:1, write concern w:majority]
picture: animation
metrics: [acknowledgedRolledBack, longestOutage, failovers]
demonstration: true

catalog:
  topic: failover
  seeds: 200
  metrics: [acknowledgedRolledBack, failovers, longestOutage]
