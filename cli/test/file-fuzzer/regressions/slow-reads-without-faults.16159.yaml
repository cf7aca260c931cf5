systems: [ dynamo ]
topology: { dataCenters: { east: { nodes: 2, clients: 1 }, west: {} }, roundTrip: 140ms }
workload: { rate: 5..30/s, requests: { add-one-if-unchanged: 2, get: 2 }, keys: 20, shards: 4 }
duration: 30s
client: { timeout: 5s }
