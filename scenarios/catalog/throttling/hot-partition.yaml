# Most items have just under 5 KB and cost 5 WCU. The offered load is 50% above the partition's limit of 1,000 WCU.
# Throttled requests fail immediately, and admitted requests must be unaffected by them.
question: What happens when a hot partition or hot key exceeds its write limit, and does splitting help?
source: DynamoDB's paper (ATC '22), §4.2, §4.4; developer guide (partition limits, throttling)

systems: [dynamodb]
# The published timings would take millions of requests. Here a node measures over 2 s instead of 60 s, requests a split
# after 3 s above the threshold instead of 120 s, and splits in 2 to 4 s instead of 2 to 10 minutes. Limits and
# thresholds are as published.
settings:
  splitTriggerDelay: 3s
  minSplitDuration: 2s
  maxSplitDuration: 4s
  splitCheckInterval: 500ms
  consumptionWindow: 2
table: { name: orders, partitions: 1 }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { clients: 12, rate: 300/s, writes: 100%, keys: 20000, valueBytes: 5000, items: 0, retries: false }
# A full token bucket lasts 2 s on average, so the first 3 s are not measured.
tenants:
  warming: { until: 3s }
  before: { from: 3s, until: 6s }
  splitting: { from: 6s, until: 9.5s }
  after: { from: 11.5s, until: 15s }
  settling: { from: 9.5s, until: 11.5s }
duration: 15s
ending: { drain: 0s, settle: 4s, read: popular }

cases:
  # Light traffic takes longer to give as many samples for its p99 latency.
  - name: light traffic
    workload: { rate: 60/s }
    phases: { before: { until: 11.5s }, after: { until: 15s } }
    expect:
      holds: [acknowledged-writes-survive]
      events: { split-started: { max: 0, because: No partition splits. } }
  - name: traffic spread over many keys
    expect:
      holds: [splits-raise-throughput, acknowledged-writes-survive, replication-groups-cover-all-keys, routes-converge]
      metrics:
        before.writeUnitsPerSecond: &before-writeUnitsPerSecond
          min: 950
          max: 1060
          because: Of 1,500 WCU requested from one partition, about 1,000 are admitted.
          source: "developer guide: 1,000 WCU per partition"
        before.writeLatencyP99:
          relativeTo: light traffic
          max: 1.1
          because: The p99 latency of admitted writes stays within 10% of that on a lightly loaded partition.
      events: { throttled-by-partition: 200, split-applied: 3 }
  # All items share one partition key, so the traffic is concentrated at one point of the partition's range.
  - name: one item collection
    table: { sortKey: sk }
    workload: { keys: 1, sortKeys: 20000 }
    expect:
      holds: [splits-raise-throughput]
      metrics:
        before.writeUnitsPerSecond: *before-writeUnitsPerSecond
      events: { split-applied: 3 }
  - name: many keys, splitting disabled
    settings: { splitting: off }
    phases: &phases
      warming: { until: 3s }
      before: { until: 6s }
      splitting: { until: 11.5s }
      after: { until: 15s }
    expect:
      metrics:
        before.writeUnitsPerSecond: *before-writeUnitsPerSecond
        after.writeUnitsPerSecond:
          min: 950
          max: 1060
          because: Throughput stays at about 1,000 WCU.
          source: "developer guide: 1,000 WCU per partition"
      violated:
        splits-raise-throughput: a single partition never admits more than its limit
  # 1,350 WCU go to one item and 150 to the others. Their 30 writes per second take 7 s to measure within 7%.
  - name: most traffic on one hot key
    settings: { maxSplitDuration: 2.5s }
    workload: { keys: hot:0.9:20000, hotKey: key-of-the-day }
    phases: { warming: { until: 3s }, before: { until: 6s }, splitting: { until: 11.5s }, after: { until: 18.5s } }
    duration: 18.5s
    expect:
      metrics:
        before.writeUnitsPerSecond: *before-writeUnitsPerSecond
        after.writeUnitsPerSecond: &after-writeUnitsPerSecond
          min: 1100
          max: 1200
          because: In its own partition, the hot item gets 1,000 WCU and the other items get all of their 150.
          source: developer guide, burst and adaptive capacity; ATC '22, §4.4 does not split for one item
      events: { hot-item-split-requested: 1 }
  - name: one hot key, not isolated by a split
    settings: { isolateHotItems: off }
    workload: { keys: hot:0.9:20000, hotKey: key-of-the-day }
    phases: *phases
    expect:
      metrics:
        before.writeUnitsPerSecond: *before-writeUnitsPerSecond
        after.writeUnitsPerSecond: *after-writeUnitsPerSecond
      events: { split-skipped-for-hot-item: 1, split-started: { max: 0, because: No partition splits. } }
      violated:
        after.writeUnitsPerSecond: the hot item uses up the capacity of the other items in its partition
  # The sort keys are time-sortable IDs, so every write goes to the end of the key range.
  - name: ever-increasing sort key
    table: { sortKey: sk }
    workload: { keys: 1, sortKeys: time }
    phases: { front: {} }
    expect:
      metrics:
        front.writeUnitsPerSecond:
          min: 950
          max: 1100
          because: Of 1,500 WCU requested from one partition, about 1,000 are admitted throughout the run.
          source: "developer guide: 1,000 WCU per partition"
      events: { split-skipped-for-sequential-keys: 1, split-started: { max: 0, because: No partition splits. } }

answer:
  outcome:
    - case: traffic spread over many keys
      text: a split took admitted writes from {before.writeUnitsPerSecond} to {after.writeUnitsPerSecond} WCU with many keys
    - case: most traffic on one hot key
      text: from {before.writeUnitsPerSecond} to {after.writeUnitsPerSecond} with one hot key
  result:
    - case: traffic spread over many keys
      text: Writes above the partition's limit were throttled until a split raised throughput.
    - case: most traffic on one hot key
      text: A hot key stayed at the limit after a split, and only the other keys gained.
    - { case: ever-increasing sort key, text: An ever-increasing sort key caused no split. }
  cause:
    case: [traffic spread over many keys, most traffic on one hot key]
    text: Each half of a split partition has its own limit, but a single item cannot be split.
headline: [traffic spread over many keys, most traffic on one hot key]
picture: throttling
metrics:
  [before.writeUnitsPerSecond, after.writeUnitsPerSecond|front.writeUnitsPerSecond, throttledShare, writeLatencyP99]
labels:
  before.writeUnitsPerSecond: WCU admitted at first
  after.writeUnitsPerSecond|front.writeUnitsPerSecond: WCU admitted at the end, or overall with the initial burst
demonstration: true

catalog:
  topic: throttling
  seeds: 20
  claims:
    H1: [writesOfferedPerSecond, writesAdmittedPerSecond, throttledLatencyP99]
    H5: [before.writeUnitsPerSecond, after.writeUnitsPerSecond]
