systems: [ { system: dynamodb } ]
topology: { timerPhases: random, placement: random }
workload: { rate: 3/s, writes: 70%, keys: 200, strongReads: 50% }
duration: 15s
faults:
  - { at: 2s, bridge: b, sides: [ c, a ], for: 2s }
  - { at: 9s, partition: [ a, [ b, c ] ], for: 5s }
