# MongoDB transactions use snapshot isolation. These transactions write every document that they read, so they are also
# serializable.
question: When two open MongoDB transactions write the same document, does the second one wait or fail?
source: MongoDB manual, transactions in production; Jepsen, MongoDB 4.2.6

systems: [mongodb]
topology: { warmStart: false, placement: fixed }
workload:
  clients: 9
  workers: 1
  thinkTime: 80ms
  requests: interactive-transaction
  keys: 1
  transactions: { items: 2, accounts: 8, thinkTime: 0ms..5ms }
  isolation: snapshot
  items: 0
duration: 5s
ending: { settle: 10s }

cases:
  - name: MongoDB
    expect: { holds: [transactions-serializable, total-balance-is-constant], events: { write-conflict: 20 } }
  - name: MySQL, serializable
    system: mysql:on
    settings: { lockService: shared }
    workload: { isolation: serializable }
    expect: { holds: [total-balance-is-constant], events: { lock-wait: 20 } }
  - name: MongoDB, w:1, network partition
    settings: { writeConcern: w:1 }
    faults: [{ at: 2s, partition: [a, [b, c]], for: 26s }]
    duration: 30s
    expect:
      events: { rolled-back: 1 }
      violated:
        transactions-serializable: transactions that the partitioned primary committed are read and then rolled back

answer:
  outcome:
    case: MongoDB
    text: in MongoDB, {rejectedWithWriteConflict as attempt} failed with a write conflict instead of waiting
  cause:
    - { case: MongoDB, text: MongoDB does not queue transactions for a document that an open transaction has written. }
    - { case: "MySQL, serializable", text: "MySQL does, so two transactions can wait for each other and deadlock." }
headline: [MongoDB, "MySQL, serializable"]
picture: transactions
metrics: [rejectedWithWriteConflict, lockWaits, deadlocks, transactionsPerSecond]
demonstration: true

catalog:
  topic: transactions
  seeds: 200
  metrics: [transactionsPerSecond, rejectedWithWriteConflict, deadlocks]
