systems: [ postgres:on ]
table: { partitionKey: id, stored: 100MB }
workload: { rate: 20/s, requests: { scan: 3, put-if-absent: 1, get: 2 }, keys: 200 }
duration: 6s
client: { attempts: 3 }
seeds: 1..100
question: Does <b>it</b> work?
faults:
  - { at: 2s, crash: leader, for: 3s }
settings: { ttl: 20, loop_wait: 2, retry_timeout: 5 }
