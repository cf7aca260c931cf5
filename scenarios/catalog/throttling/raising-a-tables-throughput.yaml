# This is the paper's example at a tenth of the scale, with a partition limit of 100 writes per second. At 360 WCU, 4
# partitions get 90 each. Raising it to 600 needs 6 partitions, so all split, and 8 get 75 each. Lowering it to 500
# leaves 62.5 each. The hot item receives 85 writes per second, and all others together 8.
question: Can raising a table's provisioned throughput reduce what a hot key gets (throughput dilution)?
source: "ATC '22, §4: throughput dilution; §4.2"

systems: [dynamodb]
# Table updates and splits are accelerated, because the published timings would take hundreds of thousands of requests.
settings:
  minSplitDuration: 1s
  maxSplitDuration: 3s
  splitCheckInterval: 1s
  partitionWriteLimit: 100
  burstSeconds: 0
  capacityUpdateDelay: 2s
table: { name: orders, wcu: 360, rcu: 360, partitions: 4 }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  clients: 3
  rate: 93/s
  writes: 100%
  keys: hot:0.9139784946236559:1000
  hotKey: the-one
  valueBytes: 900
  items: 0
  retries: false
# The phase "raised" starts only after the partitions have used up the tokens that they held before their share shrank.
phases:
  before: { until: 5s }
  changing: { until: 18s }
  raised: { until: 26s }
  fewer: { until: 30s }
  lowered: { until: 38s }
faults:
  - { at: 4s, update-table: { wcu: 600, rcu: 600 } }
  - { at: 24s, update-table: { wcu: 500, rcu: 500 } }
duration: 38s
ending: { drain: 0s, settle: 3s, read: popular }
expect:
  metrics:
    raised.served:
      min: 98%
      because: Nearly all requests in the "raised" phase succeed. They use only a fraction of the provisioned throughput.
    lowered.served:
      min: 98%
      because: Nearly all requests in the "lowered" phase succeed. They use only a fraction of the provisioned throughput.

cases:
  - name: global admission control
    expect:
      holds: [acknowledged-writes-survive, replication-groups-cover-all-keys, routes-converge]
      metrics:
        before.served: &before-served
          min: 98%
          because: Nearly all requests in the "before" phase succeed. They use only a fraction of the provisioned throughput.
      events: { split-applied: 12 }
  # The admitted rate is the hot partition's share plus the traffic to the other seven partitions.
  - name: capacity divided evenly among partitions
    settings: { admission: static }
    # The bounds allow for the noise of one seed, and baselines/across-seeds.test.ts bounds the mean.
    expect:
      metrics:
        before.served: *before-served
        raised.admittedPerSecond:
          min: 72.16
          max: 91.84
          because: The hot item's partition serves 75 writes per second after the table's throughput is raised.
        lowered.admittedPerSecond:
          min: 61.16
          max: 77.84
          because: The hot item's partition serves 62.5 writes per second after the table's throughput is lowered.
      events: { split-applied: 12 }
      violated:
        raised.served: the hot item's partition gets an eighth of 600 WCU, down from a quarter of 360
        lowered.served: partitions never merge, and an eighth of 500 WCU is even less
  - name: capacity divided evenly, without splits
    settings: { splitting: off, admission: static }

answer:
  outcome:
    - case: global admission control
      text: after the increase, {raised.served} of writes were served with global admission control
    - case: capacity divided evenly among partitions
      text: "{raised.served} with capacity divided evenly ({before.served} before)"
  result:
    - { case: global admission control, text: "Not with global admission control, which DynamoDB uses today." }
    - case: capacity divided evenly among partitions
      text: With capacity divided evenly among partitions, the hot key was throttled after the increase.
  cause:
    - case: capacity divided evenly among partitions
      text: Raising throughput splits partitions, so each gets a smaller share.
    - { case: global admission control, text: Global admission control lets any partition use the table's capacity. }
headline: [global admission control, capacity divided evenly among partitions]
picture: throttling
metrics: [before.served, raised.served, lowered.served]
labels:
  before.served: served at 360 WCU
  raised.served: served after raising to 600 WCU
  lowered.served: served after lowering to 500 WCU
demonstration: true

catalog:
  topic: throttling
  seeds: 20
  claims: { H4: [before.served, raised.served, lowered.served] }
