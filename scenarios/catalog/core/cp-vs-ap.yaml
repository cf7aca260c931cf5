question: In a network partition, does a database give up availability or consistency?
source: Gilbert and Lynch 2002 (CAP); DynamoDB's paper (ATC '22), §3; Dynamo's paper (SOSP 2007), §4.5

systems: [dynamodb]
workload: { rate: 10/s, writes: 50%, keys: 10 }
# Zone a keeps its clients and one of the three replicas. The partition outlasts every failure detector.
faults: [{ at: 2s, partition: [a, [b, c]], for: 60s }]
duration: 64s

cases:
  - name: DynamoDB
    workload: { reads: strong }
    # The database guarantees linearizability for strong reads only.
    expect:
      metrics: { minorityWritesServed: { max: 0% }, majorityWritesServed: { min: 95% } }
  - name: Dynamo R1W1
    system: dynamo:R1W1
    expect: &available
      metrics: { writeAvailabilityMinoritySteadyState: { min: 95% }, staleReads: { min: 10% } }
  - name: Cassandra ONE
    label: Cassandra {level}
    note: The driver tries unreachable nodes until heartbeats fail, after 35 s.
    system: cassandra:ONE
    expect: *available

controls:
  level:
    label: Cassandra's consistency level
    set: cases.2.system
    values: { ONE: "cassandra:ONE", QUORUM: "cassandra:QUORUM", ALL: "cassandra:ALL" }
  dynamodbReads: { label: DynamoDB's reads, set: cases.0.workload.reads, values: [strong, eventual] }
  partition: { label: Length of the partition, set: faults.0.for, values: [5s, 20s, 60s] }

answer:
  outcome: >-
    DynamoDB with {dynamodbReads} reads {cap of DynamoDB}, Dynamo {cap of Dynamo R1W1},
    and Cassandra at {level} {cap of Cassandra ONE}
  result: >-
    Partitioned for {partition}, DynamoDB with {dynamodbReads} reads {cap of DynamoDB}, Dynamo {cap of Dynamo R1W1},
    and Cassandra at {level} {cap of Cassandra ONE}.
  cause:
    case: DynamoDB
    text: An isolated replica must reject requests or risk stale results.
headline: [DynamoDB, Dynamo R1W1]
picture: partition
metrics: [majorityWritesNotServed, minorityWritesNotServed, staleReads]
demonstration:
  { comparedQuestion: "In a network partition, which databases stay available, and which stay consistent?" }

catalog: { topic: core, seeds: 50, metrics: [minorityWritesServed, staleReads] }
