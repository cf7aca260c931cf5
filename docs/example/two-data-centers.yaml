# docs/example/two-data-centers.yaml
question: Can the smaller data center keep serving while the larger one is down?
systems:
  - system: cassandra:LOCAL_QUORUM
    expect:
      violated: [no-stale-reads]
      metrics: { requestsServed: { min: 99% } }
  - system: cassandra:QUORUM
    expect:
      metrics: { longestOutage: { min: 115s } }
topology:
  dataCenters:
    east: { nodes: 3, replicationFactor: 3 }
    west: { nodes: 2, replicationFactor: 2 }
  roundTrip: 60ms
settings: { clockError: 1ms }
workload: { rate: 20/s }
faults:
  - { at: 30s, outage: east, for: 2min }
duration: 150s
