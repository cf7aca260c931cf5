question: In a network partition, does a database give up availability or consistency?
source: Gilbert and Lynch 2002 (CAP); DynamoDB's paper (ATC '22), §3; Dynamo's paper (SOSP 2007), §4.5

systems: [dynamodb]
workload: { rate: 10/s, writes: 50%, keys: 10 }
# Zone a keeps its clients and one of the three replicas. The partition outlasts every failure detector.
faults: [{ at: 2s, partition: [a, [b, c]], for: 60s }]
duration: 64s

cases:
  - name: DynamoDB
    expect:
      holds: [linearizable]
      metrics: { minorityWritesServed: { max: 0% }, majorityWritesServed: { min: 95% } }
  - name: Dynamo R1W1
    system: dynamo:R1W1
    expect: &available
      metrics: { writeAvailabilityMinoritySteadyState: { min: 95% }, staleReads: { min: 10% } }
  - name: Cassandra ONE
    system: cassandra:ONE
    expect: *available

answer:
  outcome: DynamoDB {cap of DynamoDB}, Dynamo {cap of Dynamo R1W1}, and Cassandra {cap of Cassandra ONE}
  result:
    - case: DynamoDB
      text: DynamoDB rejected the minority side's writes (CP).
    - case: [Dynamo R1W1, Cassandra ONE]
      text: Dynamo and Cassandra accepted them and returned stale reads (AP).
  cause:
    - case: DynamoDB
      text: A replica that cannot reach the others must either reject requests or risk stale results.
    - case: Cassandra ONE
      text: Cassandra's driver sent requests to unreachable nodes until it detected the partition.
headline: [DynamoDB, Dynamo R1W1]
picture: partition
metrics: [majorityWritesNotServed, minorityWritesNotServed, staleReads]
demonstration:
  { comparedQuestion: "In a network partition, which databases stay available, and which stay consistent?" }

catalog: { topic: core, seeds: 50, metrics: [minorityWritesServed, staleReads] }
