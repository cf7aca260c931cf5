# Each key has one Cassandra replica. The machines that a case does not need would join after an hour, so they stay
# outside the ring.
question: How does the latency of a Cassandra secondary index query grow with cluster size?
source: Cassandra's manual, secondary indexes; claim K7; developer guide, GSI

systems: [{ system: cassandra, consistency: { writes: QUORUM } }]
table: { name: orders, indexes: [{ name: customer, partitionKey: customer }] }
# Latency is the same between all machines, so that the cases differ only in the number of nodes. One message in a
# hundred takes ten times the median, which models occasional machine pauses.
topology:
  zones: { a: 22, b: 21, c: 21 }
  roundTripInZone: 0.8ms
  p99Ratio: 10
  bandwidth: unlimited
  warmStart: false
  placement: fixed
workload:
  rate: 60/s
  requests: { put: 0.4, query: 0.6 }
  keys: 400
  valueBytes: 900
  items: 0
  attributes: { customer: { values: 100 } }
  index: customer
duration: 2s
ending: { settle: 1s }
expect: { holds: [all-served] }

cases:
  - name: Cassandra, 64 nodes
    settings: { replicationFactor: 1, zoneMapping: none, joiningNodes: 0, joinAfter: 60min }
    table: { prefixKeys: true }
    expect:
      metrics: { nodesPerQuery: { min: 64, max: 64, because: A query contacts every node. } }
      events: { index-queried: 1000 }
  - name: Cassandra, 16 nodes
    settings: { replicationFactor: 1, zoneMapping: none, joiningNodes: 48, joinAfter: 60min }
    table: { prefixKeys: true }
    expect:
      metrics: { nodesPerQuery: { min: 16, max: 16, because: A query contacts every node. } }
  - name: Cassandra, 4 nodes
    settings: { replicationFactor: 1, zoneMapping: none, joiningNodes: 60, joinAfter: 60min }
    table: { prefixKeys: true }
    expect:
      metrics:
        nodesPerQuery: { min: 4, max: 4, because: A query contacts every node. }
        queryLatencyP50:
          relativeTo: Cassandra, 64 nodes
          max: 0.9
          because: &fewerNodes A query is faster when it waits for fewer nodes.
  - name: Cassandra, 1 node
    settings: { replicationFactor: 1, zoneMapping: none, joiningNodes: 63, joinAfter: 60min }
    table: { prefixKeys: true }
    expect:
      metrics:
        nodesPerQuery: { min: 1, max: 1, because: A query contacts every node. }
        queryLatencyP50: { relativeTo: "Cassandra, 64 nodes", max: 0.8, because: *fewerNodes }
  - name: DynamoDB GSI
    system: dynamodb
    table: { partitions: 4, indexes: [{ name: customer, partitionKey: customer, partitions: 4 }] }
    client: { maxConnections: 0 }
    duration: 1s
    ending: { drain: 0s, read: popular }
    expect:
      metrics:
        queryLatencyP50:
          - { relativeTo: "Cassandra, 64 nodes", max: 0.9, because: *fewerNodes }
          - relativeTo: Cassandra, 64 nodes
            min: 1
            because: A query takes as long as the slowest of 64 nodes.
            violated: a single GSI partition holds all matching entries

answer:
  outcome:
    case: ["Cassandra, 1 node", "Cassandra, 4 nodes", "Cassandra, 64 nodes"]
    text: >-
      the median index query took {queryLatencyP50} on 1 Cassandra node, {queryLatencyP50 of Cassandra, 4 nodes} on 4
      nodes and {queryLatencyP50 of Cassandra, 64 nodes} on 64 nodes
  cause:
    - case: Cassandra, 64 nodes
      text: Each Cassandra node indexes only its own rows, so a query contacts every node and waits for the slowest.
    - { case: DynamoDB GSI, text: A GSI keeps all entries of a key in one partition. }
headline: ["Cassandra, 64 nodes", DynamoDB GSI]
picture: metrics
metrics: [nodesPerQuery, queryLatencyP50, queryLatencyP99]
demonstration: true

catalog:
  topic: indexes
  seeds: 50
  claims: { K7: [nodesPerQuery, queryLatencyP50, queryLatencyP99] }
