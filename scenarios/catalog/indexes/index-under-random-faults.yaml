# There are few attribute values, so items move between GSI partitions. One item in five lacks the attribute.
question: Does a GSI converge with its table despite crashes and partition splits?
source: developer guide, GSI; AWS re:Invent 2018, DAT321 (log propagator)

systems: [dynamodb]
table:
  name: orders
  partitions: 2
  indexes:
    - { name: by-customer, partitionKey: customer, sortKey: total, partitions: 2 }
    - { name: of-customer, partitionKey: customer, projection: keys-only, partitions: 1 }
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  rate: 60/s
  requests: { put: 0.7, delete: 0.1, query: 0.2 }
  keys: zipf:0.6:60
  valueBytes: 900
  items: 0
  attributes: { customer: { values: 12, missing: 20% }, total: { values: 0..99 } }
  index: by-customer
duration: 10s
ending: { drain: 0s, settle: 10s, read: popular }
expect: { holds: [indexes-converge] }

cases:
  - name: leaders crash
    faults: &crashes
      - { at: 2s, crash: storage-a-1, for: 1.5s }
      - { at: 5s, crash: storage-b-1, for: 2s }
      - { at: 5.5s, crash: router-a-1, for: 500ms }
    expect: { holds: [replicas-converge, acknowledged-writes-survive], events: { election-won: 1 } }
  # Every partition splits as soon as it holds 18 KB.
  - name: leaders crash and partitions split
    settings: { splitSizeThreshold: 18000, minSplitDuration: 1s, maxSplitDuration: 2s, splitCheckInterval: 1s }
    faults: *crashes
    expect: { holds: [replicas-converge], events: { split-applied: 1 } }
  # A leader's machine pauses until a new leader has propagated its pending updates and newer ones. It then resumes and
  # sends its outdated updates. Without spare nodes, a paused leader is not replaced, and each pause affects every
  # partition. The clog holds back the first leader's last updates until it resumes, so some are outdated on every seed.
  - name: leaders pause
    topology: { zones: { a: 1, b: 1, c: 1 } }
    faults: &pauses
      - { at: 1s, pause: storage-a-1, for: 2.8s }
      - { at: 4s, pause: storage-b-1, for: 2.8s }
      - { at: 7s, pause: storage-c-1, for: 2.8s }
      - { at: 500ms, clog: [[storage-a-1], [router-a-1, router-b-1, router-c-1]], message: index-write, for: 3.3s }
    expect: { holds: [replicas-converge], events: { election-won: 1 } }
  - name: "bug: the GSI accepts outdated updates"
    settings: { bug: removed-entry-comes-back }
    topology: { zones: { a: 1, b: 1, c: 1 } }
    faults: *pauses
    expect:
      violated:
        indexes-converge: a resumed leader overwrites the newer updates that its successor propagated

answer:
  outcome:
    case: [leaders crash, leaders crash and partitions split]
    text: the {indexes-converge as GSI matched the table} after crashes and splits
  result: { case: leaders crash, text: The GSIs caught up after the failovers. }
  cause:
    case: leaders crash
    text: A new leader propagates the updates that its predecessor had not sent, and a GSI ignores outdated updates.
headline: [leaders crash, "bug: the GSI accepts outdated updates"]
picture: metrics
metrics: [indexes-converge, acknowledged, failovers]
labels: { indexes-converge: GSI matches the table at the end }
demonstration: true

catalog:
  topic: indexes
  seeds: 50
  claims: { K3: [acknowledged, failovers] }
