# Writes to a few keys converge on the leader. Slow links reorder them, and the network duplicates some. A duplicate
# travels independently and can arrive after later writes.
question: Are concurrent writes to one key logged in the order in which they reach the leader?
source: DynamoDB's paper (ATC '22), §3 (all writes of a key pass the leader, which logs and replicates them)

systems: [dynamodb-partition]
# TCP would drop the duplicates, so messages are datagrams.
topology: { leader: a, transport: datagrams, warmStart: false, placement: fixed }
workload:
  clients: 12
  rate: 100/s
  requests: { get: 0.3, put: 0.5, add-one: 0.2 }
  reads: strong
  keys: zipf:0.8:6
  items: 0
faults:
  - { at: 1s, duplication: 20%, for: 11s }
  - { at: 1s, slow-link: 20ms, jitter: 18ms, for: 11s }
  - { at: 5s, crash: storage-a, for: 3s }
duration: 12s
expect:
  holds: [strong-reads-linearizable]
  metrics:
    writesOutOfOrder:
      max: 0
      because: Each committed write to a key appears in the log once, in the order in which it reached a leader.
      source: ATC '22, §3 (the leader of the key's replication group)

cases:
  - name: with duplicate filtering
    expect: { events: { election-won: 2, duplicate-ignored: 20 } }
  - name: "bug: no duplicate filtering"
    settings: { bug: no-duplicate-filter }
    expect:
      violated:
        writesOutOfOrder: a duplicate is logged again, after later writes
        strong-reads-linearizable: an old value reappears after a newer one

answer:
  outcome:
    - case: with duplicate filtering
      text: "{writesOutOfOrder} of {writesCheckedForOrder} writes were logged out of order"
    - case: "bug: no duplicate filtering"
      text: without duplicate filtering, {writesOutOfOrder} were misordered or repeated
  result:
    - case: with duplicate filtering
      text: The log kept the arrival order despite delayed and duplicated messages and a leader crash.
    - case: "bug: no duplicate filtering"
      text: Without duplicate filtering, old values reappeared after newer ones.
  cause:
    case: with duplicate filtering
    text: A single leader assigns each write its log position and ignores messages that the network duplicated.
headline: [with duplicate filtering, "bug: no duplicate filtering"]
picture: metrics
metrics: [writesCheckedForOrder, writesOutOfOrder, linearizable]
labels: { writesOutOfOrder: writes out of order or repeated }
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  claims: { U1: [writesCheckedForOrder, writesOutOfOrder] }
