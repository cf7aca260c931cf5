# The run compresses 40 minutes into 40 s. The 30-minute scaling delay becomes 25 s, and the one-minute window for
# measuring the peak becomes 5 s. The mean passes the old peak of 50 in the first seconds. 25 s later, the highest mean
# since then (100, or twice the old peak) becomes the new peak, which allows 200 per second.
question: Why is an on-demand table throttled when traffic jumps to four times its previous peak?
source: developer guide, on-demand capacity mode; ATC '22, §4.5

systems: [dynamodb]
settings: { admissionCreditUnits: 2, onDemandPeakWindow: 5, peakRead: 50, peakWrite: 50 }
table: { name: orders, partitions: 1 }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { rate: 200/s, writes: 100%, keys: 500, valueBytes: 900, items: 0, retries: false }
# The phase "rising" is not checked. Tokens are valid for 4 s, so 4 s of twice the peak are buffered, and that phase
# uses them up.
phases:
  twice: { until: 14s, rate: 90/s }
  rising: { until: 19s }
  beyond: { until: 27s }
  later: { from: 33s, until: 40s, rate: 190/s }
duration: 40s
ending: { drain: 0s, settle: 1s, read: popular }
expect:
  metrics:
    twice.served: { min: 99%, because: Nearly twice the previous peak is served immediately. }
    beyond.writesAdmittedPerSecond:
      min: 95
      max: 105
      because: At four times the previous peak, the table serves twice the peak.
    later.served: { min: 99%, because: "After the table has scaled up, it serves nearly four times its old peak." }

cases:
  - name: scaling delay shortened to 25 s
    settings: { onDemandScalingDelay: 25s }
    expect:
      throttlingErrors: { exception: ThrottlingException, write: TableWriteKeyRangeThroughputExceeded, within: 10ms }
  - name: real scaling delay of 30 minutes
    expect:
      violated:
        later.served: the old peak still applies, so traffic above twice that peak is throttled

answer:
  outcome:
    case: scaling delay shortened to 25 s
    text: >-
      after a peak of 50 writes per second, the table admitted {beyond.admittedPerSecond} per second until it scaled up,
      and then served {later.served} of writes
  cause:
    case: scaling delay shortened to 25 s
    text: >-
      An on-demand table immediately allows twice its previous peak, and takes about 30 minutes (25 s in this run) to
      adapt to a new peak.
picture: throttling
metrics: [twice.served, beyond.served, later.served]
labels:
  twice.served: served at 1.8 times the peak
  beyond.served: served at 4 times the peak, at first
  later.served: served at 3.8 times the peak, after a pause
demonstration: true

catalog: { topic: throttling, seeds: 20 }
