topology: { timerPhases: random, placement: random }
systems: [ { system: dynamodb, label: mine } ]
table: { indexes: [ { name: by-state, partitionKey: state, warmWcu: 6000 } ] }
workload: { rate: 30/s, requests: { put-if-unchanged: 1 }, itemBytes: 3KB, keys: zipf:0.99:50, attributes: { state: 3 }, oldItem: true, reads: strong }
duration: 10s
seed: 7
source: a <i>paper</i>
faults:
  - { at: 2s, kill: leader, for: 1s }
  - { at: 6s, isolate: follower }
