# Clients send a new request shortly after each response, all for the same few items.
question: Does DynamoDB guarantee read-your-writes and monotonic reads?
source: developer guide, read consistency; Terry et al., PDIS 1994

systems: [dynamodb]
table: { name: orders, partitions: 1, indexes: [{ name: by-customer, partitionKey: customer, partitions: 1 }] }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  workers: 6
  thinkTime: 8ms
  requests: { get: 0.5, put: 0.3, query: 0.2 }
  strongReads: 50%
  keys: 4
  valueBytes: 900
  items: 0
  attributes: { customer: { values: 2, constant: true } }
  index: by-customer
duration: 1.2s
ending: { drain: 0s, settle: 3s, read: popular }
expect: { holds: [strong-reads-are-monotonic, strong-reads-are-causal, writes-keep-session-order] }

cases:
  - name: no faults
    expect:
      violated:
        index-reads-are-monotonic: the GSI lags by 10 ms or more
  # Normally a follower learns of a commit at about the same time as the writer, so almost no read is stale. This fault
  # delays the records for zone c.
  - name: a lagging replica
    faults: [{ at: 100ms, slow-link: 20ms, between: [storage-a-1, storage-c-1], for: 1.1s }]
    expect:
      violated:
        eventual-reads-are-monotonic: one of three replicas lags by 20 ms
        eventual-reads-are-causal: the lagging replica also lacks writes that other clients' writes depend on
        index-reads-are-monotonic: the GSI still lags behind the table

answer:
  outcome:
    case: a lagging replica
    text: >-
      with a lagging replica, {strongOwnWriteMissRate} of strong and {eventualOwnWriteMissRate} of eventual reads missed
      the client's own write, and {strongNonMonotonicReadRate} and {eventualNonMonotonicReadRate} were not monotonic
  result: { case: a lagging replica, text: Only strong reads provided both guarantees. }
  cause:
    case: a lagging replica
    text: Each eventual read may go to a different replica, and a GSI is updated asynchronously.
headline: [a lagging replica, no faults]
picture: metrics
metrics:
  - strongOwnWriteMissRate
  - eventualOwnWriteMissRate
  - indexOwnWriteMissRate
  - strongNonMonotonicReadRate
  - eventualNonMonotonicReadRate
labels:
  indexOwnWriteMissRate: GSI reads missing own write
  strongNonMonotonicReadRate: strong reads not monotonic
  eventualNonMonotonicReadRate: eventual reads not monotonic
demonstration: true

catalog:
  topic: consistency
  seeds: 50
  claims:
    U4:
      - strongOwnWriteMissRate
      - strongNonMonotonicReadRate
      - eventualOwnWriteMissRate
      - eventualNonMonotonicReadRate
      - indexOwnWriteMissRate
      - indexNonMonotonicReadRate
