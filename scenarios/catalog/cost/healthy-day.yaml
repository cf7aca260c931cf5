# The baseline for all other scenarios. There are no faults, so every request must succeed.
question: What is the latency of reads and writes when nothing fails?
source: DynamoDB's paper (ATC '22), §3 (write path), §6.1 (two of three)

systems: [dynamodb-partition]
topology: { warmStart: false, placement: fixed }
workload: { clients: 30, rate: 500/s, writes: 50%, strongReads: 50%, keys: zipf:0.99:1000, items: 0 }
duration: 20s
expect:
  holds: [all-served, strong-reads-linearizable, replicas-converge]
  # At 250 writes per second, the probability of a 100 ms gap after any write is e^-25.
  maxOutage: 100ms
  events: { write-acknowledged: 4000 }

answer:
  outcome: >-
    median latency was {writeLatencyP50} for a write, {strongReadLatencyP50} for a strong read and
    {eventualReadLatencyP50} for an eventual read
  cause: "A write waits for two of three replicas. A read waits for one: the leader if it is strong, and any replica otherwise."
picture: metrics
metrics: [strongReadLatencyP50, writeLatencyP50, strongReadLatencyP99, writeLatencyP99, requestsServed]
demonstration:
  comparedQuestion: What is the latency of reads and writes when nothing fails?

catalog:
  topic: cost
  seeds: 200
