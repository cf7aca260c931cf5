# Five clients that can reach every machine increment one document, with half as many writes as in the article. The
# primary and one secondary are isolated from the other three members. The primary keeps accepting writes until it steps
# down after up to twenty seconds, or until the clients find the primary that the other three have elected.
question: How many writes does each MongoDB write concern lose in a network partition?
source: "K. Kingsbury, Call me maybe: MongoDB, 2013"

systems: [mongodb]
topology:
  zones: { a: { nodes: 2, clients: 0 }, b: { nodes: 3, clients: 0 }, outside: { nodes: 0, clients: 5 } }
  warmStart: false
  placement: fixed
workload: { workers: 1, thinkTime: 38ms, requests: add-one, writeLevel: w:1, keys: hot:1:1, hotKey: document, items: 0 }
# In Kingsbury's 2013 Jepsen article, the network partition started after 460 of 6,000 writes. It outlasts catch-up,
# which would otherwise fetch the old primary's writes once it heals.
faults: [{ at: 1.74s, partition: [a, b], for: 23.26s }]
duration: 27s
ending: { settle: 10s }
expect:
  holds: [acknowledged-writes-survive]
  events: { rolled-back: 1 }

cases:
  - name: w:0, no acknowledgment
    workload: { writeLevel: w:0 }
    expect:
      metrics:
        lost:
          min: 750
          max: 2500
          because: The clients send about 125 writes per second, and the old primary accepts them for up to 20 s.
          source: "5,700 acknowledged, 2,381 lost: 42 %"
      violated:
        acknowledged-writes-survive: the primary is on the minority side and later rolls back its writes
  - name: w:1, the primary
    expect:
      metrics:
        lost:
          min: 750
          max: 2500
          because: The clients send about 125 writes per second, and the old primary accepts them for up to 20 s.
          source: "5,900 acknowledged, 2,208 lost: 37 %"
      violated:
        acknowledged-writes-survive: the primary is on the minority side and later rolls back its writes
  - name: w:2, two of five members
    workload: { writeLevel: w:2 }
    expect:
      metrics:
        lost:
          min: 750
          max: 2500
          because: The clients send about 125 writes per second, and the old primary accepts them for up to 20 s.
          source: "5,695 acknowledged, 1,927 lost: 34 %"
      violated:
        acknowledged-writes-survive: the primary is on the minority side and later rolls back its writes
  - name: w:majority
    workload: { writeLevel: majority }

answer:
  outcome:
    - case: ["w:1, the primary", "w:0, no acknowledgment", "w:2, two of five members"]
      text: "{loss of w:0, no acknowledgment} with w:0, {loss} with w:1, {loss of w:2, two of five members} with w:2"
    - { case: w:majority, text: "{loss} with w:majority" }
  cause:
    - case: w:2, two of five members
      text: >-
        The old primary and one secondary are on the minority side, and roll back the writes that the majority never
        received.
    - { case: ["w:2, two of five members", w:majority], text: Two of five members are not a majority. }
headline: ["w:1, the primary", w:majority]
picture: availability
metrics: [acknowledged, acknowledgedRolledBack, longestOutage]
labels: { acknowledged: writes reported as successful, acknowledgedRolledBack: writes lost }
demonstration: true

catalog:
  topic: operations
  seeds: 200
  metrics: [acknowledged, lost, acknowledgedRolledBack]
