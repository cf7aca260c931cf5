# A secondary waits for the election timeout, plus up to 15%, before it starts an election. If both secondaries start
# one within a millisecond, neither gets a majority and they wait for another timeout.
#
# A machine that has lost power is silent. The other secondary waits for it for half the election timeout plus 5 s, and
# usually retries for 7 s, before it replicates from the new primary. The new primary may itself wait for a second
# heartbeat to time out.
question: How long does a MongoDB failover block writes after a crash and after a planned stepdown?
source: MongoDB's manual, replica set elections and replSetStepDown

systems: [mongodb]
topology: { warmStart: false, placement: fixed }
workload: { clients: 12, rate: 50/s, writes: 80%, reads: strong, keys: 100, items: 0 }
faults: [{ at: 3s, crash: storage-a-1, for: 30s }]
duration: 35s
ending: { settle: 10s }
expect:
  holds: [acknowledged-writes-survive]
  events: { election-won: 2 }

cases:
  - name: power loss
    # The upper bounds allow for a second election timeout.
    expect:
      metrics:
        longestOutage:
          min: 16000ms
          max: 26000ms
          because: Writes stop only until a new primary has been elected and a secondary replicates from it.
          source: MongoDB's manual, replica set elections; oplog_fetcher.cpp; measurements of MongoDB 8.3
  - name: power loss, 2 s election timeout
    settings: { electionTimeout: 2s, heartbeatTimeout: 2s }
    expect:
      metrics:
        longestOutage:
          min: 5000ms
          max: 20000ms
          because: Writes stop only until a new primary has been elected and a secondary replicates from it.
          source: MongoDB's manual, replica set elections; oplog_fetcher.cpp; measurements of MongoDB 8.3
  - name: planned stepdown
    settings: { stepDownAt: 3s }
    faults: []
    expect:
      metrics:
        longestOutage:
          min: 0ms
          max: 1000ms
          because: Writes stop only until a new primary has been elected and a secondary replicates from it.
          source: MongoDB's manual, replica set elections; oplog_fetcher.cpp; measurements of MongoDB 8.3
      events: { leadership-transferred: 1 }
  - name: process crash
    faults: [{ at: 3s, kill: storage-a-1, for: 30s }]
    expect:
      metrics:
        longestOutage:
          min: 8000ms
          max: 16000ms
          because: Writes stop only until a new primary has been elected and a secondary replicates from it.
          source: MongoDB's manual, replica set elections; oplog_fetcher.cpp; measurements of MongoDB 8.3

answer:
  outcome:
    - { case: power loss, text: "{outage} after a power loss" }
    - { case: process crash, text: "{longestOutage} after a process crash" }
    - { case: planned stepdown, text: "{longestOutage} in a planned stepdown" }
  cause:
    - { case: process crash, text: The secondaries start an election only after the election timeout. }
    - case: power loss
      text: A machine without power does not reset its connections, so replication from it must also time out.
    - { case: planned stepdown, text: A primary that steps down hands over immediately. }
headline: [power loss, planned stepdown]
picture: animation
metrics: [longestOutage, writesServed, failovers]
demonstration: true

catalog:
  topic: failover
  seeds: 200
  metrics: [longestOutage, writesServed, failovers]
