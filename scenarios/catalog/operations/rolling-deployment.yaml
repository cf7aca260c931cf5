# Each storage node in turn is drained and, half a second later, goes down for 3 s.
question: How much downtime does a leadership handover save during a rolling deployment?
source: DynamoDB's paper (ATC '22), §6.4 (leader replicas relinquish leadership before an update)

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 20, rate: 100/s, writes: 50%, reads: strong, keys: zipf:0.99:100, items: 0 }
faults:
  - { at: 3.5s, drain-node: storage-a }
  - { at: 9.5s, drain-node: storage-b }
  - { at: 15.5s, drain-node: storage-c }
  - { at: 4s, restart: storage-a, for: 3s }
  - { at: 10s, restart: storage-b, for: 3s }
  - { at: 16s, restart: storage-c, for: 3s }
duration: 22s
# 300 ms is far above the expected outage. A handover takes two round trips and two flushes (about 3 ms), a router
# retries after 20 ms, and 50 writes per second leave gaps of 20 ms.
expect:
  holds: [strong-reads-linearizable, acknowledged-writes-survive, replicas-converge]
  maxOutage: 300ms

cases:
  - name: leaders hand over
    expect: { events: { leadership-transferred: 1 } }
  - name: leaders are killed
    settings: { leadershipTransfer: off }
    expect:
      violated:
        maxOutage: the new leader waits for the old lease to expire

answer:
  outcome:
    - { case: leaders hand over, text: "{outage} when leaders hand over" }
    - { case: leaders are killed, text: "{outage} when leaders are killed" }
  cause:
    case: leaders hand over
    text: A leader that hands over gives up its lease, so its successor can serve immediately.
headline: [leaders hand over, leaders are killed]
picture: availability
metrics: [longestOutage, writeLatencyMax, requestsServed]
labels: { writeLatencyMax: slowest write }
demonstration: true

catalog:
  topic: operations
  seeds: 200
  claims: { O1: [longestOutage, failovers], F2: [longestOutage] }
