# GitHub, 21 October 2018: https://github.blog/2018-10-30-oct21-post-incident-analysis/
# Published inputs: the three voting sites, asynchronous replication and the 43 s partition.
# Assumed inputs: the servers, the round trips and the timeouts. The write rate is fitted: it is the
# published loss of 954 writes divided by 43 s, so the size of the loss is not a prediction.
# Predictions: the West Coast takes over, all writes of the 43 s are lost, and later writes are slow.
question: What did a 43 s network partition cost GitHub, and would nofailover have prevented it?
systems: [mysql]
topology:
  dataCenters: { east: 1, west: { nodes: 2, clients: 0 }, cloud: { nodes: 0, clients: 0, voter: true } }
  roundTrip: { east/cloud: 5ms, default: 65ms }
settings: { synchronous_mode: off, fencing: off, leaderLockTtl: 15s, leaderLockRenewalInterval: 3s, retryTimeout: 3s }
workload: { rate: 22/s, writes: 100%, keys: 1G }
faults: [{ at: 10s, isolate: east, for: 43s }]
duration: 80s
cases:
  - name: failover
    expect:
      violated: acknowledged-writes-survive
      metrics: { lost: { min: 715, max: 1193 }, writeLatencyAfterFaultsP50: { min: 65ms } }
  - name: nofailover
    topology:
      dataCenters:
        east: 1
        west: { nodes: 2, clients: 0, nofailover: true }
        cloud: { nodes: 0, clients: 0, voter: true }
    expect: { holds: acknowledged-writes-survive, maxOutage: 1s, metrics: { failovers: { max: 0 } } }
metrics: [lost, failovers, writeLatencyAfterFaultsP50]
answer: >-
  The failover lost {lost of failover} writes, and raised the median write latency to
  {writeLatencyAfterFaultsP50 of failover}. With nofailover: {loss of nofailover}.
