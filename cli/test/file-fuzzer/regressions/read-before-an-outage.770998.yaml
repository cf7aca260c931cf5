systems: [ dynamodb ]
table: { sortKey: day, indexes: [ { name: by-state, partitionKey: state } ], wcu: 5, rcu: 500, indexRcu: 200, indexWarmRcu: 18000 }
topology: { roundTripInZone: 0.1ms, placement: random, timerPhases: random }
workload: { rate: 20/s, requests: { get: 1, query: 1, put: 3 }, itemBytes: 20KB, keys: hot:0.9:30, items: 2, sortKeys: random, attributes: { state: zipf:0.99:10 }, condition: state, index: by-state }
duration: 12s
client: { timeout: 300ms }
faults:
  - { at: 1s, crash: leader, for: 2s }
  - { at: 6s, isolate: a, for: 2s }
