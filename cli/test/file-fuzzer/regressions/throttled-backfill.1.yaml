systems: [dynamodb]
table: { wcu: 1 }
workload: { rate: 3/s, itemBytes: 20KB, keys: 40, items: 40 }
duration: 5s
faults:
  - { at: 2s, add-index: { name: added, partitionKey: owner } }
