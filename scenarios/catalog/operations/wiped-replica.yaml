# A follower rejoins under its old name with an empty disk, having lost its log records and its Paxos promises.
question: Can a replica that lost its disk rejoin its group safely?
source: Liskov and Cowling 2012, §4.3 (recovery); DynamoDB's paper (ATC '22), §5.1 (healing)

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 20, rate: 100/s, writes: 50%, reads: strong, keys: zipf:0.99:500, items: 0 }
faults: [{ at: 5s, wipe: storage-b, for: 2s }]
duration: 15s

cases:
  # The other two replicas form a quorum, so writes do not wait for the wiped one.
  - name: the replica first recovers from its peers
    expect:
      holds: [strong-reads-linearizable, acknowledged-writes-survive, replicas-converge]
      maxOutage: 300ms
      events: { replica-recovered: 1 }
  - name: "bug: the replica rejoins without recovery"
    settings: { bug: wiped-replica-votes }
    expect:
      events: { write-acknowledged: 500 }
      violated:
        promises-are-kept: the replica votes although it has forgotten its promises

answer:
  outcome:
    case: the replica first recovers from its peers
    text: "{promises-are-kept as the replica kept its election promises} after recovering from its peers"
  result:
    case: the replica first recovers from its peers
    text: The replica rejoined safely after it recovered its Paxos promises from its peers, and writes continued meanwhile.
  cause:
    case: the replica first recovers from its peers
    text: A replica that has forgotten a promise could help elect a second leader, so it must not vote until it has recovered.
headline: [the replica first recovers from its peers, "bug: the replica rejoins without recovery"]
picture: metrics
metrics: [promises-are-kept, lost]
demonstration: true

catalog:
  topic: operations
  seeds: 200
  claims: { F5: [longestOutage, lost] }
