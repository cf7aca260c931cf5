systems: [ dynamo ]
topology: { dataCenters: { east: { nodes: 2 }, west: { nodes: 2 } }, roundTrip: 140ms }
workload: { rate: 10/s, writes: 100%, keys: 20 }
duration: 6s
client: { timeout: 300ms }
