question: What does a local secondary index (LSI) guarantee, and what is the trade-off?
source: developer guide, LSI

systems: [dynamodb]
table: { name: orders, sortKey: sk, partitions: 1, indexes: [{ name: by-total, sortKey: total }] }
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  rate: 90/s
  requests: { put: 0.6, query: 0.4 }
  reads: strong
  keys: 4
  sortKeys: 60
  valueBytes: 900
  items: 0
  attributes: { total: { values: 0..49 } }
  index: by-total
  limit: 10
  newestFirst: true
  retries: false
duration: 8s
ending: { drain: 0s, settle: 4s, read: popular }

cases:
  - name: a leader crashes
    faults: [{ at: 2s, crash: storage-a-1, for: 3s }]
    expect: { holds: [strong-reads-are-monotonic], events: { election-won: 1 } }
  - name: a partition splits
    settings: { splitSizeThreshold: 60000, minSplitDuration: 1s, maxSplitDuration: 2s, splitCheckInterval: 1s }
    expect: { holds: [strong-reads-are-monotonic, item-collections-are-never-split], events: { split-applied: 1 } }
  - name: item collections limited to 40 KB
    settings: { maxItemCollectionBytes: 40000 }
    expect: { holds: [item-collections-within-size-limit], events: { item-collection-full: 10 } }
  - name: "bug: the size limit is not enforced"
    settings: { maxItemCollectionBytes: 40000, bug: collection-grows-on }
    expect:
      violated:
        item-collections-within-size-limit: an item collection grows past its size limit

answer:
  outcome:
    - { case: a leader crashes, text: "{strongOwnWriteMissRate} of strongly read LSI items missed the client's write" }
    - case: item collections limited to 40 KB
      text: a 40 KB collection limit rejected {itemCollectionLimitErrors as write}
  cause:
    - case: item collections limited to 40 KB
      text: >-
        An item and its LSI entry are updated atomically in one partition, so an item collection must fit in that
        partition (10 GB in DynamoDB).
    - case: a leader crashes
      text: Strong reads of an LSI saw the client's own writes and never went back in time, even when a leader crashed.
headline: [item collections limited to 40 KB, a leader crashes]
picture: metrics
metrics: [strongOwnWriteMissRate, itemCollectionLimitErrors]
demonstration: true

catalog:
  topic: indexes
  seeds: 50
  claims: { U4: [strongNonMonotonicReadRate, strongOwnWriteMissRate] }
