systems: [ { system: cassandra, label: mine }, dynamodb ]
topology: { timerPhases: random, placement: random-keys }
table: { wcu: 5, warmWcu: 6000 }
workload: { rate: "40/s:2s,10/s", requests: { read-then-put: 1 }, keys: 20, shards: 4, reads: strong }
duration: 24s
seeds: 2
faults:
  - { at: 2s, cut: [ a, b, c ], until: 5s }
  - { at: 9s, crash: followers, for: 2s }
  - { at: 16s, power-loss: followers, disabled: true }
  - { at: 3s, update-table: on-demand }
settings: { capacityUpdateDelay: 1s }
