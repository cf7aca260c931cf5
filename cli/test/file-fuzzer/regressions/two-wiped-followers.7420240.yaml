systems: [ dynamodb ]
table: { indexes: [ { partitionKey: state } ], partitions: 3 }
workload: { rate: 3/s, keys: latest:0.99:30 }
duration: 15s
faults:
  - { at: 1s, wipe: followers, for: 2s }
