question: Is DynamoDB, although CP, more available than an AP database?
source: DynamoDB's paper (ATC '22), §3 and §6; the default timeout and retry policy of Cassandra's Java driver 4

systems: [dynamodb]
# Each database has three replicas and its client's defaults. DynamoDB's leader is storage-a-1.
topology: { placement: fixed }
workload: { rate: 30/s, writes: 50%, keys: 200, items: 0 }
# A crash is silent, like a power loss. After `kill`, connections are reset and Cassandra fails no request.
faults: [{ at: 2s, crash: storage-b-1, for: 20s }]
duration: 23s

cases:
  - name: DynamoDB, follower crash
    workload: { reads: strong }
    expect: { metrics: { availability: { min: 100% } } }
  - name: DynamoDB, leader crash
    workload: { reads: strong }
    faults: [{ at: 2s, crash: storage-a-1, for: 20s }]
    expect: { metrics: { longestOutage: { min: 1s }, availability: { max: 98% } } }
  - name: Cassandra ONE, crash
    system: cassandra:ONE
    expect: { metrics: { requestsServed: { max: 99.9% }, availability: { min: 98% } } }
  - name: Dynamo R1W1, crash
    system: dynamo:R1W1
    expect: { metrics: { requestsServed: { min: 100% }, availability: { min: 98%, max: 99.9% } } }
  - name: DynamoDB, partition
    workload: { reads: strong }
    faults: &partition [{ at: 2s, partition: [b, [a, c]], for: 20s }]
    expect: { metrics: { requestsServed: { max: 80% } } }
  - name: Cassandra ONE, partition
    system: cassandra:ONE
    faults: *partition
    expect: { metrics: { requestsServed: { min: 85% } } }
  - name: Dynamo R1W1, partition
    system: dynamo:R1W1
    faults: *partition
    expect: { metrics: { requestsServed: { min: 99% } } }

answer:
  outcome: >-
    DynamoDB served {availability of DynamoDB, follower crash} of its requests within 1 s after a follower crashed,
    but {availability of DynamoDB, partition} in a network partition, where Dynamo served {availability of Dynamo R1W1, partition}
  result:
    case: ["DynamoDB, follower crash", "DynamoDB, leader crash", "DynamoDB, partition", "Cassandra ONE, crash"]
    text: Yes if a follower crashes, but not if the leader crashes or a zone is cut off.
  cause:
    - case: DynamoDB, follower crash
      text: DynamoDB sends writes and strong reads to the leader, so it depends on that one replica.
    - case: Cassandra ONE, crash
      text: The AP databases send requests to any node, including a dead one, and Cassandra's driver does not retry a timeout.
headline: ["DynamoDB, follower crash", "Cassandra ONE, crash"]
picture: availability
metrics: [requestsFailed, availability]
demonstration: true

catalog: { topic: zones, seeds: 8, metrics: [availability, requestsServed] }
