question: How far does a global secondary index fall behind its table?
source: developer guide, GSI (asynchronous updates, normally within a fraction of a second)

systems: [dynamodb]
table:
  indexes: [{ name: by-state, partitionKey: state }]
workload: { rate: 40/s, requests: put, keys: 100000, attributes: { state: 3 }, items: 0 }
duration: 8s
expect: { holds: [indexes-converge] }

cases:
  - name: healthy GSI
    expect: { metrics: { indexLagP50: { max: 20ms } } }
  - name: GSI leader crash
    faults: [{ at: 2s, crash: index-leader, for: 5s }]
    expect: { metrics: { indexLagMax: { min: 1s } } }

answer:
  outcome: >-
    median GSI lag was {indexLagP50 of healthy GSI} with assumed delays, and lag reached
    {indexLagMax of GSI leader crash} when the GSI's leader crashed
  cause:
    case: GSI leader crash
    text: The table acknowledges a write before the GSI has it, so updates queue until the GSI has a leader again.
headline: [GSI leader crash, healthy GSI]
picture: lag
metrics: [indexLagP50]
demonstration: true

catalog: { topic: core, seeds: 50, metrics: [indexLagP50, indexLagMax] }
