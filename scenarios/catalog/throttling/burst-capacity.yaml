# The table is idle for five minutes and then receives a burst. Burst capacity drains at the difference between the
# rates, so it lasts 300 s * 20 / (80 - 20) = 100 s. Each burst ends soon after throttling must have begun.
question: How long does burst capacity last when an idle table receives four times its provisioned throughput?
source: developer guide, burst and adaptive capacity; ATC '22, §4.1.1

systems: [dynamodb]
# Routers admit little before they have tokens, so that this does not distort the measurement.
settings: { admissionCreditUnits: 2 }
table: { name: orders, wcu: 20, rcu: 20, start: new }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { rate: [0/s:5min, 80/s:112s, 0/s], writes: 100%, keys: 500, valueBytes: 900, items: 0, retries: false }
duration: 440s
ending: { drain: 0s, settle: 1s, read: popular }

cases:
  - name: 300 s of burst capacity
    # The bounds of all cases allow for 4 s of capacity that routers or the partition hold as tokens, and for five
    # standard deviations of the arrivals.
    expect:
      metrics:
        firstThrottledAfter: &firstThrottledAfter
          min: 93s
          max: 109s
          because: Burst capacity from 300 s at 20 WCU sustains 80 writes per second for 100 s.
  - name: 60 s of burst capacity
    settings: { burstSeconds: 60 }
    workload: { rate: [0/s:5min, 80/s:28s, 0/s] }
    expect:
      metrics:
        firstThrottledAfter:
          min: 17s
          max: 25s
          because: Burst capacity from 60 s at 20 WCU sustains 80 writes per second for 20 s.
  # The table has a single partition, so the partition's token bucket behaves like the table's.
  - name: 300 s per partition, as before 2018
    settings: { admission: static }
    expect:
      metrics:
        firstThrottledAfter: *firstThrottledAfter
  - name: no burst capacity
    settings: { burstSeconds: 0 }
    workload: { rate: [0/s:5min, 80/s:10s, 0/s] }
    expect:
      metrics:
        firstThrottledAfter: *firstThrottledAfter
      violated:
        firstThrottledAfter: four times the provisioned rate is throttled after a second or two

answer:
  outcome:
    - case: 300 s of burst capacity
      text: throttling began after {firstThrottledAfter} with 300 s of burst capacity
    - { case: no burst capacity, text: "it began after {firstThrottledAfter} with no burst capacity" }
  cause:
    case: 300 s of burst capacity
    text: >-
      A table retains 300 s of unused capacity. Traffic at four times the provisioned rate spends three seconds of it
      per second.
headline: [300 s of burst capacity, no burst capacity]
picture: throttling
metrics: [firstThrottledAfter, writesOfferedPerSecond]
demonstration: true

catalog:
  topic: throttling
  seeds: 20
  claims: { H3: [firstThrottledAfter, writesOfferedPerSecond] }
