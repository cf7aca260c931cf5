# The primary is isolated, and another server takes over after the primary's lock expires.
question: Are writes lost if clients cancel a synchronous commit that is waiting for an unreachable standby?
source: "PostgreSQL source, syncrep.c; MySQL manual, semisynchronous replication: 10 s, here 1 s"

systems: [postgres]
# A sixth of Patroni's default timeouts keeps runs short.
settings: { leaderLockTtl: 5s, leaderLockRenewalInterval: 1s, lockService: shared, synchronousStandbys: 1 }
topology: { warmStart: false, placement: fixed }
# There are enough keys that few are written twice, because a second write would hide the loss of the first.
workload: { clients: 12, rate: 100/s, writes: 80%, reads: strong, keys: 1000, items: 0 }
faults: [{ at: 3s, partition: [a, [b, c]], for: 9s }]
duration: 14s
ending: { settle: 10s }
expect: { holds: [acknowledged-writes-survive, relational-servers-converge] }

cases:
  - name: PostgreSQL, clients keep waiting
    expect:
      metrics:
        acknowledgedRolledBack: { max: 0, because: The primary waits indefinitely and acknowledges no writes. }
  - name: PostgreSQL, clients cancel after 500 ms
    settings: { queryTimeout: 500ms }
    expect:
      metrics:
        acknowledgedRolledBack:
          min: 50
          because: The failover loses writes that their clients and readers saw as committed.
      events: { commit-wait-canceled: 50 }
      violated:
        acknowledged-writes-survive: canceling a commit that is waiting for a standby commits it locally
  - name: MySQL, 1 s semisynchronous timeout
    system: mysql
    settings: { semiSyncTimeout: 1s }
    expect:
      metrics:
        acknowledgedRolledBack:
          min: 50
          because: After the timeout, MySQL logs a warning and replicates asynchronously, so writes are lost.
      events: { semi-sync-disabled: 1 }
      violated:
        acknowledged-writes-survive: MySQL stops waiting for a standby after a timeout

answer:
  outcome:
    - { case: "PostgreSQL, clients cancel after 500 ms", text: "{loss} when clients cancel the wait" }
    - { case: "PostgreSQL, clients keep waiting", text: "{loss} when clients keep waiting" }
  result:
    - case: PostgreSQL, clients cancel after 500 ms
      text: A canceled commit still succeeded on the isolated primary, and the failover then rolled it back.
    - { case: "MySQL, 1 s semisynchronous timeout", text: MySQL stopped waiting by itself after 1 s. }
  cause:
    case: PostgreSQL, clients cancel after 500 ms
    text: PostgreSQL commits locally before it waits for the standby, so canceling ends only the wait.
headline: ["PostgreSQL, clients cancel after 500 ms", "PostgreSQL, clients keep waiting"]
picture: availability
metrics: [acknowledgedRolledBack, longestOutage, writesServed]
labels: { acknowledgedRolledBack: acknowledged writes lost }
demonstration: true

catalog:
  topic: failover
  seeds: 50
  metrics: [acknowledgedRolledBack, longestOutage, writesServed]
