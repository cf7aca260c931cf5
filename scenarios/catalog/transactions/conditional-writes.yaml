# Each of 12 clients repeatedly reads one of 4 counters, writes back the value plus one, and waits 50 ms on average.
question: Do conditional writes prevent lost updates when many clients increment the same counters?
source: developer guide, condition expressions (optimistic locking); Berenson et al. 1995, P4

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 12, workers: 1, thinkTime: exponential:50ms, keys: 4, reads: strong, valueBytes: 100, items: 0 }
faults: [{ at: 4s, crash: storage-a, for: 3s }]
duration: 10s
expect:
  holds: [no-lost-updates]
  events: { write-acknowledged: 500 }

cases:
  - name: conditional puts
    workload: { requests: read-then-conditional-put }
    expect: { holds: [replicas-converge], events: { election-won: 2 } }
  - name: unconditional puts
    workload: { requests: read-then-put }
    expect:
      violated:
        no-lost-updates: the last writer overwrites an increment that it never read

answer:
  outcome:
    - { case: unconditional puts, text: "{loss} with unconditional puts" }
    - { case: conditional puts, text: "{no-lost-updates as no updates lost} with conditional puts" }
  result: { case: conditional puts, text: Conditional puts failed instead of losing increments. }
  cause:
    - case: conditional puts
      text: The condition rejects a put if the counter has changed since the client read it.
    - { case: unconditional puts, text: An unconditional put overwrites that change. }
headline: [unconditional puts, conditional puts]
picture: transactions
metrics: [acknowledged, lostIncrements, conditionsFailed, writeLatencyP50]
demonstration:
  comparedQuestion: Do conditional writes prevent lost updates when many clients increment the same counters?

catalog:
  topic: transactions
  seeds: 200
  claims: { U2: [acknowledged, lostIncrements, conditionsFailed, writeLatencyP50] }
