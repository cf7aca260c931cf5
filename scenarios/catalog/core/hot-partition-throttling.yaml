question: Why is a table throttled far below its provisioned capacity?
source: developer guide, partition key design (1,000 WCU per partition) and write sharding

systems: [dynamodb]
table: { wcu: 10000 }
# 40 writes of 50 KB per second need 2,000 WCU.
workload: { rate: 40/s, writes: 100%, itemBytes: 50KB, keys: 1, retries: false }
duration: 6s

cases:
  - name: one hot key
    expect: { metrics: { throttledShare: { min: 30%, max: 60% } } }
  - name: key in 50 shards
    label: key in {shards as shard}
    workload: { shards: 50 }
    expect: { metrics: { throttledShare: { max: 0% } } }

controls:
  shards:
    label: Shards of the key
    set: cases.1.workload.shards
    values: [1, 2, 5, 50]
    note: &partitions Shards help only in different partitions. A table with more capacity has more partitions.
  rate:
    label: Rate of writes
    set: workload.rate
    values: [10/s, 40/s, 160/s]
    note: *partitions
  wcu:
    label: Write capacity of the table (WCU)
    set: table.wcu
    values: [1000, 10000, 40000]
    note: *partitions

answer:
  outcome: >-
    the table throttled {throttledShare of one hot key} of the writes to one key, and
    {throttledShare of key in 50 shards} with the key in {shards as shard}
  result:
    case: one hot key
    text: One key lives in one partition, which sustains 1,000 WCU after a brief burst.
  cause: >-
    Each write needs 50 WCU. At {rate}, a {wcu} WCU table throttled {throttledShare of one hot key},
    or {throttledShare of key in 50 shards} with {shards as shard}.
metrics: [throttling]
picture: throttling
demonstration: true

catalog: { topic: core, seeds: 50, metrics: [throttledShare] }
