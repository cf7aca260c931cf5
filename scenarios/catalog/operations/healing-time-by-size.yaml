# A storage node fails permanently. The workload has at most about 1,000 requests, because the scenario measures the
# copy.
question: After a storage node fails permanently, how does partition size affect recovery time?
source: "ATC '22, §5.1: a log replica in a few seconds, a copy in several minutes"

systems: [dynamodb]
# Oversized partitions are not split, because their size is what the scenario varies.
settings: { splitting: off }
table: { name: orders, partitions: 1, stored: 1e10B }
topology: { zones: { a: 3, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { clients: 3, rate: 2/s, writes: 50%, reads: strong, keys: 500, valueBytes: 900, items: 0 }
faults: [{ at: 5s, crash: storage-a-1 }]
duration: 440s
ending: { drain: 0s, settle: 10s, read: popular }
expect: { holds: [acknowledged-writes-survive, replication-groups-cover-all-keys] }

cases:
  - name: 10 GB
    # The bounds of all cases allow 10 s of overhead, because detecting the failure, requesting a replica, joining and
    # rechecking each take a second or two.
    expect:
      metrics:
        faultToleranceRestoredAfter: &faultToleranceRestoredAfter
          min: 2.4s
          max: 15s
          because: >-
            Regardless of partition size, copying 300 MB of log at 125 MB/s takes 2.4 s, so the group can tolerate
            another failure within 15 s of the crash.
        fullyReplicatedAfter: &fullyReplicatedAfter
          min: 400s
          max: 432.4s
          because: >-
            Copying 10 GB at 25 MB/s takes 400 s. Full replication is restored within that time plus 5%, the time to add
            a log replica, and a few seconds.
  - name: 10 GB, no log replicas
    settings: { logReplicas: off }
    expect:
      metrics:
        faultToleranceRestoredAfter: *faultToleranceRestoredAfter
        fullyReplicatedAfter: *fullyReplicatedAfter
      violated:
        faultToleranceRestoredAfter: without log replicas, the group cannot tolerate another failure until all data is copied
  - name: 100 MB
    table: { stored: 1e8B }
    workload: { rate: 25/s }
    duration: 40s
    expect:
      metrics:
        faultToleranceRestoredAfter: *faultToleranceRestoredAfter
        fullyReplicatedAfter:
          min: 4s
          max: 16.6s
          because: >-
            Copying 0.1 GB at 25 MB/s takes 4 s. Full replication is restored within that time plus 5%, the time to add
            a log replica, and a few seconds.
  # The run simulates half a day, so background messages are less frequent: a failed node is detected after 8 s instead
  # of 1 s. Snapshot chunks are larger, and each occupies a link for 0.16 s.
  - name: 1 TB, slower detection
    settings:
      leaderLease: 12s
      leaseRenewalInterval: 3s
      leaderHeartbeatInterval: 5s
      failureDetectionTimeout: 8s
      healthReportInterval: 10s
      nodeFailureTimeout: 50s
      replacementRetryInterval: 5s
      snapshotChunkBytes: 200000000
      logArchiveInterval: 10min
    table: { stored: 1e12B }
    workload: { rate: 0.024509803921568627/s }
    duration: 680min
    expect:
      metrics:
        faultToleranceRestoredAfter: &faultToleranceRestoredAfter2
          min: 2.4s
          max: 40s
          because: >-
            Regardless of partition size, copying 300 MB of log at 125 MB/s takes 2.4 s, so the group can tolerate
            another failure within 40 s of the crash.
        fullyReplicatedAfter: &fullyReplicatedAfter2
          min: 40000s
          max: 42012.4s
          because: >-
            Copying 1000 GB at 25 MB/s takes 40000 s. Full replication is restored within that time plus 5%, the time to
            add a log replica, and a few seconds.
  - name: 1 TB, slower detection, no log replicas
    settings:
      leaderLease: 12s
      leaseRenewalInterval: 3s
      leaderHeartbeatInterval: 5s
      failureDetectionTimeout: 8s
      healthReportInterval: 10s
      nodeFailureTimeout: 50s
      replacementRetryInterval: 5s
      logReplicas: off
      snapshotChunkBytes: 200000000
      logArchiveInterval: 10min
    table: { stored: 1e12B }
    workload: { rate: 0.024509803921568627/s }
    duration: 680min
    expect:
      metrics:
        faultToleranceRestoredAfter: *faultToleranceRestoredAfter2
        fullyReplicatedAfter: *fullyReplicatedAfter2
      violated:
        faultToleranceRestoredAfter: without log replicas, the group cannot tolerate another failure until all data is copied
  # 300 partitions are spread over the three nodes of zone a, so the failed node holds 100 of them. Snapshot chunks are
  # larger, which does not change the rate of a copy.
  - name: 1 TB as 100 partitions
    settings: { snapshotChunkBytes: 64000000 }
    table: { partitions: 300, stored: 3e12B }
    expect:
      metrics:
        faultToleranceRestoredAfter: *faultToleranceRestoredAfter2
        fullyReplicatedAfter:
          - min: 400s
            max: 432.4s
            because: >-
              Copying 10 GB at 25 MB/s takes 400 s. Full replication is restored within that time plus 5%, the time to
              add a log replica, and a few seconds.
          - relativeTo: 1 TB, slower detection
            max: 0.02
            because: A terabyte stored as 100 partitions of 10 GB is fully replicated again at least 50 times sooner.
      events: { replica-replaced: 100 }

answer:
  outcome:
    - { case: 10 GB, text: "a 10 GB partition was fully replicated again after {fullyReplicatedAfter}" }
    - { case: "1 TB, slower detection", text: "a 1 TB partition took {fullyReplicatedAfter}" }
  cause:
    case: 10 GB
    text: A log replica, which stores only recent log records, joins quickly and fills in until the data is copied.
headline: [10 GB, "1 TB, slower detection, no log replicas"]
picture: metrics
metrics: [faultToleranceRestoredAfter, fullyReplicatedAfter]
demonstration: true

catalog:
  topic: operations
  seeds: 20
  claims: { F5: [faultToleranceRestoredAfter, fullyReplicatedAfter] }
