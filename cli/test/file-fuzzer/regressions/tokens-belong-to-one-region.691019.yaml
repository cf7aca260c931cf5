systems: [ dynamodb ]
table: { regions: [ us-east-1, us-west-2 ] }
topology: { clientFailover: { afterFailures: 1 } }
workload: { rate: 30/s, requests: { transact-add-one: 3 }, keys: 200 }
duration: 24s
faults:
  - { at: 2s, outage: us-west-2, for: 16s }
