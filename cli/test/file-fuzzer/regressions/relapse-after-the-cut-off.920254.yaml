systems: [ dynamodb ]
table: { sortKey: day, regions: [ us-east-1, us-west-2, us-east-2 ], consistency: strong, witness: us-east-2, wcu: 100, rcu: 500, stored: 100MB }
topology: { clientFailover: { afterFailures: 3, failBackAfter: 3s } }
workload: { rate: 40/s, keys: 10, reads: strong }
duration: 10s
client: { attempts: 1 }
faults:
  - { at: 1s, outage: us-east-1, for: 6s }
