# The workload has no contention.
question: How much slower is a single-item transaction than a put or a get?
source: Idziorek et al., USENIX ATC '23, §5.3 (Fig. 7, Fig. 8)

systems: [dynamodb]
table: { name: orders, partitions: 6 }
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  rate: 80/s
  requests: { put: 0.5, transact-put: 0.5 }
  keys: 100000
  valueBytes: 900
  items: 0
  transactions: { items: 1 }
duration: 8s
ending: { drain: 0s, settle: 3s, read: popular }
expect: { holds: [all-served] }

cases:
  # A write transaction makes four sequential quorum writes: ledger entry, prepare, decision and commit.
  - name: write transactions
    expect:
      metrics:
        transactWriteToPutLatencyRatio:
          min: 3.5
          max: 4.5
          because: A write transaction of one item takes about four times as long as a put.
  # A read transaction takes two rounds plus the hop to the coordinator. The trip between client and router happens only
  # once.
  - name: read transactions
    workload: &workload { requests: { get: 0.45, put: 0.1, transact-get: 0.45 }, reads: strong }
    expect:
      metrics:
        transactGetToGetLatencyRatio:
          min: 1.7
          max: 2
          because: A read transaction of one item takes slightly less time than two strongly consistent reads.
  # This case and the next have no extra rounds, which leaves the hop to the coordinator. The paper describes both
  # optimizations without saying whether they are in use.
  - name: write transactions, optimized to one round
    settings: { singlePartitionFastPath: on }
    workload: { transactions: { items: 1, token: false } }
    expect:
      metrics:
        transactWriteToPutLatencyRatio:
          max: 1.4
          because: >-
            If one leader executes the whole transaction in one step, a write transaction is only slightly slower than a
            put.
          source: Idziorek et al., USENIX ATC '23, §4
  - name: read transactions, optimized to one round
    settings: { oneRoundReadTransactions: on }
    workload: *workload
    expect:
      metrics:
        transactGetToGetLatencyRatio:
          max: 1.4
          because: If items store a read timestamp, a read transaction is only slightly slower than a get.
          source: Idziorek et al., USENIX ATC '23, §4

answer:
  outcome:
    - case: write transactions
      text: a write transaction took {transactWriteToPutLatencyRatio} times as long as a put
    - case: read transactions
      text: a read transaction took {transactGetToGetLatencyRatio} times as long as a get
  result:
    - case: write transactions
      text: The median write transaction took {transactWriteLatencyP50} and the median put took {writeLatencyP50}.
    - case: read transactions
      text: The median read transaction took {transactGetLatencyP50} and the median strong get took {strongReadLatencyP50}.
  cause:
    - { case: write transactions, text: A write transaction needs four sequential writes. }
    - { case: read transactions, text: A read transaction needs two rounds of reads. }
headline: [write transactions, read transactions]
picture: metrics
metrics: [transactWriteToPutLatencyRatio, transactGetToGetLatencyRatio]
labels:
  transactWriteToPutLatencyRatio: write transaction latency relative to a put
  transactGetToGetLatencyRatio: read transaction latency relative to a get
demonstration: true

catalog:
  topic: transactions
  seeds: 20
  claims:
    T2:
      - transactWriteToPutLatencyRatio
      - transactWriteLatencyP50
      - writeLatencyP50
      - transactGetToGetLatencyRatio
      - transactGetLatencyP50
      - strongReadLatencyP50
