# If routers look up a route only on a cache miss, a hit rate of 99.75% means one lookup per 400 requests. With cold
# caches, each router's first request is a miss, so the load rises up to 400 times, until every router has handled a
# request.
#
# The cold cases send about 60 requests, or 20 per zone. Each zone's load balancer spreads them over 30 routers by round
# robin, so nearly every request is the first on its router. The warm cases send about 3,000 requests, so 7.5 misses are
# expected. About one seed in 2,000 has none, and no seed has more than 24, which is 0.008 per request.
question: Does the metadata service get a load spike when all routers lose their caches?
source: DynamoDB's paper (ATC '22), §6.6 (hit rate of 99.75 %, MemDS); AWS, re:Invent 2025, DAT436

systems: [dynamodb]
# With global admission control, 90 routers that start together would divide a new table's first tokens unevenly.
settings: { admission: static }
table: { name: orders, partitions: 3 }
topology: { zones: { a: 1, b: 1, c: 1 }, routers: 30, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { clients: 9, rate: [1000/s:60ms, 0/s], writes: 20%, reads: strong, keys: 100, valueBytes: 900, items: 0 }
duration: 3s
ending: { drain: 0s, read: popular }

cases:
  - name: warm caches, lookup on every request
    workload: { rate: 1000/s }
    expect:
      holds: [all-served]
      metrics:
        metadataLookupsPerRequest:
          min: 0.98
          max: 1.02
          because: Every request causes one metadata lookup, whether or not its route was cached.
          source: ATC '22, §6.6
  - name: cold caches, lookup on every request
    topology: { coldRouters: true }
    expect:
      holds: [all-served]
      metrics:
        metadataLookupsPerRequest:
          - min: 0.98
            max: 1.02
            because: Every request causes one metadata lookup, whether or not its route was cached.
            source: ATC '22, §6.6
          - relativeTo: warm caches, lookup on every request
            min: 0.98
            max: 1.02
            because: The metadata service receives the same load with cold caches as with warm caches.
            source: ATC '22, §6.6
        strongReadLatencyP50: &strongReadLatencyP50
          max: 10ms
          because: Median read latency is at most 10 ms, including the metadata lookup.
          source: ATC '22, §6.6
  - name: warm caches, lookup on a miss
    settings: { routeCacheRefresh: on-miss }
    workload: { rate: 1000/s }
    expect:
      holds: [all-served]
      metrics:
        metadataLookupsPerRequest:
          max: 0.008
          because: Warm caches without background refresh cause a lookup for about one request in 400.
          source: ATC '22, §6.6
  - name: cold caches, lookup on a miss
    settings: { routeCacheRefresh: on-miss }
    topology: { coldRouters: true }
    expect:
      holds: [all-served]
      metrics:
        strongReadLatencyP50: *strongReadLatencyP50
        metadataLookupsPerRequest:
          - min: 0.9
            max: 1.1
            because: With cold caches, nearly every request queries the metadata service.
            source: ATC '22, §6.6
          - relativeTo: warm caches, lookup on a miss
            max: 10
            because: Cold caches cause at most ten times as many lookups as warm caches.
            source: ATC '22, §6.6
            violated: all routers look up the table at the same moment, on their first request
  # The service handles 3 servers * 4 cores / 60 ms = 200 lookups per second, which is 80 times the warm load of 1,000 /
  # 400 = 2.5 per second. Cold routers send 900 lookups per second, and retry after 5 ms without a response.
  - name: cold caches, lookup on a miss, small service
    settings: { routeCacheRefresh: on-miss, metadataCpuTime: 60ms }
    topology: { coldRouters: true }
    expect:
      metrics:
        strongReadLatencyP50: *strongReadLatencyP50
      violated:
        strongReadLatencyP50: lookups queue for longer than the router timeout and are retried

answer:
  outcome:
    case: ["warm caches, lookup on every request", "cold caches, lookup on every request"]
    text: >-
      lookups per request were {metadataLookupsPerRequest} with warm caches and {metadataLookupsPerRequest of cold
      caches, lookup on every request} with cold caches
  result:
    - case: ["warm caches, lookup on every request", "cold caches, lookup on every request"]
      text: Losing the caches did not change the load on the metadata service.
    - case: ["warm caches, lookup on a miss", "cold caches, lookup on a miss"]
      text: Routers that look up a route only on a miss caused a spike.
  cause:
    case: ["warm caches, lookup on every request", "cold caches, lookup on every request"]
    text: DynamoDB's routers query the service on every request, even on a cache hit, so its load is constant.
headline: ["cold caches, lookup on every request", "cold caches, lookup on a miss"]
picture: metrics
metrics: [metadataLookupsPerRequest, strongReadLatencyP50]
demonstration: true

catalog:
  topic: operations
  seeds: 20
  claims: { O2: [metadataLookupsPerSecond, metadataLookupsPerRequest, strongReadLatencyP50] }
