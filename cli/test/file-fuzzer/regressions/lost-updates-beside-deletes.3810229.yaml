systems: [ mongodb, { system: mongodb, client: { timeout: 3s } } ]
table: { indexes: [ { name: by-state, partitionKey: state, coverage: 0.3 } ] }
workload: { rate: "40/s:2s,10/s", requests: { transact-get: 3, read-then-put: 2, delete: 2 }, itemBytes: 3KB, keys: hot:0.9:30, items: 100, attributes: { state: 3 }, length: 6s, reads: strong }
client: { attempts: 3 }
seed: 7
seeds: 1..100
source: a <i>paper</i>
picture: throttling
topology: { timerPhases: random, placement: random }
faults:
  - { at: 2s, kill: leader, for: 1s }
settings: { chainingAllowed: false }
