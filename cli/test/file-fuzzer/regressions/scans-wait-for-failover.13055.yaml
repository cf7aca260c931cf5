systems: [ dynamodb ]
table: { stream: keys-only, wcu: 5, updateTable: 2s:150/50, pitr: on }
workload: { rate: 20/s, requests: { scan: 2 }, itemBytes: 20KB, keys: 20, items: 100, shards: 4 }
duration: 16s
seeds: 1..100
question: Does <b>it</b> work?
picture: lag
faults:
  - { at: 1s, crash: followers, for: 2s }
  - { at: 9s, crash: leader, for: 2s }
settings: { capacityUpdateDelay: 1s }
