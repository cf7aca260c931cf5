systems: [ dynamodb ]
topology: { zones: { a: { clients: 3 }, b: {}, c: {} }, leader: b, transport: connections, timerPhases: random, placement: random-keys }
workload: { rate: 3/s, writes: 0.1, itemBytes: 3KB, keys: 20, reads: eventual }
duration: 24s
faults:
  - { at: 2s, priorities: [ a, b, c ], for: 10s }
  - { at: 8s, kill: leader, for: 12s }
  - { at: 15s, wipe: followers }
  - { at: 15s, update-table: { wcu: 50, rcu: 50 } }
settings: { capacityUpdateDelay: 1s }
