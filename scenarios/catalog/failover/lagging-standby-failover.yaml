question: What does it cost to promote a standby that lags by 2 s, instead of waiting for the crashed primary?
source: Patroni, replication modes and dynamic configuration, maximum_lag_on_failover

systems: [postgres]
# Replication is asynchronous, as in Patroni by default, with a sixth of Patroni's timeouts. Zone c has a witness, which
# votes but holds no data.
settings:
  leaderLockTtl: 5s
  leaderLockRenewalInterval: 1s
  synchronousStandbys: 0
  witnessZones: c
  lockService: shared
topology: { warmStart: false, placement: fixed }
# There are enough keys that few are written twice, because a second write would hide the loss of the first.
workload: { clients: 12, rate: 100/s, writes: 80%, keys: 1000, reads: strong, items: 0 }
faults:
  - { at: 1s, crash: storage-b-1, for: 2050ms }
  - { at: 3s, crash: storage-a-1, for: 11s }
duration: 18s
ending: { settle: 10s }

# maximumLagOnFailover is the most log, in bytes, that a promoted standby may lack.
cases:
  - name: promoting the standby
    settings: { maximumLagOnFailover: 1048576 }
    expect:
      holds: [relational-servers-converge]
      metrics: { acknowledgedRolledBack: { min: 100, because: Two seconds of writes at 80 per second are lost. } }
      violated:
        acknowledged-writes-survive: 1 MiB of log holds many commits
  - name: waiting for the primary
    settings: { maximumLagOnFailover: 1000 }
    expect:
      holds: [acknowledged-writes-survive]
      metrics:
        acknowledgedRolledBack: { max: 0, because: "No commit is lost, because clients wait for the old primary." }
        longestOutage:
          relativeTo: promoting the standby
          min: 1.5
          because: The primary returns after 11 s, while promoting the standby would take 5 s.
      events: { promotion-rejected-for-lag: 1 }

answer:
  outcome:
    - { case: promoting the standby, text: "promoting the standby: {loss}, {outage}" }
    - { case: waiting for the primary, text: "waiting: {loss}, {outage}" }
  cause:
    - case: promoting the standby
      text: The commits that the standby has not received exist only on the old primary.
    - case: waiting for the primary
      text: Without a promotion, no server accepts writes until that primary returns.
headline: [promoting the standby, waiting for the primary]
picture: availability
metrics: [acknowledgedRolledBack, longestOutage, requestsServed]
labels: { acknowledgedRolledBack: acknowledged writes lost }
demonstration: true

catalog:
  topic: failover
  seeds: 50
  metrics: [acknowledgedRolledBack, longestOutage]
