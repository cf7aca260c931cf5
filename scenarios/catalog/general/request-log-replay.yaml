# A table for replaying user workloads. `--workload FILE` replays a request log, using its keys as partition keys.
# Without a log, the scenario runs a similar synthetic workload.
question: What are the success rate, latency and cost when a request log is replayed against a table?
source: Yang et al., OSDI 2020 (request logs); DynamoDB's paper (ATC '22), §3, §4.2

systems: [dynamodb]
table: { name: recorded }
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  clients: 12
  rate: 200/s
  requests: { get: 0.8, put: 0.15, add-one: 0.03, delete: 0.02 }
  strongReads: 50%
  keys: zipf:0.99:2000
  valueBytes: 2000
  items: 0
duration: 10s
ending: { drain: 0s, read: popular }
expect:
  holds: [acknowledged-writes-survive, replicas-converge]
  events: { write-acknowledged: 20 }

answer:
  outcome: >-
    {requestsServed} of requests were served, the median write took {writeLatencyP50}, and one million requests cost
    {onDemandCostPerMillion} on demand
  cause:
    - The cost follows from the size of each item and from whether a read is strong or eventual.
    - This run used a synthetic workload. To replay your own request log, add --workload FILE.
picture: throttling
demonstration: true

catalog: { topic: any, seeds: 20 }
