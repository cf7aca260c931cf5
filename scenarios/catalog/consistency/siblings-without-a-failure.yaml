# There are no faults, only busy clients. A vector clock has one counter per machine, so when one coordinator handles
# two concurrent writes, the later one appears to descend from the earlier one.
question: Can Dynamo lose concurrent updates to a shopping cart even when nothing fails?
source: "DeCandia et al., SOSP 2007, §4.4 and §6.3; basho/riak_kv #746; Preguiça et al., 2010"

systems: [dynamo]
topology: { zones: { a: 2, b: 2, c: 2 }, warmStart: false, placement: fixed }
workload: { clients: 12, workers: 1, thinkTime: 5ms, keys: 10, items: 0 }
duration: 300ms
ending: { settle: 5s }

cases:
  - name: one counter per node
    workload: { requests: add-to-set, reads: strong }
    expect:
      events: { siblings-read: 1 }
      violated:
        set-additions-survive: concurrent updates through one coordinator overwrite each other
  - name: a unique version per write
    settings: { dottedVersionVectors: on, maxVectorClockEntries: 50 }
    workload: { requests: add-to-set, reads: strong }
    expect:
      holds: [set-additions-survive]
      metrics:
        maxSiblingsPerKey: &maxSiblingsPerKey
          max: 7
          because: A read returns only a few sibling versions.
          source: a client that reads and merges before writing leaves a single version
      events: { siblings-read: 1 }
  - name: a unique version per write, few reads
    settings: { dottedVersionVectors: on, maxVectorClockEntries: 50 }
    workload: { writes: 90%, reads: strong }
    expect:
      metrics:
        maxSiblingsPerKey: *maxSiblingsPerKey
      violated:
        maxSiblingsPerKey: each client supersedes only the version it has seen, which is its own

answer:
  outcome:
    - { case: one counter per node, text: "{loss} with one vector clock counter per node" }
    - case: a unique version per write
      text: "{lostSetAdditions} of additions lost with a unique version per write"
  cause:
    - case: one counter per node
      text: A counter per node cannot show that two writes through the same node were concurrent.
    - case: a unique version per write
      text: With a unique version per write, Dynamo kept concurrent updates as siblings for the client to merge.
headline: [one counter per node, a unique version per write]
picture: versions
metrics: [additions, lostSetAdditions, maxSiblingsPerKey]
demonstration: true

catalog:
  topic: consistency
  seeds: 200
  claims: { D2: [additions, lostSetAdditions, siblingReads, maxSiblingsPerKey] }
