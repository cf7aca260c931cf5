systems: [ dynamodb ]
table: { name: Orders, regions: [ us-east-1, us-west-2 ], onDemand: true, warmWcu: 6000, tableClass: standard-ia }
topology: { leader: us-west-2, timerPhases: random, placement: random-keys }
workload: { rate: 5..30/s, requests: { add-one-if-unchanged: 3, put: 3, get: 1 }, keys: 3, oldItem: true, length: 10s }
faults:
  - { at: 2s, cut: [ us-east-1, [ us-west-2 ] ] }
  - { at: 3s, heal: all }
  - { at: 6s, wipe: followers, for: 2s }
settings: { leadershipTransfer: false }
