# Items have 400 bytes, so each item and each GSI entry costs one WCU. A put creates an item's entries, rewrites them
# under the same key, moves them to another key, or leaves them alone because the item is not indexed.
question: How many WCU does a put consume on a table with GSIs?
source: developer guide, GSI; AWS's cost calculator, measured on the service, 2026

systems: [dynamodb]
table: { name: orders, partitions: 1, indexes: [{ name: by-customer, partitionKey: by-customer, partitions: 1 }] }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  rate: 25/s
  writes: 100%
  keys: 5
  valueBytes: 300
  items: 0
  attributes:
    by-customer: { values: 1000000, constant: true }
    by-product: { values: 1000000, constant: true }
    by-shop: { values: 1000000, constant: true }
    by-courier: { values: 1000000, constant: true }
    by-month: { values: 1000000, constant: true }
duration: 3s
ending: { drain: 0s, settle: 3s, read: popular }
expect: { holds: [indexes-converge] }

cases:
  - name: new item, one GSI
    workload: { keys: sequential:1000000 }
    # The bounds for moved entries allow 10% less, because each item's first put creates its entries, which costs one
    # WCU per GSI instead of two.
    expect:
      metrics:
        wcuPerPut: &wcuPerPut { min: 2, max: 2, because: "A put costs 1 WCU for the item, plus 1 for the GSI." }
  - name: new item, five GSIs
    table: &table
      indexes:
        - { name: by-customer, partitionKey: by-customer, partitions: 1 }
        - { name: by-product, partitionKey: by-product, partitions: 1 }
        - { name: by-shop, partitionKey: by-shop, partitions: 1 }
        - { name: by-courier, partitionKey: by-courier, partitions: 1 }
        - { name: by-month, partitionKey: by-month, partitions: 1 }
    workload: { keys: sequential:1000000 }
    expect:
      metrics:
        wcuPerPut: &wcuPerPut2
          min: 6
          max: 6
          because: A put costs 1 WCU for the item, plus 1 for each of 5 GSIs.
  - name: changed item, one GSI
    expect:
      metrics:
        wcuPerPut: *wcuPerPut
  - name: changed item, five GSIs
    table: *table
    expect:
      metrics:
        wcuPerPut: *wcuPerPut2
  - name: changed GSI key, one GSI
    workload: &workload
      attributes:
        by-customer: { values: 1000000 }
        by-product: { values: 1000000 }
        by-shop: { values: 1000000 }
        by-courier: { values: 1000000 }
        by-month: { values: 1000000 }
    expect:
      metrics: { wcuPerPut: { min: 2.8, max: 3, because: "A put costs 1 WCU for the item, plus 2 for the GSI." } }
  - name: changed GSI key, five GSIs
    table: *table
    workload: *workload
    expect:
      metrics:
        wcuPerPut: { min: 10, max: 11, because: "A put costs 1 WCU for the item, plus 2 for each of 5 GSIs." }
  - name: item outside the index, one GSI
    workload: &workload2
      attributes:
        by-customer: { values: 1000000, missing: 100%, constant: true }
        by-product: { values: 1000000, missing: 100%, constant: true }
        by-shop: { values: 1000000, missing: 100%, constant: true }
        by-courier: { values: 1000000, missing: 100%, constant: true }
        by-month: { values: 1000000, missing: 100%, constant: true }
    expect:
      metrics: { wcuPerPut: { min: 1, max: 1, because: "A put costs 1 WCU for the item, plus 0 for the GSI." } }
  - name: item outside the index, five GSIs
    table: *table
    workload: *workload2
    expect:
      metrics: { wcuPerPut: { min: 1, max: 1, because: "A put costs 1 WCU for the item, plus 0 for each of 5 GSIs." } }

answer:
  outcome:
    case: ["new item, one GSI", "new item, five GSIs"]
    text: >-
      a put of a new item under 1 KB consumed {wcuPerPut} WCU with one GSI and {wcuPerPut of new item, five GSIs} WCU
      with five GSIs
  cause:
    - { case: "new item, one GSI", text: Every index entry that a put changes is billed as a separate write. }
    - { case: "changed GSI key, one GSI", text: A changed GSI key deletes one entry and adds another. }
headline: ["new item, one GSI", "new item, five GSIs"]
picture: metrics
metrics: [wcuPerPut, gsiWcuPerPut]
labels: { wcuPerPut: total WCU per put, gsiWcuPerPut: of which WCU for GSIs }
demonstration: true

catalog:
  topic: indexes
  seeds: 20
  claims: { K6: [wcuPerPut, gsiWcuPerPut] }
