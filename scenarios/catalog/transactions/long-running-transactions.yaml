# 20 users arrive per second, and each transfers money between two of 40 accounts. A user reads both accounts, writes
# both and commits, with think time before each of these five steps. Only the think time differs between the cases.
question: How do long-running transactions affect lock waits and throughput?
source: MySQL manual, InnoDB locking and deadlocks; ATC '23, §3 (one request)

systems: [{ system: mysql, settings: { idleInTransactionTimeout: 1min, lockService: shared, synchronousStandbys: 1 } }]
topology: { warmStart: false, placement: fixed }
client: { timeout: 30s }
workload: { rate: 20/s, requests: interactive-transaction, keys: 1, valueBytes: 100, items: 0 }
duration: 20s
ending: { settle: 5s }
expect: { holds: [transactions-serializable] }

cases:
  - name: MySQL, 1 s of think time
    workload: { transactions: { items: 2, accounts: 40, balance: 1000, thinkTime: 1s }, isolation: serializable }
    expect:
      metrics: { transactionsPerSecond: { max: 3, because: Few of the 20 transactions started per second complete. } }
      events: { deadlock: 20 }
  - name: MySQL, 100 ms of think time
    workload: { transactions: { items: 2, accounts: 40, balance: 1000, thinkTime: 100ms }, isolation: serializable }
    expect:
      metrics:
        transactionsPerSecond:
          relativeTo: MySQL, 1 s of think time
          min: 4
          because: The shorter the think time while locks are held, the higher the throughput.
        lockWaitP50:
          relativeTo: MySQL, 1 s of think time
          max: 0.2
          because: A lock wait lasts as long as the lock holder's think time.
      events: { deadlock: 20 }
  # Many runs have no lock waits and therefore no median, so this case compares the number of waits.
  - name: MySQL, 1 ms of think time
    workload: { transactions: { items: 2, accounts: 40, balance: 1000, thinkTime: 1ms }, isolation: serializable }
    expect:
      metrics:
        transactionsPerSecond:
          relativeTo: MySQL, 100 ms of think time
          min: 1.2
          because: The shorter the think time while locks are held, the higher the throughput.
        lockWaits:
          relativeTo: MySQL, 100 ms of think time
          max: 0.5
          because: With 1 ms of think time, transactions rarely block each other.
  - name: DynamoDB, one request
    system: dynamodb
    table: { name: bank, partitions: 1 }
    topology: { zones: { a: 1, b: 1, c: 1 } }
    client: { maxConnections: 0 }
    workload: { requests: transact-put, transactions: { items: 2, accounts: 40, balance: 1000 } }
    ending: { drain: 0s, read: popular }
    expect:
      metrics:
        transactionsPerSecond:
          - max: 3
            because: Few of the 20 transactions started per second complete.
            violated: users think before sending the request, so they hold no locks during that time
          - relativeTo: MySQL, 1 ms of think time
            min: 0.9
            because: A single-request transaction has the same throughput regardless of think time.

answer:
  outcome:
    case: ["MySQL, 1 s of think time", "MySQL, 1 ms of think time"]
    text: >-
      MySQL committed {transactionsPerSecond} transactions per second with 1 s of think time (median lock wait
      {lockWaitP50}), and {transactionsPerSecond of MySQL, 1 ms of think time} with 1 ms
  cause:
    - case: MySQL, 1 s of think time
      text: A MySQL transaction holds its locks during think time, which blocks other transactions on the same rows.
    - { case: "DynamoDB, one request", text: DynamoDB takes a transaction as one request. }
headline: ["MySQL, 1 s of think time", "MySQL, 1 ms of think time"]
picture: metrics
metrics: [transactionsPerSecond, lockWaits, lockWaitP50, deadlocks]
demonstration: true

catalog:
  topic: transactions
  seeds: 20
  claims: { T4: [transactionsPerSecond, lockWaits, lockWaitP50, lockWaitMax, deadlocks] }
