# One secondary is down, and the other one's disk takes about ten seconds per write. Clients use write concern w:1, so
# they do not wait for either secondary.
question: Can a slow MongoDB secondary slow down writes that wait only for the primary?
source: MongoDB's manual, flow control, flowControlTargetLagSeconds

systems: [mongodb]
topology: { warmStart: false, placement: fixed }
workload: { clients: 12, workers: 4, thinkTime: 150ms, writes: 100%, writeLevel: w:1, keys: 1000, items: 0 }
# A flush then takes about 50 s, so even a lucky one does not let the secondary catch up.
faults:
  - { at: 3s, crash: storage-c-1, for: 25s }
  - { at: 3s, slow-disk: storage-b-1, factor: 500000, for: 25s }
duration: 30s
ending: { settle: 10s }

cases:
  - name: no flow control
    settings: { flowControl: off }
    expect: { maxOutage: 500ms }
  - name: flow control
    expect:
      metrics:
        acknowledged:
          relativeTo: no flow control
          max: 0.7
          because: The primary accepts writes only as fast as a majority can replicate them.
          source: MongoDB's manual, flow control
      events: { write-delayed-by-flow-control: 500 }

answer:
  outcome:
    - { case: flow control, text: "the p99 write latency was {writeLatencyP99} with flow control" }
    - { case: no flow control, text: "{writeLatencyP99} without flow control" }
  result:
    case: [flow control, no flow control]
    text: Yes. With one secondary down and the other slow, flow control reduced the throughput of w:1 writes.
  cause:
    case: flow control
    text: Flow control limits the primary to the write rate that a majority of members can replicate.
headline: [flow control, no flow control]
picture: metrics
metrics: [acknowledged, writeLatencyP99]
demonstration: true

catalog:
  topic: throttling
  seeds: 200
  metrics: [acknowledged, writeLatencyP50, writeLatencyP99]
