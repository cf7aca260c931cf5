systems: [dynamodb]
table: { wcu: 5 }
workload: { rate: 10/s, requests: scan, reads: strong, itemBytes: 20KB, keys: 20 }
duration: 40s
faults:
  - { at: 1s, crash: admission-servers, for: 35s }
