systems: [ dynamodb ]
table: { partitionKey: id, sortKey: day, ttl: until, wcu: 5, rcu: 20 }
workload: { rate: 5..30/s, requests: { add-one: 3, get: 1 }, keys: 20, items: 0, sortKeys: random, attributes: { until: 2s }, reads: strong, length: 10s }
faults:
  - { at: 1s, clog: [ b, [ c, a ] ] }
  - { at: 2s, heal: all }
  - { at: 5s, outage: c, for: 2s }
settings: { maxTtlDeletionDelay: 2s, ttlScanInterval: 1s }
