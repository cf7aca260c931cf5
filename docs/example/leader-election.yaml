# yaml-language-server: $schema=../scenario.schema.json
question: Does a partition survive the loss of its leader, and then of the next one?
systems: [dynamodb:strong]
workload: { rate: 20/s }
faults:
  - { at: 10s, crash: leader }
  - { at: 40s, crash: leader }
duration: 1min
