# Each transaction reads two of six rows and updates one, like a doctor who goes off call after checking that another
# doctor is still on call. Preventing write skew has a cost: an isolation level that allows it aborts fewer
# transactions.
question: Which isolation level prevents write skew, where two transactions each read the row that the other one updates?
source: Berenson et al., SIGMOD 1995 (A5B); Ports and Grittner, VLDB 2012

systems: [postgres]
settings: { lockService: shared, synchronousStandbys: 1 }
topology: { warmStart: false, placement: fixed }
workload:
  rate: 60/s
  requests: { add-one: 0.1, interactive-transaction: 0.9 }
  keys: 6
  transactions: { items: 2, writes: add-one, thinkTime: 1ms..10ms }
  isolation: repeatable-read
  items: 0
duration: 8s
ending: { settle: 3s }
expect: { holds: [transactions-serializable] }

cases:
  - name: PostgreSQL, repeatable read
    expect:
      events: { serialization-failure: 1 }
      violated:
        transactions-serializable: two transactions each read the row that the other updates, and both commit
  - name: PostgreSQL, serializable
    workload: { isolation: serializable }
    expect:
      metrics: { deadlocks: { max: 0, because: Reads in PostgreSQL never wait for locks. } }
      events: { serialization-failure: 10 }
  - name: MySQL, repeatable read
    system: mysql
    expect:
      violated:
        transactions-serializable: MySQL at this level even loses updates to a single row
  - name: MySQL, serializable
    system: mysql
    workload: { isolation: serializable }
    expect: { events: { deadlock: 10 } }

answer:
  outcome:
    - case: PostgreSQL, repeatable read
      text: "{transactions-serializable as no write skew} at REPEATABLE READ in PostgreSQL"
    - case: ["PostgreSQL, serializable", "MySQL, serializable"]
      text: >-
        at SERIALIZABLE, {transactions-serializable as no write skew} in PostgreSQL and {transactions-serializable as
        none of MySQL, serializable} in MySQL
  result: { case: ["PostgreSQL, serializable", "MySQL, serializable"], text: Only SERIALIZABLE prevented write skew. }
  cause:
    - case: ["PostgreSQL, serializable", "MySQL, serializable"]
      text: SERIALIZABLE detects the conflict and aborts one of the two transactions.
    - case: PostgreSQL, repeatable read
      text: REPEATABLE READ does not check whether the rows that a transaction only read have changed.
headline: ["PostgreSQL, repeatable read", "PostgreSQL, serializable"]
picture: transactions
metrics: [transactions-serializable, serializationFailures, deadlocks, transactionsPerSecond]
labels: { transactions-serializable: serializable }
demonstration: true

catalog:
  topic: transactions
  seeds: 50
  metrics: [transactionsPerSecond, serializationFailures, deadlocks, lockWaits]
