systems: [ cassandra ]
table: { sortKey: day, indexes: [ { name: by-state, partitionKey: state, projection: [ note ] } ] }
topology: { zones: { a: {}, b: { nodes: 2, clients: 3 }, c: { clients: 0 } }, roundTrip: 3ms, replicationFactor: 3 }
workload: { rate: 30/s, requests: { read-then-put: 1, put-if-absent: 1, query: 1, put: 1 }, keys: 200, attributes: { state: 3 }, index: by-state }
duration: 15s
faults:
  - { at: 1s, clock-jump: followers, by: 20ms }
  - { at: 5s, crash: followers, for: 1s }
  - { at: 9s, isolate: leader-zone }
