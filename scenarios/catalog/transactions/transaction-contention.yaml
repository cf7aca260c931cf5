# Every transaction includes one of four hot items. (In the paper, one of its ten items comes from 1,000 hot items.) 200
# transactions per second is 50 per hot item, the same as 50,000 per second in the paper. All single-item requests go to
# hot items.
#
# Each hot item behaves like a server that rejects arrivals while it is busy. With L write transactions per second and h
# = 4 ms from prepare to commit, the rejected fraction is Lh / (1 + Lh): 17% at 50 per second and 5% at 12.5. Halving
# the write transactions halves that fraction at low load, and multiplies it by 0.55 at the higher load.
question: How often is a transaction canceled because of contention on hot items?
source: Idziorek et al., USENIX ATC '23, §5.4 (Fig. 9 to 11)

systems: [dynamodb]
table: { name: orders, partitions: 6 }
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  rate: 200/s
  requests: transact-put
  keys: 4
  valueBytes: 900
  items: 0
  transactions: { items: 2, otherKeys: 100000, writes: add-one }
  retries: false
duration: 7s
ending: { drain: 0s, settle: 3s, read: popular }

cases:
  - name: write transactions, 50 per second
    workload: { rate: 50/s }
    expect: { events: { transaction-committed: 200 } }
  - name: write transactions, 200 per second
    expect:
      metrics:
        cancelledShare:
          relativeTo: write transactions, 50 per second
          min: 1.5
          because: The cancellation rate rises with the request rate.
      events: { transaction-canceled: 50 }
  - name: half read transactions
    workload: { requests: { transact-put: 0.5, transact-get: 0.5 } }
    expect:
      metrics:
        cancelledShare:
          relativeTo: write transactions, 200 per second
          min: 0.35
          max: 0.75
          because: A workload of half reads and half writes has about half the cancellation rate of a write-only workload.
  # One-round reads help readers at the expense of writers. A write transaction gets its timestamp, writes to the
  # ledger, and then finds that its items were read with a later timestamp.
  - name: half read transactions, in one round
    settings: { oneRoundReadTransactions: on }
    workload: { requests: { transact-put: 0.5, transact-get: 0.5 } }
    expect:
      metrics:
        transactGetsCancelledShare:
          relativeTo: half read transactions
          max: 1
          because: One-round read transactions are canceled less often than two-round read transactions.
          source: Idziorek et al., USENIX ATC '23, §4; the numbers are Quorate's own
        transactWritesCancelledShare:
          relativeTo: half read transactions
          min: 1
          because: Write transactions are canceled more often when read transactions use one round.
          source: Idziorek et al., USENIX ATC '23, §4; the numbers are Quorate's own
  # This case runs longer, because only a quarter of the requests are write transactions. A write is rejected if a
  # transaction has prepared the item. A read transaction is also rejected by a single-item write that is still being
  # replicated, or by any write between its two rounds.
  - name: with single-item requests
    workload: { requests: { get: 0.25, add-one: 0.25, transact-put: 0.25, transact-get: 0.25 }, reads: strong }
    duration: 16s
    expect:
      metrics:
        cancelledShare:
          relativeTo: half read transactions
          max: 0.9
          because: The workload that includes single-item requests has the lowest cancellation rate.
        singleReadsCancelledShare: { max: 0%, because: A single-item read is never canceled. }
        singleToTransactWriteConflictRatio:
          min: 0.5
          max: 2
          because: A single-item write is canceled about as often as a write transaction.
        transactGetToWriteConflictRatio:
          min: 1
          because: Read transactions have the highest cancellation rate of all request types.

answer:
  outcome:
    - case: write transactions, 200 per second
      text: "{cancelledShare} of write transactions were canceled at 200 per second on four hot items"
    - { case: "write transactions, 50 per second", text: "{cancelledShare} at 50 per second" }
  cause:
    case: write transactions, 200 per second
    text: While one transaction has an item prepared, conflicting requests for that item are rejected.
headline: write transactions, 200 per second
picture: transactions
metrics: [cancelledShare, transactWritesCancelledShare, transactGetsCancelledShare, singleWritesCancelledShare]
demonstration: true

catalog:
  topic: transactions
  seeds: 20
  claims:
    T3:
      - cancelledShare
      - transactWritesCancelledShare
      - transactGetsCancelledShare
      - singleWritesCancelledShare
      - singleReadsCancelledShare
      - transactWrites
