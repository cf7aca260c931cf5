systems: [ cassandra, dynamodb ]
table: { indexes: [ { name: by-state, partitionKey: state, warmWcu: 6000, warmRcu: 18000 } ], regions: [ us-east-1, us-west-2 ], wcu: 10..200, rcu: 10..200:50%, allRegions: false, projection: all }
topology: { roundTrip: 20ms }
workload: { rate: 30/s, requests: { transact-put: 1, read-then-put: 2 }, keys: latest:0.99:30, attributes: { state: zipf:0.99:10 }, reads: strong }
duration: 6s
faults:
  - { at: 2s, clock-drift: follower, partsPerMillion: 500, for: 3s }
settings: { clockError: 0ms }
