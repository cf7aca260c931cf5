# Each of 12 clients reads one of 100 counters, writes the value plus one, waits 50 ms on average, and repeats.
question: >-
  With up to 50 ms of clock skew, how many increments does Cassandra lose, and what does it cost to prevent lost updates
  with lightweight transactions?
source: Cassandra manual, lightweight transactions; cassandra.yaml, paxos_variant

systems: [{ system: cassandra, consistency: { writes: QUORUM } }]
topology: { warmStart: false, placement: fixed }
workload:
  clients: 12
  workers: 1
  thinkTime: exponential:50ms
  requests: read-then-conditional-put
  keys: 100
  valueBytes: 100
  items: 0
duration: 5s
ending: { settle: 10s }

cases:
  - name: Cassandra, plain writes at QUORUM
    settings: { clockError: 50ms }
    workload: { requests: read-then-put, reads: strong }
    expect:
      metrics:
        lostIncrements:
          min: 12
          because: Most lost increments are caused by clock skew.
          source: Berenson et al. 1995, P4
      violated:
        no-lost-updates: a write timestamped by a slow clock loses to an earlier write
  - name: Cassandra, plain writes, exact clocks
    settings: { clockError: 0s }
    workload: { requests: read-then-put, reads: strong }
    expect:
      holds: [cassandra-replicas-converge]
      metrics:
        lostIncrements:
          relativeTo: Cassandra, plain writes at QUORUM
          max: 0.7
          because: With exact clocks, only increments within the same millisecond are lost.
          source: Berenson et al. 1995, P4
      events: { write-acknowledged: 800 }
  - name: Cassandra, lightweight transactions
    settings: { clockError: 50ms }
    workload: { reads: strong }
    expect:
      holds: [no-lost-updates, cassandra-replicas-converge]
      metrics:
        writeLatencyP50:
          relativeTo: Cassandra, plain writes at QUORUM
          min: 2
          max: 4
          because: A write takes four round trips instead of one.
      events: { paxos-committed: 800 }
  - name: Cassandra, lightweight transactions, v2
    settings: { paxosVariant: v2, clockError: 50ms }
    workload: { reads: strong }
    expect:
      holds: [no-lost-updates]
      metrics:
        writeLatencyP50:
          relativeTo: Cassandra, plain writes at QUORUM
          min: 1.5
          max: 3
          because: A write takes three round trips instead of one.
      events: { paxos-committed: 800 }
  - name: Cassandra, plain and conditional writes
    settings: { clockError: 50ms }
    workload: { requests: { read-then-put: 1, read-then-conditional-put: 1 }, reads: strong }
    expect:
      violated:
        no-lost-updates: an unconditional write overwrites the value that Paxos agreed on
  - name: Cassandra, counters
    settings: { clockError: 50ms }
    workload: { requests: add-one }
    expect:
      holds: [no-lost-updates, increments-count-once]
      metrics:
        writeLatencyP50:
          relativeTo: Cassandra, plain writes at QUORUM
          min: 0.5
          max: 2
          because: Forwarding an increment to its leader replica adds one network hop.
  # The driver never retries an increment, so this application does it by itself. One zone's driver gets no responses
  # for longer than its timeout, so it retries increments that were applied.
  - name: Cassandra, counters, responses lost
    settings: { clockError: 50ms }
    client: { retryOnUnknownOutcome: all }
    workload: { requests: add-one }
    faults: [{ at: 1s, one-way-cut: [storage-a-1, storage-b-1, storage-c-1], receivers: [driver-a], for: 3s }]
    expect:
      holds: [no-lost-updates]
      violated:
        increments-count-once: a retry cannot be distinguished from a new increment
  - name: DynamoDB, conditional writes
    system: dynamodb-partition
    workload: { reads: strong }
    expect:
      holds: [no-lost-updates]
      metrics:
        writeLatencyP50:
          relativeTo: Cassandra, plain writes at QUORUM
          min: 0.5
          max: 1.5
          because: The leader checks the condition and writes the item in one round trip.

answer:
  outcome:
    - { case: "Cassandra, plain writes at QUORUM", text: "{loss} with plain writes (write p50 {writeLatencyP50})" }
    - case: Cassandra, lightweight transactions
      text: "{no-lost-updates as no updates lost} with lightweight transactions (write p50 {writeLatencyP50})"
  result:
    case: ["Cassandra, plain writes at QUORUM", "Cassandra, lightweight transactions"]
    text: Lightweight transactions prevented lost updates, but made writes slower.
  cause:
    - case: Cassandra, plain writes at QUORUM
      text: With clock skew, a later plain write can get an earlier timestamp and be discarded.
    - case: Cassandra, lightweight transactions
      text: Paxos orders the writes instead, which takes four round trips.
headline: ["Cassandra, plain writes at QUORUM", "Cassandra, lightweight transactions"]
picture: versions
metrics: [acknowledged, lostIncrements, writeLatencyP50, messagesPerOperation]
demonstration: true

catalog:
  topic: transactions
  seeds: 200
  claims: { U2: [acknowledged, lostIncrements, writeLatencyP50, messagesPerOperation] }
