# yaml-language-server: $schema=../scenario.schema.json
question: How many requests are served if the leader's zone is isolated?
systems: [dynamodb-partition:strong]
topology: { leader: a }
workload: { rate: 20/s }
faults:
  - { at: 1s, isolate: a, for: 4s }
duration: 12s
