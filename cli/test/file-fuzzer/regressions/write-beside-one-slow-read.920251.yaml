systems: [ cassandra ]
table: { partitionKey: id, stored: 100MB }
workload: { rate: 3/s, requests: { put-if-unchanged: 1, get: 2 }, keys: 200, reads: strong }
duration: 6s
faults:
  - { at: 2s, isolate: b, for: 1s }
