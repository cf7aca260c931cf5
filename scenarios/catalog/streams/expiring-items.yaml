# A session is renewed if it is used again before it is deleted. The leader of half of the keys crashes during the run.
question: Does TTL delete each expired item exactly once and keep the items that were renewed?
source: developer guide, TTL

systems: [dynamodb]
# The maximum delay of a TTL deletion is scaled down from 48 hours.
settings: { ttlScanBatchSize: 20 }
table:
  name: sessions
  partitions: 2
  ttl: until
  stream: new-and-old-images
  consumers: [{ name: open-sessions, zone: b, kind: aggregate }]
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload:
  rate: 120/s
  keys: 150
  valueBytes: 900
  items: 0
  attributes: { until: { values: 1s..4s, missing: 10% } }
faults: [{ at: 4s, crash: storage-a-1, for: 2s }]
duration: 10s
ending: { drain: 0s, settle: 10s, read: popular }
expect: { holds: [only-expired-items-are-removed] }

cases:
  # Each put sets the session to expire within 5 s. One put in ten sets no expiration time.
  - name: TTL checks an item again before deleting it
    settings: { maxTtlDeletionDelay: 2s, ttlScanInterval: 200ms }
    workload: { requests: { get: 0.45, put: 0.5, delete: 0.05 }, reads: strong }
    expect:
      holds:
        [expired-items-are-gone, stream-consumers-match-tables, acknowledged-writes-survive, strong-reads-linearizable]
      events: { expired-item-removed: 50, election-won: 1 }
  # A few sessions expire quickly and are renewed constantly, so the bug misses at least one renewal.
  - name: "bug: TTL ignores a renewal in progress"
    settings: { maxTtlDeletionDelay: 20ms, ttlScanInterval: 20ms, bug: renewed-item-removed }
    workload: { rate: 300/s, writes: 100%, keys: 8, attributes: { until: { values: 0s..3s } } }
    duration: 6s
    expect:
      violated:
        only-expired-items-are-removed: TTL deletes an item that was renewed

answer:
  outcome:
    case: TTL checks an item again before deleting it
    text: >-
      TTL deleted {expiredItems as item}: {expired-items-are-gone as no expired item remained}, and
      {only-expired-items-are-removed as none was deleted twice or after a renewal}
  result:
    - case: TTL checks an item again before deleting it
      text: TTL deleted each expired item once and kept every renewed item, even across a node crash.
    - case: "bug: TTL ignores a renewal in progress"
      text: With a bug that ignores a renewal in progress, it deleted a renewed item.
  cause:
    case: TTL checks an item again before deleting it
    text: TTL normally checks an item again just before deleting it, including any renewal in progress.
picture: metrics
metrics: [only-expired-items-are-removed, expired-items-are-gone, expiredItems]
labels: { only-expired-items-are-removed: every renewed item was kept, expiredItems: items deleted by TTL }
demonstration: true

catalog: { topic: streams, seeds: 20 }
