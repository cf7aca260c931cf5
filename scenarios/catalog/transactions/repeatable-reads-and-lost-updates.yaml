# Each client reads two of eight accounts, computes the new balances, and writes both.
question: Which database allows a lost update when two transfers read and write the same balance at REPEATABLE READ?
source: github.com/ept/hermitage, lost update (P4); MySQL manual, locking reads

systems: [mysql]
settings: { lockService: shared, synchronousStandbys: 1 }
topology: { warmStart: false, placement: fixed }
# The timeout is longer than the one second after which PostgreSQL checks for deadlocks.
client: { timeout: 3s }
workload:
  clients: 9
  workers: 1
  thinkTime: 20ms
  requests: interactive-transaction
  keys: 1
  transactions: { items: 2, accounts: 8, thinkTime: 0ms..5ms }
  isolation: repeatable-read
  items: 0
duration: 5s
ending: { settle: 3s }
expect: { holds: [total-balance-is-constant] }

cases:
  - name: PostgreSQL
    system: postgres
    expect: { events: { serialization-failure: 20 } }
  - name: MySQL
    expect:
      events: { lock-wait: 20 }
      violated:
        total-balance-is-constant: MySQL overwrites a balance that has changed since it was read
  - name: MySQL, SELECT ... FOR UPDATE
    workload: { transactions: { items: 2, accounts: 8, locks: true, thinkTime: 0ms..5ms } }
    expect: { events: { deadlock: 1 } }

answer:
  outcome:
    - { case: MySQL, text: "in MySQL, {loss} and {total-balance-is-constant as account balances add up}" }
    - case: PostgreSQL
      text: >-
        in PostgreSQL, {total-balance-is-constant as account balances add up} after {serializationFailures as
        serialization failure}
  result:
    - { case: MySQL, text: MySQL allows lost updates with plain reads. }
    - { case: PostgreSQL, text: PostgreSQL lost no updates. }
    - { case: "MySQL, SELECT ... FOR UPDATE", text: "With SELECT ... FOR UPDATE, MySQL lost no updates." }
  cause:
    - case: PostgreSQL
      text: PostgreSQL aborts a transaction that writes a balance that has changed since its snapshot.
    - { case: MySQL, text: MySQL overwrites that balance. }
headline: [MySQL, PostgreSQL]
picture: transactions
metrics: [total-balance-is-constant, serializationFailures, deadlocks, transactionsPerSecond]
labels: { total-balance-is-constant: balances add up }
demonstration: true

catalog:
  topic: transactions
  seeds: 50
  metrics: [transactionsPerSecond, serializationFailures, deadlocks, lockWaits]
