# The application logs a failed statement and continues the transaction.
question: Is money lost if the second write of a transfer hits a lock wait timeout and the application still commits?
source: MySQL manual, InnoDB error handling, innodb_rollback_on_timeout

systems: [mysql]
# The lock wait timeout is 100 ms instead of 50 s, so that a short run has many timeouts.
settings: { lockTimeout: 100ms, lockService: shared, synchronousStandbys: 1 }
topology: { warmStart: false, placement: fixed }
workload:
  clients: 9
  workers: 1
  thinkTime: 20ms
  requests: interactive-transaction
  keys: 1
  transactions: { items: 2, accounts: 12, thinkTime: 0ms..60ms, ignoreErrors: [lock-timeout] }
  isolation: serializable
  items: 0
duration: 6s
ending: { settle: 3s }
expect: { holds: [total-balance-is-constant] }

cases:
  - name: MySQL
    expect:
      events: { lock-timeout: 5 }
      violated:
        total-balance-is-constant: only the statement that timed out is rolled back
  - name: MySQL, innodb_rollback_on_timeout
    settings: { rollbackOnTimeout: on }
    expect: { events: { lock-timeout: 5 } }
  - name: PostgreSQL
    system: postgres
    expect: { metrics: { lockWaits: { min: 5, because: PostgreSQL also has lock waits. } } }

answer:
  outcome:
    - { case: MySQL, text: "{total-balance-is-constant as account balances add up} in MySQL by default" }
    - case: MySQL, innodb_rollback_on_timeout
      text: "{total-balance-is-constant as account balances add up} in MySQL with innodb_rollback_on_timeout"
  result:
    - case: MySQL
      text: "Yes, in MySQL by default: {lockTimeouts as statement} timed out, and partial transfers were committed."
    - { case: PostgreSQL, text: PostgreSQL lost no money. }
  cause:
    - { case: MySQL, text: "By default, MySQL rolls back only the statement that timed out." }
    - case: ["MySQL, innodb_rollback_on_timeout", PostgreSQL]
      text: PostgreSQL, and MySQL with innodb_rollback_on_timeout, abort the whole transaction.
headline: [MySQL, "MySQL, innodb_rollback_on_timeout"]
picture: transactions
metrics: [total-balance-is-constant, lockTimeouts, deadlocks, transactionsPerSecond]
labels: { total-balance-is-constant: balances add up }
demonstration: true

catalog:
  topic: transactions
  seeds: 50
  metrics: [transactionsPerSecond, lockTimeouts, lockWaits, deadlocks]
