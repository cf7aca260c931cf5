systems: [dynamodb]
workload: {rate: 5/s, requests: transact-put}
duration: 1s
