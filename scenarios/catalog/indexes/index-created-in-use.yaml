# The GSI is created after the table has received writes for three seconds.
question: Can I add a GSI to a table while it is receiving writes?
source: "developer guide, managing GSIs (backfill: live writes go to the index as well)"

systems: [dynamodb]
table: { name: orders, partitions: 2 }
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  rate: 60/s
  requests: { put: 0.85, delete: 0.15 }
  keys: 150
  valueBytes: 900
  items: 0
  attributes: { customer: { values: 20, missing: 10% } }
faults: [{ at: 3s, add-index: { name: by-customer, partitionKey: customer, partitions: 1 } }]
duration: 8s
ending: { drain: 0s, settle: 6s, read: popular }
expect: { holds: [indexes-converge] }

cases:
  - name: GSI added during writes
    expect: { events: { partition-backfilled: 2 } }
  - name: a leader crashes during the backfill
    faults:
      - { at: 3s, add-index: { name: by-customer, partitionKey: customer, partitions: 1 } }
      - { at: 3.004s, crash: storage-a-1, for: 2.996s }
    expect: { events: { partition-backfilled: 2 } }
  - name: "bug: the backfill overwrites newer entries"
    settings: { bug: backfill-forgets-what-it-had }
    expect:
      violated:
        indexes-converge: later writes cannot replace an entry that the backfill created
        gsi-entries-match-writes: the backfill uses a log position that no write has

answer:
  outcome:
    case: GSI added during writes
    text: with a GSI added during {acknowledged as write}, the final {indexes-converge as index matches the table}
  result:
    - { case: GSI added during writes, text: The table kept serving writes during the backfill. }
    - case: a leader crashes during the backfill
      text: The GSI also matched the table after a leader crashed during the backfill.
  cause:
    case: GSI added during writes
    text: The backfill never overwrites an index entry that a newer write has created.
headline: [GSI added during writes, "bug: the backfill overwrites newer entries"]
picture: metrics
metrics: [indexes-converge, acknowledged, requestsServed]
labels: { indexes-converge: GSI matches the table at the end }
demonstration: true

catalog:
  topic: indexes
  seeds: 50
  claims: { K3: [acknowledged, requestsServed] }
