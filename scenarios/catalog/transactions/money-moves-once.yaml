question: If a transfer is retried because its response was lost, does the money move exactly once?
source: developer guide, transactions (idempotency), condition expressions; ATC '23, §3

systems: [dynamodb]
settings: { routerEjectionTime: 300ms }
table: { name: bank, partitions: 3, transactions: true }
# TCP would retransmit the lost responses, so messages are datagrams.
topology: { zones: { a: 2, b: 2, c: 2 }, transport: datagrams, warmStart: false, placement: fixed }
client: { timeout: 1s, maxConnections: 0 }
workload:
  rate: 25/s
  requests: transfer
  keys: 12
  valueBytes: 100
  items: 0
  transactions: { items: 12, accounts: 12 }
# Responses are lost, so clients retry requests that already succeeded. A leader crashes, and each coordinator crashes
# in turn.
faults:
  - at: 2s
    one-way-cut: [balancer-a, balancer-b, balancer-c]
    receivers: [clients-a, clients-b, clients-c]
    for: 400ms
  - { at: 3s, packet-loss: 10%, between: [clients-a, balancer-a], for: 8s }
  - { at: 3s, packet-loss: 10%, between: [clients-b, balancer-b], for: 8s }
  - { at: 3s, packet-loss: 10%, between: [clients-c, balancer-c], for: 8s }
  - { at: 4s, crash: storage-a-1, for: 3s }
  - { at: 3s, crash: coordinator-a-1, for: 500ms }
  - { at: 5s, crash: coordinator-b-1, for: 500ms }
  - { at: 7s, crash: coordinator-c-1, for: 500ms }
duration: 12s
# The run waits for the slowest retry, the recovery of a stalled transaction, and a scan.
ending: { drain: 0s, settle: 30s, read: popular }
expect: { holds: [total-balance-is-constant] }

cases:
  - name: transaction with a token
    workload: { requests: { transact-put: 0.8, transact-get: 0.2 } }
    expect:
      holds: [transfers-apply-once, strong-reads-linearizable, no-item-is-prepared-forever]
      events: { transaction-committed: 50 }
  - name: conditional writes
    workload: { reads: strong }
    table: { transactions: true }
    expect: { holds: [transfers-apply-once, strong-reads-linearizable] }
  - name: unconditional writes
    table: { transactions: true }
    workload: { reads: strong, transactions: { items: 12, accounts: 12, conditions: false } }
    expect:
      violated:
        total-balance-is-constant: a read-modify-write without a condition overwrites concurrent changes
  # Only responses are lost here. The other faults leave many transfers with an unknown outcome, which could explain a
  # duplicate.
  - name: transaction without a token
    workload: { requests: transact-put, transactions: { items: 12, accounts: 12, token: false } }
    faults:
      - at: 2s
        one-way-cut: [balancer-a, balancer-b, balancer-c]
        receivers: [clients-a, clients-b, clients-c]
        for: 400ms
    expect:
      violated:
        transfers-apply-once: a retry cannot be distinguished from a second transfer

answer:
  outcome:
    - case: transaction with a token
      text: "{transfers-apply-once as every transfer applied once} with an idempotency token"
    - case: transaction without a token
      text: "{transfers-apply-once as every transfer applied once} without a token"
  result:
    - { case: transaction with a token, text: A transaction with an idempotency token was safe to retry. }
    - { case: conditional writes, text: Conditional writes also applied each transfer once. }
  cause:
    case: transaction with a token
    text: The token distinguishes a retry from a new transfer. Concurrent transactions on one account cancel each other.
headline: [transaction with a token, transaction without a token]
picture: metrics
metrics: [transfers-apply-once, total-balance-is-constant, retries]
labels: { transfers-apply-once: each transfer is applied once, total-balance-is-constant: balances add up }
demonstration:
  comparedQuestion: If a transfer is retried because its response was lost, does the money move exactly once?
  # More databases support conditional writes than transactions.
  compared: conditional writes

catalog:
  topic: transactions
  seeds: 20
  claims: { U3: [transactWrites, transactWritesCommitted, retries] }
