# docs/example/arbiter.yaml
question: Can a replica set with an arbiter accept writes while a secondary is down?
systems: [mongodb:majority]
workload: { rate: 20/s, writes: 100% }
faults: [{ at: 3s, kill: storage-b-1, for: 20s }]
duration: 28s
expect: { maxOutage: 1s }
cases:
  - name: no arbiter
  - name: arbiter
    settings: { arbiters: c }
    expect: { violated: maxOutage, because: an arbiter cannot acknowledge a write }
  - name: arbiter and w:1
    system: mongodb:w:1
    settings: { arbiters: c }
    expect: { metrics: { longestOutage: { relativeTo: arbiter, max: 0.1 } } }
metrics: [longestOutage, requestsServed]
answer: Only with w:1. Majority writes stopped for {longestOutage of arbiter}.
