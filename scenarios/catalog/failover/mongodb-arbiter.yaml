# Two data-bearing members and an arbiter cost a third less than three data-bearing members. In each case one member's
# process is down for 20 s, which leaves a voting majority.
question: Can a MongoDB replica set with an arbiter keep accepting writes when a member fails?
source: MongoDB's manual, replica set arbiter and primary-secondary-arbiter sets

systems: [mongodb]
topology: { warmStart: false, placement: fixed }
workload: { rate: 40/s, writes: 100%, writeLevel: majority, keys: 100, items: 0 }
faults: [{ at: 3s, kill: storage-b-1, for: 20s }]
duration: 28s
ending: { settle: 10s }

cases:
  - name: no arbiter, w:majority, secondary fails
    expect: { holds: [mongodb-members-converge], maxOutage: 1s }
  # One failover takes the election timeout of 10 to 11.5 s, plus one second.
  - name: arbiter, w:majority, secondary fails
    settings: { arbiters: c }
    expect:
      holds: [mongodb-members-converge]
      maxOutage: 12.5s
      violated:
        maxOutage: a majority needs two members, and only one data-bearing member is left
  - name: arbiter, w:1, secondary fails
    settings: { arbiters: c }
    workload: { writeLevel: w:1 }
    expect: { holds: [mongodb-members-converge], maxOutage: 1s }
  - name: arbiter, w:1, primary fails
    settings: { arbiters: c }
    workload: { writeLevel: w:1 }
    faults: [{ at: 3s, kill: storage-a-1, for: 20s }]
    expect: { maxOutage: 12.5s, events: { election-won: 2 } }
  - name: arbiter, w:1, primary fails, none electable
    settings: { priorities: b:0, arbiters: c }
    workload: { writeLevel: w:1 }
    faults: [{ at: 3s, kill: storage-a-1, for: 20s }]
    expect:
      holds: [mongodb-members-converge]
      maxOutage: 12.5s
      violated:
        maxOutage: two of three members are up, but neither is eligible to become primary

answer:
  outcome:
    - { case: "arbiter, w:majority, secondary fails", text: "{outage} with an arbiter and w:majority" }
    - { case: "no arbiter, w:majority, secondary fails", text: "{outage} with three data-bearing members" }
  cause:
    - case: arbiter, w:majority, secondary fails
      text: An arbiter votes in elections but stores no data, so it cannot acknowledge a write.
    - { case: "arbiter, w:1, secondary fails", text: Writes with w:1 continued. }
headline: ["arbiter, w:majority, secondary fails", "no arbiter, w:majority, secondary fails"]
picture: availability
metrics: [longestOutage, writesServed, failovers]
demonstration: true

catalog:
  topic: failover
  seeds: 200
  metrics: [longestOutage, writesServed, failovers]
