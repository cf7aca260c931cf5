systems: [ dynamodb ]
table: { ttl: until, regions: [ us-east-1, us-west-2 ], wcu: 400, allRegions: false, stored: 25GB }
workload: { rate: 40/s, keys: 10, attributes: { until: 2s }, reads: strong }
duration: 10s
faults:
  - { at: 2s, outage: us-east-1, until: 8s }
settings: { leadershipTransfer: false, maxTtlDeletionDelay: 2s, ttlScanInterval: 1s }
topology: { timerPhases: random, placement: random }
