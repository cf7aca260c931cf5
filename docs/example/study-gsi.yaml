# yaml-language-server: $schema=../scenario.schema.json
question: How much write capacity does a GSI need for 10 writes per second?
systems: [dynamodb]
table:
  wcu: 100
  indexes: [{ name: by-state, partitionKey: state, wcu: 20 }]
workload: { rate: 10/s, requests: put, keys: 100000, attributes: { state: 3 }, items: 0 }
duration: 10s
