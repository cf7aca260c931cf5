systems: [ dynamodb ]
table: { indexes: [ { name: by-state, partitionKey: state, projection: keys-only }, { name: second, partitionKey: shop, coverage: 60%, wcu: 2500 } ], stream: new-image, wcu: 5, warmWcu: 6000, function: batch=5 }
topology: { roundTrip: 3ms, timerPhases: random }
workload: { rate: 5..30/s, requests: { put: 1, put-if-unchanged: 3, scan: 2, get: 2 }, keys: sequential:40, index: by-state }
duration: 24s
