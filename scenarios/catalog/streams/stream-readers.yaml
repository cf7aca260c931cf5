# Runs the same writes with zero to three stream consumers.
question: Do stream consumers slow down writes, and what happens with a third reader per shard?
source: developer guide, Streams and quotas

systems: [dynamodb]
table: { name: orders, partitions: 2 }
topology: { zones: { a: 1, b: 1, c: 1 }, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { clients: 9, rate: 200/s, writes: 70%, reads: strong, keys: 300, valueBytes: 900, items: 0 }
duration: 10s
ending: { drain: 0s, settle: 4s, read: popular }

cases:
  - { name: no stream }
  - name: stream without readers
    table: { stream: new-and-old-images, consumers: [] }
    expect:
      metrics:
        writeLatencyP50: &writeLatencyP50
          relativeTo: no stream
          max: 1.03
          because: Write latency is the same as without a stream.
          source: developer guide, Streams (asynchronous, no effect on the table)
        writeLatencyP99: &writeLatencyP99
          relativeTo: no stream
          max: 1.1
          because: Write latency is the same as without a stream.
          source: developer guide, Streams (asynchronous, no effect on the table)
  - name: one reader
    table: { stream: new-and-old-images, consumers: [{ name: projection, zone: a, kind: aggregate }] }
    expect:
      holds: [stream-consumers-match-tables]
      metrics:
        writeLatencyP50: *writeLatencyP50
        writeLatencyP99: *writeLatencyP99
        streamReadsThrottled: &streamReadsThrottled
          max: 0
          because: No stream reader is throttled.
          source: developer guide, quotas (2 readers per shard)
  - name: two readers
    table:
      stream: new-and-old-images
      consumers: [{ name: projection, zone: a, kind: aggregate }, { name: messages, zone: b, kind: broadcast }]
    expect:
      holds: [stream-shards-limit-readers]
      metrics:
        writeLatencyP50: *writeLatencyP50
        writeLatencyP99: *writeLatencyP99
        streamReadsThrottled: *streamReadsThrottled
  - name: three readers
    table:
      stream: new-and-old-images
      consumers:
        - { name: projection, zone: a, kind: aggregate }
        - { name: messages, zone: b, kind: broadcast }
        - { name: analytics, zone: c, kind: archive }
    expect:
      holds: [stream-shards-limit-readers]
      metrics:
        writeLatencyP50: *writeLatencyP50
        writeLatencyP99: *writeLatencyP99
        streamReadsThrottled: *streamReadsThrottled
      violated:
        streamReadsThrottled: a shard serves at most two readers at a time

answer:
  outcome:
    - case: [no stream, three readers]
      text: median write latency was {writeLatencyP50} without a stream and {writeLatencyP50 of three readers} with three readers
    - { case: three readers, text: "{streamReadsThrottled as stream read} throttled" }
  cause:
    - case: three readers
      text: Consumers read a copy of the log, and each shard serves at most two readers at a time.
    - { case: [two readers, three readers], text: Two readers were never throttled. }
headline: [three readers, no stream]
picture: metrics
metrics: [writeLatencyP50, writeLatencyP99, streamReadsThrottled, streamBacklogAtEnd]
demonstration: true

catalog:
  topic: streams
  seeds: 20
  claims: { S3: [writeLatencyP50, writeLatencyP99] }
