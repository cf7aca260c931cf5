systems: [ dynamodb, { system: dynamodb, client: { timeout: 3s } } ]
table: { indexes: [ { name: by-state, partitionKey: state, coverage: 0.3, rcu: 10..200:50% }, { name: second, partitionKey: shop } ], wcu: 2500, rcu: 5, projection: all, stored: 100MB, tableClass: standard, start: in-service }
workload: { rate: 5..30/s, requests: { add-one: 1, query: 3, read-then-put: 2, put: 3 }, itemBytes: 20KB, keys: latest:0.99:30, attributes: { state: zipf:0.99:10 }, sets: state, index: by-state }
duration: 15s
question: Does <b>it</b> work?
faults:
  - { at: 1s, slow-disk: leader, until: 3s }
  - { at: 9s, reordering: 0.3, delay: 200ms, message: append }
  - { at: 11s, heal: all }
topology: { timerPhases: random, placement: random }
