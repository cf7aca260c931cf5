systems: [ dynamodb ]
table: { wcu: 5, tableClass: standard, function: "window=1s,parallel=4" }
topology: { leader: b }
workload: { rate: 10/s, requests: { transact-put: 3, put: 2 }, itemBytes: 3KB, keys: latest:0.99:30 }
duration: 12s
client: { sdk: java }
question: Does <b>it</b> work?
faults:
  - { at: 1s, isolate: leader-zone, for: 2s }
  - { at: 7s, isolate: a, until: 8s }
  - { at: 6s, add-index: { name: added, partitionKey: owner } }
