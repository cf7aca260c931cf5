# The loss of a global table's Region. The application runs elsewhere, so it survives the outage.
# Assumed inputs: everything in this file, and the default replication delay.
# Predictions: the length of the write outage, the share of requests served, and the stale reads of
# writes that the failed Region had not yet replicated.
question: Does a global table keep an application available when its Region fails?
systems: [dynamodb]
client: { timeout: 1s }
topology:
  regions: { us-east-1: { clients: 0 }, us-west-2: { clients: 0 }, app: { nodes: 0, clients: 2 } }
  roundTrip: { app/us-east-1: 10ms, default: 70ms }
workload: { rate: 20/s, keys: 100 }
faults: [{ at: 5s, outage: us-east-1, for: 20s }]
duration: 40s
cases:
  - name: one endpoint
    expect: { metrics: { longestOutage: { min: 19s }, requestsServed: { max: 70% } } }
  - name: client failover
    topology: { clientFailover: { afterFailures: 3, failBackAfter: 30s } }
    expect: { maxOutage: 3s, metrics: { requestsServed: { min: 99% } } }
metrics: [longestOutage, requestsServed, staleReads]
answer: >-
  Only if its clients switch Regions. With one endpoint, writes stopped for
  {longestOutage of one endpoint}. With client failover, they stopped for
  {longestOutage of client failover}.
