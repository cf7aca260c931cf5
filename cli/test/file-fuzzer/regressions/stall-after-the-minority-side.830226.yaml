systems: [ dynamodb ]
topology: { timerPhases: random, placement: random }
table: { partitionKey: id, indexes: [ { name: by-state, partitionKey: state, wcu: 100 } ], stream: true, consumers: [], partitions: 3, wcu: 1, rcu: 20, tableClass: standard }
workload: { rate: 10/s, requests: { get: 1, put: 2, transact-add-one: 1, query: 2 }, itemBytes: 3KB, keys: 20, attributes: { state: 3 }, index: by-state, retries: false }
ending: { read: written }
duration: 12s
client: { timeout: 700ms }
faults:
  - { at: 2s, isolate: leader-zone, for: 2s }
  - { at: 7s, crash: routers }
  - { at: 8s, heal: all }
