# The primary is partitioned away for longer than it takes to elect a successor, even if the election needs a second
# round. Connections are also reset, so drivers retry transfers that already succeeded.
question: Can a MongoDB transaction read a snapshot that is later rolled back if commits wait only for the primary?
source: Jepsen, MongoDB 4.2.6; MongoDB manual, transactions and read concern

systems: [mongodb]
# Short timeouts let drivers notice the silent primary soon. Otherwise many transfers would have an unknown outcome, and
# those could explain any balance.
settings: { serverSelectionTimeout: 1s, socketTimeout: 1s, heartbeatFrequency: 500ms, connectTimeout: 500ms }
topology: { warmStart: false, placement: fixed }
workload:
  rate: 15/s
  requests: { transact-put: 0.6, transact-get: 0.4 }
  keys: 6
  transactions: { items: 6, accounts: 6 }
  items: 0
faults:
  - { at: 4s, partition: [a, [b, c]], for: 24s }
  - { at: 1s, connection-reset: 10%, between: [driver-b, [storage-b-1, storage-c-1]], for: 27s }
duration: 29s
ending: { settle: 4s }
expect: { holds: [total-balance-is-constant] }

cases:
  - name: w:majority
    expect: { holds: [strong-reads-linearizable, transfers-apply-once], events: { transaction-retry-detected: 1 } }
  # Each read still sees a consistent snapshot, even if that snapshot is later rolled back.
  - name: w:1, commits wait only for the primary
    settings: { writeConcern: w:1 }
    expect:
      metrics: { acknowledgedRolledBack: { min: 5, because: Acknowledged transfers are rolled back. } }
      violated:
        strong-reads-linearizable: data that the partitioned primary returned was later rolled back

answer:
  outcome:
    - { case: "w:1, commits wait only for the primary", text: "{loss} after becoming readable at w:1" }
    - { case: w:majority, text: "{loss} at w:majority" }
  result:
    - case: w:1, commits wait only for the primary
      text: Yes. At w:1, transactions read data that the failover then rolled back.
    - { case: w:majority, text: "At w:majority, the history was linearizable." }
  cause:
    case: w:1, commits wait only for the primary
    text: >-
      The partitioned primary keeps committing at w:1, and the other members elect a new primary that never received
      those commits.
headline: ["w:1, commits wait only for the primary", w:majority]
picture: partition
metrics: [acknowledgedRolledBack, linearizable, failovers]
demonstration: true

catalog:
  topic: transactions
  seeds: 50
  metrics: [acknowledgedRolledBack, failovers]
