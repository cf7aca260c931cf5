# The table has five times the write capacity that it needs. Each of 80 writes per second changes two GSI entries. That
# needs 160 WCU, and the GSI has 60, so the queue grows by 100 entries per second and fills after 3 s. From then on, the
# table accepts writes only as fast as the GSI does.
question: Why does an underprovisioned GSI throttle writes to the base table?
source: developer guide, GSI throttling; AWS hands-on lab on GSI back pressure

systems: [dynamodb]
# The queue has a third of the size that is assumed for DynamoDB, so that it fills within seconds.
settings: { burstSeconds: 0, gsiMinQueueSize: 300 }
table:
  name: orders
  partitions: 1
  indexes: [{ name: by-customer, partitionKey: customer, projection: keys-only, wcu: 60, rcu: 100, partitions: 1 }]
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  rate: 80/s
  writes: 100%
  keys: 100
  valueBytes: 200
  items: 0
  attributes: { customer: { values: 1000000 } }
  retries: false
duration: 8s
ending: { drain: 0s, settle: 18s, read: popular }
expect:
  holds: [indexes-converge]
  metrics:
    throttledByGsi:
      min: 50
      because: The table throttles writes despite spare capacity, and the error names the GSI.

cases:
  - name: underprovisioned GSI
    table: { wcu: 400, rcu: 100 }
    expect:
      throttlingErrors:
        exception: ProvisionedThroughputExceededException
        write: IndexWriteProvisionedThroughputExceeded
        within: 50ms
      metrics:
        indexBacklogMax: &indexBacklogMax
          min: 300
          max: 320
          because: The GSI backlog fills to its limit and exceeds it only by writes in flight.
        indexBacklogAtEnd: { max: 0, because: The GSI backlog drains after the workload ends. }
      events: { throttled-by-gsi: 50 }
  - name: on-demand GSI with a low maximum
    table:
      indexes: [{ name: by-customer, partitionKey: customer, projection: keys-only, maxWcu: 60, partitions: 1 }]
    expect:
      throttlingErrors:
        exception: ThrottlingException
        write: IndexWriteMaxOnDemandThroughputExceeded
        within: 50ms
      metrics:
        indexBacklogMax: *indexBacklogMax
        indexBacklogAtEnd: { max: 0, because: The GSI backlog drains after the workload ends. }
  - name: GSI with the table's capacity
    table:
      wcu: 400
      rcu: 100
      indexes:
        - { name: by-customer, partitionKey: customer, projection: keys-only, wcu: 400, rcu: 100, partitions: 1 }
    expect:
      metrics: { indexBacklogMax: { max: 60, because: The GSI backlog holds only updates in flight. } }
      violated:
        throttledByGsi: the GSI keeps up with the table
  - name: underprovisioned GSI, no back pressure
    settings: { gsiBackPressure: off }
    table: { wcu: 400, rcu: 100 }
    expect:
      metrics:
        indexBacklogMax: *indexBacklogMax
      violated:
        indexBacklogMax: the backlog grows for as long as the workload runs
        throttledByGsi: no write is throttled without back pressure

answer:
  outcome:
    case: underprovisioned GSI
    text: >-
      the GSI's backlog reached {indexBacklogMax as update}, and back pressure throttled {throttledShare} of writes to
      the table
  cause:
    - case: underprovisioned GSI
      text: The queue of pending GSI updates is bounded, and the table throttles writes that would overflow it.
    - { case: underprovisioned GSI, text: The table itself had spare capacity. }
headline: [underprovisioned GSI, "underprovisioned GSI, no back pressure"]
picture: throttling
metrics: [throttledByGsi, indexBacklogMax, indexLagMax]
demonstration: true

catalog:
  topic: indexes
  seeds: 50
  claims: { K5: [indexBacklogMax, throttledByGsi, indexBacklogAtEnd, indexLagMax] }
