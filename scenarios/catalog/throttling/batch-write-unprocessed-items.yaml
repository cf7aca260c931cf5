# The application writes 150 items per second, in batches of 25, to a table with 100 WCU. Each item costs one WCU.
question: Are all items written when BatchWriteItem succeeds?
source: API reference, BatchWriteItem; developer guide, error handling, batch operations

systems: [dynamodb]
table: { name: orders, wcu: 100, rcu: 100 }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0, attempts: 10 }
workload: { clients: 3, rate: 150/s, batch: 25, writes: 100%, keys: sequential:10000, valueBytes: 900, items: 0 }
duration: 10s
ending: { drain: 0s, settle: 60s, read: popular }
expect: { metrics: { writesServed: { min: 100%, because: Every item of every batch is eventually written. } } }

cases:
  - name: the application retries UnprocessedItems
    client: { batchAttempts: 20 }
    expect: { holds: [acknowledged-writes-survive] }
  - name: the application ignores UnprocessedItems
    client: { batchAttempts: 1 }
    expect:
      violated:
        writesServed: the application does not retry the unprocessed items

answer:
  outcome:
    - case: the application ignores UnprocessedItems
      text: "{writesServed} of items were written if UnprocessedItems was ignored"
    - { case: the application retries UnprocessedItems, text: "{writesServed} if UnprocessedItems was retried" }
  cause:
    case: the application retries UnprocessedItems
    text: Items that exceed the table's capacity are returned as UnprocessedItems in a successful response.
headline: [the application ignores UnprocessedItems, the application retries UnprocessedItems]
picture: metrics
metrics: [writesServed, partialBatches]
labels: { writesServed: items written in the end, partialBatches: successful batches with unprocessed items }
demonstration: true

catalog:
  topic: throttling
  seeds: 20
  metrics: [partialBatches, unprocessedItems, writesServed]
