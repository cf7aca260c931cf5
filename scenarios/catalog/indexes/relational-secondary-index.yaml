question: How does a relational secondary index compare with a DynamoDB GSI in consistency and cost?
source: claim K8; MySQL manual, clustered and secondary indexes; developer guide, GSI

table: { name: orders, indexes: [{ name: by-customer, partitionKey: customer }] }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
# Writes reassign orders between customers, and queries fetch the orders of one customer.
workload:
  rate: 200/s
  requests: { put: 0.4, query: 0.6 }
  keys: 25
  valueBytes: 900
  items: 0
  attributes: { customer: { values: 25 } }
  index: by-customer
duration: 4s
ending: { settle: 3s }

cases:
  - name: relational secondary index
    system: { system: postgres, consistency: { writes: "on", reads: strong } }
    settings: { lockService: shared }
    table: { prefixKeys: true }
    expect:
      holds: [relational-indexes-match-tables, strong-reads-are-monotonic]
      metrics:
        rowLookupsPerQuery:
          min: 1.6
          max: 2.4
          because: "A query for one row needs two lookups: one in the index and one for the row."
  - name: DynamoDB GSI
    system: dynamodb
    table: { partitions: 1, indexes: [{ name: by-customer, partitionKey: customer, partitions: 1 }] }
    client: { maxConnections: 0 }
    ending: { drain: 0s, read: popular }
    expect:
      metrics: { indexLagP50: { min: 5ms, because: The GSI lags by about 10 ms. } }
      violated:
        index-reads-are-monotonic: the GSI receives a write after the client gets its acknowledgment

answer:
  outcome:
    - case: relational secondary index
      text: >-
        {strongOwnWriteMissRate} of rows missed the client's own write with a relational index ({rowLookupsPerQuery}
        lookups per query)
    - { case: DynamoDB GSI, text: "{indexOwnWriteMissRate} missed it with a GSI" }
  result:
    - case: relational secondary index
      text: The relational index showed every write immediately, but each matching row needed another lookup.
    - { case: DynamoDB GSI, text: "The GSI lagged by an assumed {indexLagP50} at the median." }
  cause:
    - case: relational secondary index
      text: A relational index is updated in the same transaction as the row, but stores only a pointer to it.
    - { case: DynamoDB GSI, text: A GSI is updated after the write is acknowledged. }
headline: [relational secondary index, DynamoDB GSI]
picture: metrics
metrics: [indexOwnWriteMissRate|strongOwnWriteMissRate, rowLookupsPerQuery, queryLatencyP50]
labels:
  indexOwnWriteMissRate|strongOwnWriteMissRate: rows that missed the client's own write
  rowLookupsPerQuery: lookups per query
demonstration: true

catalog:
  topic: indexes
  seeds: 50
  claims:
    K8:
      - strongOwnWriteMissRate
      - rowLookupsPerQuery
      - writeLatencyP50
      - queryLatencyP50
      - indexOwnWriteMissRate
      - indexLagP50
      - indexLagP99
