# There are no faults. Clients write with majority write concern and then read from any secondary. Since MongoDB 8.0, an
# acknowledgment means that a majority has logged the write, but not necessarily applied it.
question: Can a client read its own majority write from a MongoDB secondary?
source: MongoDB's manual, write concern, and causal consistency and read and write concerns

systems: [mongodb]
# This is the apply delay of a busy secondary. An idle one applies a write before the next request arrives.
settings: { maxApplyDelay: 20ms }
topology: { warmStart: false, placement: fixed }
workload: { workers: 1, thinkTime: 5ms, writes: 50%, reads: eventual, keys: 5, items: 0 }
duration: 2s
ending: { settle: 10s }
expect: { holds: [eventual-reads-are-monotonic] }

cases:
  - name: secondary, no session
    settings: { readPreference: secondary }
    expect:
      violated:
        eventual-reads-are-monotonic: a majority has logged the write, but this secondary has not applied it yet
  - name: secondary, causally consistent session
    settings: { readPreference: secondary, causalSessions: on }
    expect: { events: { causal-read-waited: 1 } }
  - { name: primary }

answer:
  outcome:
    - case: secondary, no session
      text: "{eventualReadYourWritesViolations as read} missed the client's write without a session"
    - case: secondary, causally consistent session
      text: "{eventualReadYourWritesViolations as read} missed it in a causally consistent session"
  cause:
    case: secondary, causally consistent session
    text: >-
      A write is acknowledged once a majority has logged it, and a secondary applies it later. A read in a session waits
      for that.
headline: ["secondary, no session", "secondary, causally consistent session"]
picture: metrics
metrics: [eventualReadYourWritesViolations, eventualReadLatencyP50, eventualReadLatencyP99]
labels:
  eventualReadYourWritesViolations: reads missing own write
  eventualReadLatencyP50: median read latency
  eventualReadLatencyP99: p99 read latency
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  metrics: [staleEventualReadShare, eventualReadLatencyP50]
