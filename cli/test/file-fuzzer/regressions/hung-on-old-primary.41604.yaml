systems: [ mongodb:majority+linearizable ]
table: { indexes: [ { name: by-state, partitionKey: state } ], ttl: until }
workload: { rate: 20/s, requests: { add-one: 3, get: 2 }, itemBytes: 20KB, keys: hot:0.9:30, attributes: { state: 3, until: 2s } }
duration: 45s
question: Does <b>it</b> work?
faults:
  - { at: 1s, outage: c, for: 14s }
  - { at: 23s, isolate: leader-zone }
