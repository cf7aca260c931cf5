question: If two applications share a cluster and one floods it, is the other one slowed down?
source: DynamoDB's paper (ATC '22), §2 (Dynamo was single-tenant) and §4 (limits isolate tenants)

systems: [dynamodb]
# Three nodes hold the data of both applications. Their disks are slow, so a small flood saturates them.
topology: { zones: { a: 1, b: 1, c: 1 }, placement: fixed }
settings: { diskBandwidth: 10MB/s }
workload: { writes: 100%, keys: "hot:1:1", items: 0 }
tenants:
  web: &web { rate: 30/s, hotKey: cart }
  # This tenant needs 15 MB/s.
  import: { rate: 300/s, hotKey: log, itemBytes: 50KB, retries: false }
duration: 2s

cases:
  - name: Dynamo, no flood
    # Siblings would make the values of a hot key grow.
    system: &dynamo { system: dynamo, settings: { conflictResolution: last-writer-wins } }
    tenants: { web: *web }
    expect: { metrics: { web.longestWait: &fast { max: 150ms } } }
  - name: Dynamo
    system: *dynamo
    expect: { metrics: { web.longestWait: &slow { min: 400ms }, import.longestWait: *slow } }
  - name: DynamoDB
    note: Each application has its own partition, as it would with its own table.
    table: &table { partitions: 2, warmWcu: 20000 }
    expect:
      metrics:
        web.longestWait: *fast
        web.requestsThrottled: { max: 0 }
        import.requestsThrottled: { min: 300 }
  - name: DynamoDB, no partition limit
    table: *table
    settings: { partitionWriteLimit: 20000 }
    # This control shows that the limit protects the other application.
    expect: { metrics: { web.longestWait: *slow } }

answer:
  outcome: >-
    beside the flood, the other application's longest wait was {web.longestWait of Dynamo} on Dynamo
    and {web.longestWait of DynamoDB} on DynamoDB
  result: >-
    On Dynamo, yes: its longest wait rose from {web.longestWait of Dynamo, no flood} to {web.longestWait of Dynamo}.
    On DynamoDB, it was {web.longestWait of DynamoDB}.
  cause:
    case: [Dynamo, DynamoDB]
    text: Dynamo has no limits per tenant, so each service ran its own cluster. DynamoDB throttles only the flood.
headline: [Dynamo, DynamoDB]
picture: metrics
metrics: [web.longestWait, web.requestsServed, import.requestsThrottled]
demonstration: true

catalog: { topic: throttling, seeds: 20, metrics: [web.longestWait, import.requestsThrottled] }
