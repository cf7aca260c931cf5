# Six servers joined a ring of 21 with `auto_bootstrap` off, so they immediately owned their share of the keys but had
# none of the rows. Monzo published no rates, so the expected ones are derived. With 6 of 27 servers empty, a majority
# of the three replicas is empty for 11.5% of the keys, and both servers in a quorum are empty for 4.3% of reads.
question: How many quorum reads miss their row when six empty servers join Cassandra, as in Monzo's 2019 outage?
source: Monzo, Why Monzo wasn't working on July 29th (2019)

systems: [{ system: cassandra, consistency: { writes: QUORUM } }]
# Zones have no effect on replica placement. Clocks are exact, so that clock skew cannot cause a missing row. The wait
# for gossip is a fifth of Cassandra's default, because gossip takes a few seconds on a ring of 27 nodes.
settings: { clockError: 0s, zoneMapping: none, numTokens: 256, joiningNodes: 6, joinAfter: 8s, ringDelay: 6s }
topology: { zones: { a: 9, b: 9, c: 9 }, warmStart: false, placement: fixed }
workload: { valueBytes: 100, items: 0 }
# All rows are written before any server joins. After that, a thousandth of them is rewritten per second.
phases:
  before: { until: 5s, clients: { a: 1 }, rate: 220/s, writes: 100%, keys: sequential:1000 }
  app: { from: 18s, rate: 80/s, writes: 1%, reads: strong, keys: 1000 }
duration: 40s
ending: { settle: 10s }

cases:
  - name: six empty servers join
    settings: { readRepair: NONE, autoBootstrap: off }
    # The bounds of all cases allow for the noise of one seed, and `baselines/across-seeds.test.ts` bounds the mean.
    expect:
      holds: [all-served]
      metrics:
        staleReads: { min: 2%, max: 7%, because: About 4.3% of reads miss an existing row. }
        keysMissingOnMajority:
          min: 7.5%
          max: 15.5%
          because: About 11.5% of the keys have two or three empty replicas.
      violated:
        acknowledged-writes-survive: two empty servers form the quorum, and the replica that has the row is not read
  - name: six empty servers join, with read repair
    settings: { autoBootstrap: off }
    expect:
      metrics:
        staleReads:
          relativeTo: six empty servers join
          max: 0.95
          because: Read repair fills an empty replica whenever the other replica in the quorum has the row.
      violated:
        no-stale-reads: two empty servers form the quorum, and the replica that has the row is not read
  - name: six join, then leave with a data handover
    settings: { autoBootstrap: off, leaveAfter: 40s }
    workload: { rate: 80/s, writes: 1%, keys: 1000 }
    tenants:
      before: { until: 5s, clients: { a: 1 }, rate: 220/s, writes: 100%, keys: sequential:1000 }
      app: { from: 105s, reads: strong }
      meanwhile: { from: 18s, until: 38s, reads: strong }
    duration: 2min
    expect: { holds: [acknowledged-writes-survive], events: { node-left: 6 } }
  - name: six join, then leave without a handover
    settings: { autoBootstrap: off, leaveAfter: 38s, leaveInterval: 100ms, decommission: off }
    workload: { writes: 100% }
    phases:
      before: { until: 5s, clients: { a: 1 }, rate: 220/s, keys: sequential:1000 }
      app: { from: 18s, rate: 80/s, keys: 1000 }
    expect:
      events: { node-left: 6 }
      violated:
        acknowledged-writes-survive: the servers that left held the only copies
  - name: one empty server joins
    settings: { readRepair: NONE, joiningNodes: 1, autoBootstrap: off }
    expect: { metrics: { staleReads: { max: 0%, because: Every quorum includes a replica that has the row. } } }
  - name: six servers join after copying their data
    phases:
      before: { until: 5s, clients: { a: 1 }, rate: 220/s, writes: 100%, keys: sequential:1000 }
      app: { from: 115s, rate: 80/s, writes: 1%, reads: strong, keys: 1000 }
    duration: 130s
    expect: { metrics: { staleReads: { max: 0%, because: No server serves a key before it has copied the data. } } }

answer:
  outcome:
    case: six empty servers join
    text: "{staleReads} of quorum reads missed their row after six empty servers joined, with {loss}"
  result:
    - case: six empty servers join
      text: For {keysMissingOnMajority} of the keys, at least two of three replicas were empty.
    - { case: one empty server joins, text: "With one empty server, no read missed its row." }
  cause:
    case: six empty servers join
    text: A quorum read may use only the two empty replicas. A write counts as lost if the final read also misses it.
headline: [six empty servers join, six servers join after copying their data]
picture: metrics
metrics: [staleReads, lost]
labels: { staleReads: reads that missed their row }
demonstration: true

catalog:
  topic: operations
  seeds: 50
  metrics: [staleReads, keysMissingOnMajority, requestsServed, lost]
