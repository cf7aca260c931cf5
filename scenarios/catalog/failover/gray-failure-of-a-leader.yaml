# Two gray failures. First, the leader's messages reach only one of its followers. Then the leader and one follower
# cannot reach each other in either direction, while the third replica can reach both.
question: Does a pre-vote prevent needless elections when a gray failure hides the leader from one follower?
source: DynamoDB's paper (ATC '22), §6.2 (gray network failures)

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 20, rate: 100/s, writes: 50%, reads: strong, keys: zipf:0.99:100, items: 0 }
faults:
  - { at: 4s, one-way-cut: storage-a, receivers: storage-b, for: 7s }
  - { at: 14s, bridge: storage-c, sides: [storage-a, storage-b], for: 7s }
duration: 25s
expect:
  holds: [strong-reads-linearizable, acknowledged-writes-survive, replicas-converge]
  events:
    election-started: { max: 1, because: "No election starts after the first one, because the leader stays healthy." }

cases:
  # The leader and the third replica form a quorum, so writes do not wait for the unreachable follower. Pre-vote
  # prevents at least eight elections: each gray failure lasts 7 s, and the follower suspects the leader about every 1.1
  # s.
  - name: with pre-vote
    expect: { maxOutage: 300ms, events: { pre-vote-rejected: 8 } }
  - name: without pre-vote
    settings: { preVote: off }
    expect:
      violated:
        election-started: a follower that cannot reach the leader starts an election although the other follower can

answer:
  outcome:
    - { case: with pre-vote, text: "{electionsStarted as election} with pre-vote" }
    - { case: without pre-vote, text: "{electionsStarted as election} without pre-vote, including the initial one" }
  cause:
    - case: with pre-vote
      text: Before it starts an election, the follower checks with the other follower, which can still reach the leader.
    - { case: without pre-vote, text: "Without pre-vote, it starts elections against a healthy leader." }
headline: [with pre-vote, without pre-vote]
picture: availability
metrics: [electionsStarted, electionsAbandoned, longestOutage, requestsServed]
labels: { electionsStarted: "elections, including the first", electionsAbandoned: elections prevented }
demonstration: true

catalog:
  topic: failover
  seeds: 200
  claims: { F3: [electionsStarted, electionsAbandoned, longestOutage] }
