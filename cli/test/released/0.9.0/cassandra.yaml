systems: [cassandra]
workload: { rate: 10/s }
faults: [{ at: 1s, kill: [storage-b, storage-c] }]
duration: 6s
expect: { maxOutage: 2s }
