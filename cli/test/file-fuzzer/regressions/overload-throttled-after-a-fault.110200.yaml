systems: [ dynamodb ]
table: { wcu: 5, warmWcu: 6000 }
topology: { timerPhases: random, placement: random }
workload: { rate: 5..30/s, requests: { put: 3, put-if-absent: 3, get: 2 }, itemBytes: 200B, keys: 200, items: 2 }
duration: 15s
seed: 7
faults:
  - { at: 1s, outage: b, for: 8s }
  - { at: 8s, slow-link: 20ms, jitter: 5ms, between: [ b, [ c, a ] ], for: 4s }
