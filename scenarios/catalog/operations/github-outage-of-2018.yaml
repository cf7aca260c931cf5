# In the incident, one busy cluster had 954 writes that never reached the West Coast, or 22 per second for 43 s. The
# West Coast and a public cloud in the east form a majority. The 65 ms round trip between coasts is an assumption.
#
# GitHub kept the write histories of both coasts and reconciled them manually. Here the old primary discards its own
# writes instead, and their number measures how much needed reconciling.
question: What did the 43 s network partition and cross-country failover cost GitHub's databases in 2018?
source: GitHub, October 21 post-incident analysis (2018)

systems: [mysql]
# MySQL's default asynchronous replication. The leader lock expires 15 s after its last renewal, and a standby is then
# promoted.
settings:
  witnessZones: cloud
  synchronousStandbys: 0
  fencing: off
  leaderLockTtl: 15s
  leaderLockRenewalInterval: 5s
  lockService: shared
topology:
  zones: { east: { clients: 4 }, west: { clients: 0 }, cloud: { clients: 0 } }
  roundTrip: { east/cloud: 2ms, default: 65ms }
  roundTripInZone: 0.4ms
  p99Ratio: 1
  bandwidth: unlimited
  warmStart: false
  placement: fixed
# There are enough keys that few are written twice, because a second write would hide the loss of the first.
workload: { rate: 22/s, writes: 100%, keys: 2000, items: 0 }
faults: [{ at: 5s, partition: [east, [west, cloud]], for: 43s }]
duration: 80s
ending: { settle: 10s }
expect: { holds: [relational-servers-converge] }

cases:
  - name: failover to the West Coast
    expect:
      metrics:
        acknowledgedRolledBack:
          min: 715
          max: 1193
          because: The number of lost writes is within 25% of the 954 that GitHub reported.
        writeLatencyAfterFaultsP50:
          min: 65ms
          because: After the failover, each write from the East Coast takes a round trip to the West Coast.
      events: { promoted: 2 }
      violated:
        acknowledged-writes-survive: >-
          the West Coast never received the writes that the East Coast accepted during the partition
  - name: no failover
    settings: { nofailover: west }
    expect:
      holds: [acknowledged-writes-survive]
      metrics:
        acknowledgedRolledBack: { max: 0, because: "The histories never diverge, so no write is lost." }
        promotions: { max: 1, because: The primary does not change. }
        longestOutage: { max: 1000ms, because: East Coast clients see no outage. }
  - name: failover with the old primary fenced
    settings: { fencing: on }
    expect:
      metrics:
        acknowledgedRolledBack:
          relativeTo: failover to the West Coast
          max: 0.5
          because: 15 s of writes are lost instead of 43 s.
        longestOutage:
          min: 25000ms
          because: In exchange, the East Coast has no database for the rest of the network partition.
      violated:
        acknowledged-writes-survive: the isolated primary keeps accepting writes until its lock expires

answer:
  outcome:
    case: failover to the West Coast
    text: >-
      {loss} in the simulated failover, and median write latency went from {writeLatencyBeforeFaultsP50} to
      {writeLatencyAfterFaultsP50}
  result:
    case: failover to the West Coast
    text: >-
      The failover lost the writes that the East Coast accepted during the network partition (GitHub reported 954 on
      one cluster).
  cause:
    case: failover to the West Coast
    text: >-
      The West Coast replica was promoted without the East Coast's writes, and applications then had to write across
      the country.
headline: [failover to the West Coast, no failover]
picture: availability
metrics: [acknowledgedRolledBack, writeLatencyBeforeFaultsP50, writeLatencyAfterFaultsP50, longestOutage]
labels:
  writeLatencyBeforeFaultsP50: median write latency before
  writeLatencyAfterFaultsP50: median write latency after
  acknowledgedRolledBack: acknowledged writes lost
demonstration: true

catalog:
  topic: operations
  seeds: 50
  metrics: [acknowledgedRolledBack, failovers, writeLatencyBeforeFaultsP50, writeLatencyAfterFaultsP50, longestOutage]
