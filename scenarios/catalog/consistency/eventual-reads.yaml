# A few keys are written as often as they are read, which makes stale reads as likely as possible.
question: How often is an eventually consistent read stale, by how much, and what does it cost?
source: DynamoDB's paper (ATC '22), §3 (any storage replica); developer guide, read consistency

systems: [dynamodb-partition]
topology: { leader: a, warmStart: false, placement: fixed }
workload: { clients: 15, rate: 500/s, writes: 50%, keys: zipf:1.2:20, items: 0 }
duration: 8s
ending: { settle: 3s }
expect: { holds: [all-served, consumed-capacity-is-correct, no-stale-reads] }

cases:
  - name: eventual reads
    workload: { reads: eventual }
    expect:
      metrics:
        stalenessP99:
          max: 10ms
          because: A stale read misses only writes acknowledged in the last few milliseconds.
          source: a follower applies a write after the 1 ms commit notification delay plus one network hop (0.8 ms at p99)
      events: { write-acknowledged: 1500 }
      violated:
        no-stale-reads: two out of three reads go to a follower, which applies writes after the leader
  - name: strong reads
    workload: { reads: strong }
    expect:
      holds: [strong-reads-linearizable]
      metrics:
        readUnits:
          relativeTo: eventual reads
          min: 2
          max: 2
          because: The same reads cost exactly twice the RCU when they are strongly consistent.
          source: "developer guide: half a unit for an eventual read of 4 KB"

answer:
  outcome:
    - case: eventual reads
      text: "{staleEventualReadShare} of eventual reads were stale, by a median of {stalenessP50}"
    - case: [eventual reads, strong reads]
      text: each cost {rcuPerEventualRead} RCU, and a strong read {rcuPerStrongRead of strong reads} RCU
  cause:
    - case: eventual reads
      text: Two out of three eventual reads go to a follower, which applies a write shortly after the leader.
    - { case: eventual reads, text: "This workload has only a few keys, which are written frequently." }
headline: eventual reads
picture: lag
metrics: [no-stale-reads, staleEventualReadShare, stalenessP50, stalenessP99, rcuPerEventualRead|rcuPerStrongRead]
labels: { no-stale-reads: all reads up to date, rcuPerEventualRead|rcuPerStrongRead: RCU per read }
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  claims: { R1: [staleEventualReadShare, stalenessP50, stalenessP99, rcuPerEventualRead] }
