systems: [ dynamodb ]
table: { regions: [ us-east-1, us-west-2 ], wcu: 2500, rcu: 5 }
workload: { rate: 5..30/s, requests: { delete: 2, transact-add-one: 3, get: 2 }, itemBytes: 3KB, keys: 20 }
duration: 24s
faults:
  - { at: 2s, isolate: follower, for: 2s }
  - { at: 12s, partition: [ us-east-1, us-west-2 ], until: 23s }
  - { at: 2s, switch-region: us-east-1 }
topology: { timerPhases: random, placement: random }
