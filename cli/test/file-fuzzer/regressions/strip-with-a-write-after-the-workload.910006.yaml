systems: [dynamodb]
topology: { timerPhases: random, placement: random }
table: { indexes: [{ name: by-state, partitionKey: state, sortKey: total, rcu: 10..200:50% }], regions: [us-east-1, us-west-2, us-east-2], consistency: strong, wcu: 10..200, pitr: on, start: new }
workload: { rate: 10/s, requests: { put-if-unchanged: 1, get: 1, query: 2, put: 3 }, keys: hot:0.9:30, attributes: { state: zipf:0.99:10 }, sets: state, reads: strong, length: 24s }
client: { timeout: 5s }
faults:
  - { at: 2s, slow-link: 5e-3s, jitter: 0ms, between: [us-east-1, [us-west-2, us-east-2]], for: 17s }
  - { at: 12s, kill: metadata-servers, for: 5s }
