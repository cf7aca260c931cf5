# All Dynamo nodes are equivalent, so it does not matter which one fails. In DynamoDB, one replica is the leader.
question: How does a storage node failure affect clients in leaderless Dynamo and in DynamoDB?
source: DeCandia et al., SOSP 2007, §2.3 (symmetry); DynamoDB's paper (ATC '22), §3 (leaders)

topology: { warmStart: false, placement: fixed }
workload: { clients: 12, rate: 100/s, writes: 50%, reads: strong, keys: 50, items: 0 }
duration: 17s
expect:
  holds: [acknowledged-writes-survive]
  maxOutage: 500ms

cases:
  - name: Dynamo (leaderless)
    system: dynamo
    faults:
      - { at: 2s, crash: storage-a-1, for: 3s }
      - { at: 7s, crash: storage-b-1, for: 3s }
      - { at: 12s, crash: storage-c-1, for: 3s }
    expect: { events: { peer-failed: 3 }, maxOutage: 1s }
  - name: DynamoDB (one leader)
    system: dynamodb-partition
    settings: { firstLeader: a }
    faults:
      - { at: 2s, crash: storage-a, for: 3s }
      - { at: 7s, crash: storage-b, for: 3s }
      - { at: 12s, crash: storage-c, for: 3s }
    expect:
      events: { election-won: 2 }
      violated:
        maxOutage: one of the three nodes is the leader, and its lease must expire first

answer:
  outcome:
    - { case: DynamoDB (one leader), text: "{outage} in DynamoDB" }
    - {
        case: Dynamo (leaderless),
        text: "a longest outage of {longestOutage} and {siblingReads as read} with conflicting versions in Dynamo",
      }
  result:
    - { case: Dynamo (leaderless), text: "Dynamo needed no failover, whichever node failed." }
    - { case: DynamoDB (one leader), text: DynamoDB needed a failover when its leader failed. }
  cause: { case: Dynamo (leaderless), text: "Any Dynamo node can accept a write, but concurrent writes conflict." }
headline: [DynamoDB (one leader), Dynamo (leaderless)]
picture: availability
metrics: [longestOutage, failovers, requestsServed, siblingReads]
labels: { siblingReads: reads with conflicting versions }
demonstration:
  comparedQuestion: How does a storage node failure affect clients?

catalog:
  topic: failover
  seeds: 200
  claims: { D3: [longestOutage, failovers], F2: [longestOutage] }
