# The failing zone holds a third of the replicas, including the initial leader. Clients are in the other two zones, so
# any errors they see come from the database and not from their own outage.
question: When the leader's Availability Zone fails, how long are writes unavailable, and are any lost?
source: DynamoDB's paper (ATC '22), §6.1 (write quorum across zones), §6.2 (wait for the old lease)

systems: [dynamodb-partition]
topology:
  leader: a
  zones: { a: { clients: 0 }, b: { clients: 10 }, c: { clients: 10 } }
  warmStart: false
  placement: fixed
# A few hot keys make any stale read easy to detect.
workload: { rate: 300/s, writes: 50%, reads: strong, keys: zipf:0.99:100, items: 0 }
faults: [{ at: 10s, outage: a, for: 10s }]
duration: 30s
expect:
  holds: [acknowledged-writes-survive, strong-reads-linearizable, replicas-converge]
  # The old lease lasts 2 s from its last renewal, and failure detection (1.25 s) and one election finish within that
  # time. Clients that timed out retry within another 1 s.
  writesResumeWithin: 4s
  events: { election-won: 2 }

answer:
  result: A replica in another zone took over, with {loss}.
  cause: A write is acknowledged only after two zones have it.
picture: animation
metrics: []
demonstration:
  comparedQuestion: How long do writes stop when a zone fails (the leader's, if there is one), and are any lost?

catalog:
  topic: zones
  seeds: 200
  claims: { W2: [acknowledged, lost, longestOutage], F1: [failovers, lost], F2: [longestOutage] }
