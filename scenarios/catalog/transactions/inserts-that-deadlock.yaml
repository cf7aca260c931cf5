# Each transaction runs SELECT ... FOR UPDATE, followed by INSERT or UPDATE. There are enough keys that two transactions
# rarely use the same row.
question: Why do MySQL transactions deadlock when they insert different rows?
source: MySQL manual, InnoDB locking, gap locks and insert intention locks

systems: [mysql]
settings: { lockService: shared, synchronousStandbys: 1 }
topology: { warmStart: false, placement: fixed }
workload:
  rate: 100/s
  requests: interactive-transaction
  keys: 5000
  transactions: { items: 1, writes: upsert, locks: true, thinkTime: 10ms..40ms }
  isolation: repeatable-read
  items: 0
duration: 6s
ending: { settle: 3s }

cases:
  - name: MySQL, repeatable read
    expect:
      metrics:
        deadlocks: { min: 10, because: Each transaction holds a lock on the gap into which the other inserts. }
      events: { lock-wait: 20 }
  - name: MySQL, read committed
    workload: { isolation: read-committed }
    expect:
      metrics:
        deadlocks: { max: 0, because: "READ COMMITTED takes no gap locks, so there are no deadlocks." }
        transactionsPerSecond: { min: 75, because: Nearly all transactions commit. }
  - name: PostgreSQL, repeatable read
    system: postgres
    expect:
      metrics:
        deadlocks: { max: 0, because: "PostgreSQL locks only existing rows, so there are no deadlocks." }
        transactionsPerSecond: { min: 75, because: Nearly all transactions commit. }

answer:
  outcome:
    - case: MySQL, repeatable read
      text: "{deadlocks as deadlock} at REPEATABLE READ, which locks the gaps between rows"
    - { case: "MySQL, read committed", text: "{deadlocks as deadlock} at READ COMMITTED" }
  cause:
    - case: MySQL, repeatable read
      text: >-
        SELECT ... FOR UPDATE of a missing row locks the gap around it. Two transactions can lock the same gap, and each
        insert then waits for the other.
    - { case: "PostgreSQL, repeatable read", text: PostgreSQL locks only existing rows. }
headline: ["MySQL, repeatable read", "MySQL, read committed"]
picture: transactions
metrics: [deadlocks, lockWaits, transactionsPerSecond]
demonstration: true

catalog:
  topic: transactions
  seeds: 50
  metrics: [transactionsPerSecond, deadlocks, lockWaits]
