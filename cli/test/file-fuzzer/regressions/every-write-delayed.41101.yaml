systems: [ { system: mongodb, label: mine } ]
table: { name: Orders, sortKey: day, indexes: [ { name: by-state, partitionKey: state, projection: keys-only } ] }
workload: { rate: 3/s, requests: { get: 3, transact-add-one: 3, put-if-absent: 2 }, keys: 3, sortKeys: random, attributes: { state: zipf:0.99:10 } }
duration: 6s
question: Does <b>it</b> work?
faults:
  - { at: 2s, crash: leader, for: 3s }
