systems: [dynamodb]
table: { indexes: [{ name: by-status, partitionKey: status }] }
workload: { rate: 40/s, requests: { put: 3, delete: 1 }, keys: 20, index: by-status, attributes: { status: 3 }, readBack: { after: 200ms } }
duration: 3s
