# The propagator delay is 7 ms at the median and 140 ms at p99. The router, admission control, and the GSI's leader and
# quorum add 2 to 3 ms. Changes to one item are serialized, but that is rare with this many items.
question: How large is GSI lag, and how does it compare with replica lag?
source: developer guide, GSI (within a fraction of a second)

systems: [dynamodb]
table: { name: orders, partitions: 2, indexes: [{ name: by-customer, partitionKey: customer, partitions: 2 }] }
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  rate: 60/s
  writes: 100%
  keys: 4000
  valueBytes: 900
  items: 0
  attributes: { customer: { values: 500 } }
duration: 15s
ending: { drain: 0s, settle: 5s, read: popular }
expect: { holds: [indexes-converge] }

cases:
  - name: normal conditions
    expect:
      metrics:
        indexLagP50: { min: 5ms, max: 14ms, because: Median GSI lag is about 10 ms from the commit of the write. }
        indexLagP99: { min: 60ms, max: 400ms, because: The p99 GSI lag is on the order of 100 ms. }
        indexLagMax:
          max: 1200ms
          because: GSI lag stays within one second, plus any wait for an earlier update of the same item.
        replicaLagP50:
          min: 1ms
          max: 3ms
          because: The median write reaches the slowest replica 1 to 3 ms after its commit.
  - name: GSI updates sent without queueing
    settings: { gsiDelay: 0s, gsiDelayP99: 0s, gsiMaxDelay: 0s }
    expect:
      metrics:
        indexLagP50:
          - min: 5ms
            max: 14ms
            because: Median GSI lag is about 10 ms from the commit of the write.
            violated: the index write takes only 2 to 3 ms, and the rest of the lag is propagator delay
          - min: 1ms
            max: 4ms
            because: The remaining lag is one write through the router and the index's leader and quorum.

answer:
  outcome:
    case: normal conditions
    text: with assumed delays, median GSI lag was {indexLagP50} (max {indexLagMax}), and median replica lag was {replicaLagP50}
  cause:
    case: normal conditions
    text: >-
      Changes wait in a queue for an assumed delay (gsiDelay, lagProfile), and are then committed to the GSI like any
      other write.
headline: [normal conditions, GSI updates sent without queueing]
picture: lag
metrics: [indexLagP50, indexLagP99, indexLagMax, replicaLagP50, replicaLagP99]
demonstration:
  comparedQuestion: Does a query of a secondary index return the client's own writes?
  # Clients query the index for a customer's orders, which shows how far each database's index lags.
  compared:
    table: { indexes: [{ name: customer, partitionKey: customer, partitions: 2 }] }
    workload:
      rate: 120/s
      requests: { put: 0.4, query: 0.6 }
      keys: 25
      attributes: { customer: { values: 25 } }
      index: customer

catalog:
  topic: indexes
  seeds: 50
  claims: { K4: [indexLagP50, indexLagP99, indexLagMax, replicaLagP50, replicaLagP99] }
