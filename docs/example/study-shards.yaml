# yaml-language-server: $schema=../scenario.schema.json
question: How many shards does a key need for 2,400 WCU?
systems: [dynamodb]
table: { partitionKey: key }
workload: { rate: 30/s, requests: put, itemBytes: 80KB, keys: 1, shards: 2 }
duration: 4s
