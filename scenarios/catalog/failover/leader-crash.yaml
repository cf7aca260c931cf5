# The leader's machine crashes. Clients are in every zone, and their routers stay up.
question: How long does failover take when the leader crashes, and are any committed writes lost?
source: DynamoDB's paper (ATC '22), §3 (any replica may start an election), §6.2 (wait for the old lease)

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 20, rate: 100/s, writes: 50%, reads: strong, keys: zipf:0.99:100, items: 0 }
faults: [{ at: 5s, crash: storage-a, for: 5s }]
duration: 15s
expect:
  holds: [acknowledged-writes-survive, strong-reads-linearizable, replicas-converge]
  # The last lease expires at most 2 s after the crash. The election overlaps with that wait: detection takes 1 to 1.25
  # s, the pre-vote 0.1 s and the vote a few ms. Client timeouts add up to 1 s.
  writesResumeWithin: 4s
  events: { election-won: 2 }

answer:
  result: Writes resumed after {longestOutage}, with {loss}.
  cause: A write is acknowledged only after a second replica has it.
picture: animation
metrics: []
demonstration:
  comparedQuestion: How long do writes stop when a node crashes (the leader, if there is one), and are any lost?

catalog:
  topic: failover
  seeds: 200
  claims: { F1: [failovers, acknowledged, lost], F2: [longestOutage] }
