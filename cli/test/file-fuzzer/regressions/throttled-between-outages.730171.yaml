systems: [ dynamodb ]
table: { maxWcu: 5 }
workload: { rate: 20/s, requests: { transact-put: 3, read-then-put: 2 }, itemBytes: 20KB, keys: 3, reads: strong }
duration: 12s
faults:
  - { at: 1s, isolate: leader, for: 1s }
  - { at: 6s, crash: leader, for: 1s }
