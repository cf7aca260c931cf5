# The primary is isolated together with all clients. It applies their writes but cannot replicate them to a majority, so
# the writes exceed their wtimeout of one second. Whether those writes survive depends on how long the network partition
# lasts.
question: Does MongoDB roll back a write when its majority write concern times out?
source: MongoDB's manual, write concern, wtimeout

systems: [mongodb]
settings: { writeTimeout: 1s }
topology: { zones: { a: { clients: 4 }, b: { clients: 0 }, c: { clients: 0 } }, warmStart: false, placement: fixed }
# Writes pause as the partition starts, because a write in flight at that moment could still reach the secondaries. Few
# keys are written twice.
workload: { rate: [20/s:1.9s, 0/s:150ms, 20/s], writes: 100%, keys: 400, items: 0 }
duration: 30s
ending: { settle: 10s }
expect: { holds: [acknowledged-writes-survive, timed-out-writes-are-absent] }

cases:
  - name: primary isolated for 4 s
    faults: [{ at: 2s, partition: [a, [b, c]], for: 4s }]
    duration: 8s
    expect:
      violated:
        timed-out-writes-are-absent: the secondaries replicate the writes as soon as the network recovers
  # By then the secondaries have elected a new primary, even if that takes a second round 10 to 11.5 s after the first.
  - name: primary isolated for 26 s
    faults: [{ at: 2s, partition: [a, [b, c]], for: 26s }]
    expect: { events: { rolled-back: 1 } }

answer:
  outcome:
    - case: primary isolated for 4 s
      text: "{timed-out-writes-are-absent as no timed-out writes took effect} after a 4 s network partition"
    - case: primary isolated for 26 s
      text: "{timed-out-writes-are-absent as no timed-out writes took effect} after a 26 s partition"
  result:
    - { case: primary isolated for 4 s, text: A timeout does not undo a write. }
    - case: primary isolated for 26 s
      text: After the 26 s partition, the old primary rolled back its unreplicated writes.
  cause:
    case: [primary isolated for 4 s, primary isolated for 26 s]
    text: The primary has already logged the writes, and the secondaries replicate them unless they have elected a new primary.
headline: [primary isolated for 4 s, primary isolated for 26 s]
picture: metrics
metrics: [writeAttemptsIndeterminate, failovers, timed-out-writes-are-absent]
labels:
  writeAttemptsIndeterminate: writes that timed out
  timed-out-writes-are-absent: timed-out writes rolled back
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  metrics: [writeAttemptsIndeterminate, acknowledged]
