systems: [ postgres, dynamodb ]
table: { partitionKey: id, wcu: 2500 }
workload: { rate: 10/s, requests: { add-one: 3, transact-add-one: 1, get: 2 }, keys: 20, items: 0, reads: strong }
duration: 15s
client: { sdk: java }
faults:
  - { at: 1s, isolate: leader-zone, for: 8s }
  - { at: 3s, add-index: { name: added, partitionKey: owner } }
settings: { synchronous_mode_strict: true }
topology: { timerPhases: random, placement: random }
