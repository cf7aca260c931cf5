# yaml-language-server: $schema=../scenario.schema.json
question: How does each database handle a leader crash and then a network partition?
systems: [dynamodb:strong, dynamo, cassandra:QUORUM, mongodb:majority, postgres:on]
workload: { rate: 20/s }
faults:
  - { at: 10s, crash: leader, for: 45s }
  - { at: 70s, isolate: leader-zone, for: 45s }
duration: 130s
