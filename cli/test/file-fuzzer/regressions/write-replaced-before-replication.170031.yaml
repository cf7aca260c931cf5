systems: [ dynamodb ]
table: { regions: [ us-east-1, us-west-2, us-east-2 ], wcu: 400 }
topology: { clientFailover: { afterFailures: 3, failBackAfter: 3s }, routers: 2, timerPhases: random, placement: random }
workload: { rate: 30/s, keys: 30, batch: 2 }
duration: 9s
faults:
  - { at: 2s, outage: us-east-2, for: 5s }
  - { at: 3s, switch-region: us-east-1 }
settings: { leadershipTransfer: false }
