systems: [ dynamodb ]
topology: { timerPhases: random }
table: { regions: [ us-east-1, us-west-2, us-east-2 ], consistency: strong, partitions: 1, maxWcu: 200, stored: 100MB, tableClass: standard-ia }
workload: { rate: 20/s, requests: { read-then-put: 1, add-one: 1, query: 1 }, keys: 3, reads: strong }
duration: 24s
faults:
  - { at: 2s, kill: leader, for: 5s }
  - { at: 9s, wipe: followers, for: 3s }
  - { at: 15s, outage: us-east-2, for: 5s }
  - { at: 2s, update-table: { wcu: 50, rcu: 50 } }
settings: { capacityUpdateDelay: 1s, nodeCpuTimePerRequest: 2ms, nodeCores: 4 }
