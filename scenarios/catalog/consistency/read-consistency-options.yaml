# A caller chooses an operation and, for a read, whether it is strongly consistent. No request field sets N, R or W.
# This scenario changes W for the whole system to show what a caller would risk on each write if it could choose.
question: Which consistency options does DynamoDB offer, and why can't callers choose a quorum size?
source: developer guide, read consistency; DeCandia et al. 2007, §4.5 (N, R, W, in contrast)

systems: [dynamodb-partition]
topology:
  leader: a
  zones: { a: { clients: 0 }, b: { clients: 6 }, c: { clients: 6 } }
  warmStart: false
  placement: fixed
workload:
  rate: 200/s
  requests: { get: 0.5, put: 0.3, add-one: 0.1, delete: 0.04, query: 0.04, scan: 0.02 }
  keys: 400
  items: 0
duration: 9s

cases:
  # A follower lags by only 1 to 2 ms, so only a high rate and a hot key make reads fall into that window.
  - name: no faults, write quorum of two (DynamoDB)
    workload: { rate: 1500/s, strongReads: 50%, keys: hot:0.5:50, hotKey: hot }
    expect:
      holds: [strong-reads-linearizable]
      metrics:
        rcuPerStrongRead:
          min: 1
          max: 1
          because: A strong read of up to 4 KB costs 1 RCU, and an eventual read costs 0.5 RCU.
          source: developer guide, read consistency
        rcuPerEventualRead:
          min: 0.5
          max: 0.5
          because: A strong read of up to 4 KB costs 1 RCU, and an eventual read costs 0.5 RCU.
          source: developer guide, read consistency
      events: { write-acknowledged: 500 }
      violated:
        no-stale-reads: eventual reads can go to replicas that lag behind the leader
  # The leader's links to the other storage nodes fail 0.3 s before its zone loses power. A lost write is rarely
  # overwritten before the run ends.
  - name: zone outage, write quorum of two (DynamoDB)
    workload: { reads: strong }
    faults: &faults
      - { at: 2.7s, one-way-cut: storage-a, receivers: [storage-b, storage-c], for: 300ms }
      - { at: 3s, outage: a, for: 6s }
    expect: { holds: [acknowledged-writes-survive], maxOutage: 3s }
  - name: zone outage, write quorum of one
    settings: { writeQuorum: 1 }
    workload: { reads: strong }
    faults: *faults
    expect:
      violated:
        acknowledged-writes-survive: only the leader had the writes that it acknowledged in the last 0.3 s
        acknowledged-is-durable: a write on one disk is not on a majority
        logs-agree: the new leader has different records at positions that the old leader committed
        leader-has-all-committed: the new leader never received the writes that the old leader committed alone
  - name: zone outage, write quorum of three
    settings: { writeQuorum: 3 }
    workload: { reads: strong }
    faults: *faults
    expect:
      holds: [acknowledged-writes-survive]
      maxOutage: 3s
      violated:
        maxOutage: no write completes until the third replica returns 6 s later

answer:
  outcome:
    - case: no faults, write quorum of two (DynamoDB)
      text: reads are strong or eventual ({staleEventualReadShare} stale)
    - { case: "zone outage, write quorum of three", text: "in a zone outage at W=3, {outage}" }
    - { case: "zone outage, write quorum of one", text: "{loss} at W=1" }
  result:
    - case: no faults, write quorum of two (DynamoDB)
      text: A caller chooses only between strong and eventual reads.
    - { case: "zone outage, write quorum of two (DynamoDB)", text: The write quorum is fixed at two. }
  cause:
    - case: zone outage, write quorum of three
      text: A quorum of three blocks writes until the failed zone returns.
    - { case: "zone outage, write quorum of one", text: A quorum of one can lose the only copy of a write. }
headline: ["no faults, write quorum of two (DynamoDB)", "zone outage, write quorum of one"]
picture: metrics
metrics: [staleEventualReadShare, lost, longestOutage]
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  claims: { W7: [requestTypes, strongReadLatencyP50, eventualReadLatencyP50, rcuPerStrongRead, rcuPerEventualRead] }
