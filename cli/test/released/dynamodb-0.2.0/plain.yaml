systems: [dynamodb]
workload: {rate: 5/s}
duration: 1s
