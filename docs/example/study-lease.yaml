# yaml-language-server: $schema=../scenario.schema.json
question: How does the lease length affect the outage after a leader crash?
systems: [dynamodb-partition]
workload: { rate: 20/s, writes: 100% }
faults:
  - { at: 2s, crash: leader }
duration: 9s
