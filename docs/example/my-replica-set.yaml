# yaml-language-server: $schema=../scenario.schema.json
question: What does a primary, a secondary and an arbiter do when the primary crashes?
systems:
  - mongodb:w:1+local
  - mongodb:majority
topology:
  zones:
    main: { priority: 2 }
    backup: { priority: 1 }
    tiebreaker: { arbiter: true, clients: 0 }
workload: { rate: 20/s }
faults:
  - { at: 10s, crash: primary, for: 60s }
duration: 2min
