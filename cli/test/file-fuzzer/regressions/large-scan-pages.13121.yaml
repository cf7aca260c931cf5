systems: [ dynamodb ]
table: { stream: new-image, partitions: 2, wcu: 5 }
workload: { rate: 20/s, requests: { scan: 3, get: 3 }, itemBytes: 20KB, keys: zipf:0.99:50, reads: strong, clients: 12 }
duration: 12s
faults:
  - { at: 2s, isolate: b, for: 2s }
  - { at: 7s, crash: admission-servers, for: 1s }
settings: { leadershipTransfer: false }
