systems: [dynamodb, dynamo, cassandra, mongodb, postgres]
workload: { rate: 10/s, keys: 4 }
faults: [{ at: 300ms, pause: storage-b, for: 200ms }]
duration: 1s
