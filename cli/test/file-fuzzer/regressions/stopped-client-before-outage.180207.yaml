systems: [ dynamodb ]
topology: { timerPhases: random, placement: random }
table: { regions: [ us-east-1, us-west-2, us-east-2 ], consistency: strong, witness: us-west-2, wcu: 400 }
workload: { rate: 30/s, requests: { read-then-put: 3, get: 1 }, keys: 10, reads: strong }
duration: 9s
faults:
  - { at: 1s, outage: us-east-2, for: 5s }
