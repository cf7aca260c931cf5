question: Can a skewed workload with a few hot keys use all of a table's capacity?
source: ATC '22, §4 (even division), §4.1.2 (adaptive capacity), §4.2 (global admission control)

systems: [dynamodb]
table: { name: orders, wcu: 800, rcu: 800, partitions: 8 }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { clients: 9, rate: 720/s, writes: 100%, keys: zipf:1.2:1000, valueBytes: 900, items: 0, retries: false }
phases: { all: { until: 6s } }
duration: 6s
ending: { drain: 0s, settle: 1s, read: popular }

cases:
  - name: global admission control
    expect:
      metrics:
        requestsServed: &requestsServed
          min: 98%
          because: A workload below the table's capacity is served regardless of its skew.
  # Hashing sends 219 and 132 writes per second to two of the eight partitions, whose even share is 100, so 79.0% of the
  # workload fits. Both also start with one second of tokens, which adds 200 of the 4,320 writes and gives 83.6%. The
  # two partitions receive about 2,100 ± 46 writes, so one seed is typically within 1.1% of this value, and a thousand
  # seeds stay within five times that.
  - name: capacity divided evenly among partitions
    settings: { admission: static }
    expect:
      metrics:
        requestsServed:
          - min: 98%
            because: A workload below the table's capacity is served regardless of its skew.
            violated: two partitions each receive more than an eighth of the table's capacity
          - min: 78%
            max: 89%
            because: With even division, each partition admits only its own share.
            source: ATC '22, §4; the calculation is in the scenario's source
  # Adaptive capacity runs every 4 s here instead of every 30 s. Until its first run, it behaves like static division:
  # the initial tokens are gone after a second, and 82% of the rest fits. Each run halves the remaining throttling.
  # After four runs, 9 of 720 writes per second are still throttled, plus any shortfall from a boost that lags the
  # traffic.
  - name: adaptive capacity
    settings: { admission: adaptive, adaptiveCapacityInterval: 4s }
    phases: { first: { until: 1s }, soon: { until: 4s }, between: { until: 16.5s }, later: { until: 22s } }
    duration: 22s
    expect:
      metrics:
        requestsServed: *requestsServed
        soon.served:
          min: 76%
          max: 89.5%
          because: Before its first adjustment, adaptive capacity admits only what even division allows.
          source: "ATC '22, §4.1.2: reactive"
        later.served:
          min: 95%
          because: After a few adjustments, throttled partitions receive the capacity that the others leave unused.
          source: ATC '22, §4.1.2
      events: { adaptive-capacity-adjusted: 3 }
      violated:
        requestsServed: adaptive capacity reacts only after throttling, and only periodically

answer:
  outcome:
    - case: global admission control
      text: "{requestsServed} of skewed writes at about 90 % of capacity were served with global admission control"
    - { case: capacity divided evenly among partitions, text: "{requestsServed} with capacity divided evenly" }
  cause:
    - case: global admission control
      text: Capacity is enforced for the whole table and goes to whichever partition needs it.
    - case: capacity divided evenly among partitions
      text: An even division throttles the busy partitions while the others leave their share unused.
headline: [global admission control, capacity divided evenly among partitions]
picture: throttling
metrics: [writesOfferedPerSecond, writesAdmittedPerSecond, requestsServed]
demonstration: true

catalog:
  topic: throttling
  seeds: 20
  claims: { H4: [writesOfferedPerSecond, writesAdmittedPerSecond, requestsServed] }
